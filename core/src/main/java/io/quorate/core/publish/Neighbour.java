package io.quorate.core.publish;

import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;

/// Another node: the messages on their way there, and the subscriptions of its clients.
final class Neighbour {
    /// Most bytes of messages on their way to a node: half of what may wait on a connection, so that the other half is
    /// left to the replicas ([io.quorate.core.node]). A node that is slower has a gap.
    static final long UNDER_WAY_BYTES_MAX = 16L << 20;
    /// Time without an answer after which what was on its way counts as lost.
    private static final long LOST_NANOS = 1_000_000_000;

    /// Total size of the messages sent there.
    private long sent;
    /// The part of that which has arrived, or is lost.
    private long taken;
    private long takenNanos;
    /// The position up to which its present process has said that it has all messages, or knows of the gaps.
    private long confirmed;
    /// When the message at `sent` was published.
    private long sentNanos;
    /// Position of the newest message that was given back to it, until its fate is known; else 0.
    private long givenBack;

    private long givenBackNanos;

    /// True once it gets this shard's messages.
    boolean isServed;

    /// Number of the newest report sent there; 0 if none was.
    long reportSent;

    /// Number of the newest report that it has confirmed.
    long reportKnown;

    /// True from a report that it has not confirmed in time until its next confirmation.
    boolean isLate;

    /// Start of its process, as last heard.
    private long start;
    /// Position of the newest message from there.
    private long received;
    /// Position at which the newest gap in those messages ends.
    private long gapEnd;

    /// True if its process has said that it stops, and no message has followed.
    boolean hasLeft;

    /// True while its process is known to have ended.
    boolean hasEnded;

    /// Number of ticks for which it has been suspected.
    int suspectTicks;

    /// Number of ticks for which it still counts as a publisher. They do not pass while it is suspected.
    int publisherTicks;

    /// Number of the newest report from there; 0 if none, or if one was lost.
    private long reported;
    private final Map<Kind, Map<Topic, Long>> counts = new EnumMap<>(Kind.class);
    private String wishes = "";
    private long heardNanos;
    /// When a lost report was last asked for.
    private long askedNanos;

    Neighbour(long nowNanos) {
        for (Kind kind : Kind.values()) counts.put(kind, new LinkedHashMap<>());
        takenNanos = nowNanos;
        heardNanos = nowNanos;
        askedNanos = nowNanos - LOST_NANOS;
    }

    // ---- Messages to it ----

    /// Makes room for a message.
    ///
    /// @param roomBytes the most that may be on its way, unless it is one message
    /// @param isBeside true for a shard of this node: what it has not taken is still on this heap, however old
    /// @return its position; 0 if there is no room, which leaves a gap
    long send(long bytes, long roomBytes, boolean isBeside, long nowNanos) {
        if (sent == taken) takenNanos = nowNanos;
        if (!isBeside && nowNanos - takenNanos > LOST_NANOS) {
            taken = sent;
            takenNanos = nowNanos;
        }
        if (sent > taken && sent + bytes - taken > Math.min(roomBytes, UNDER_WAY_BYTES_MAX)) {
            skip(nowNanos);
            return 0;
        }
        sent += bytes;
        sentNanos = nowNanos;
        return sent;
    }

    /// Leaves a gap in the positions, for a message that is lost.
    void skip(long publishedNanos) {
        sent++;
        sentNanos = publishedNanos;
    }

    long sent() {
        return sent;
    }

    /// The time since the newest message for it was published; 0 if there was none.
    long ageNanos(long nowNanos) {
        return sent == 0 ? 0 : nowNanos - sentNanos;
    }

    /// True if it may not know of the newest message.
    boolean isBehind() {
        return confirmed < sent;
    }

    /// Notes that the newest message was given back, so that all other nodes depend on its arrival.
    void gaveBack(long nowNanos) {
        if (givenBack == 0) givenBackNanos = nowNanos;
        givenBack = sent;
    }

    /// Gives up the messages that were given back, if none was confirmed for a time.
    ///
    /// @return true if there were such messages
    boolean givesUp(long nowNanos, long patienceNanos) {
        if (givenBack == 0 || nowNanos - givenBackNanos <= patienceNanos) return false;
        givenBack = 0;
        return true;
    }

    /// Learns that messages have arrived.
    ///
    /// @return false if a message that was given back may be lost
    boolean took(PublishMessage.Taken answer, long nowNanos) {
        long position = answer.position();
        if (position <= confirmed || position > sent) return true;
        boolean isWhole = givenBack == 0 || answer.gapEnd() <= confirmed;
        if (!isWhole || givenBack <= position) givenBack = 0;
        givenBackNanos = nowNanos;
        confirmed = position;
        if (position > taken) {
            taken = position;
            takenNanos = nowNanos;
        }
        return isWhole;
    }

    // ---- Messages from it ----

    /// Learns that a later process of its node runs.
    ///
    /// @return true if the former process may have had unsent messages, and nobody has been told yet
    boolean restart(long itsStart) {
        boolean isGap = start > 0 && !hasLeft && !hasEnded;
        start = itsStart;
        received = 0;
        gapEnd = 0;
        confirmed = 0;
        hasLeft = false;
        hasEnded = false;
        suspectTicks = 0;
        forget();
        return isGap;
    }

    void heard(long nowNanos) {
        heardNanos = nowNanos;
    }

    long start() {
        return start;
    }

    /// Learns that it has sent all messages up to a position.
    ///
    /// @return true if some of them are missing
    boolean skipTo(long position) {
        if (position <= received) return false;
        received = position;
        gapEnd = position;
        return true;
    }

    /// @return false if the message has come before, or a later one has
    boolean receive(long position) {
        if (position <= received) return false;
        received = position;
        hasLeft = false;
        return true;
    }

    long gapEnd() {
        return gapEnd;
    }

    long received() {
        return received;
    }

    // ---- Its subscriptions ----

    /// @return false if an earlier report is missing
    boolean take(PublishMessage.Counted report) {
        if (!report.isFirst() && report.number() <= reported) return true;
        if (!report.isFirst() && report.number() != reported + 1) return false;
        if (report.isFirst()) forget();
        reported = report.number();
        for (PublishMessage.Count each : report.counts()) {
            Map<Topic, Long> its = of(each.kind());
            if (each.count() == 0) its.remove(each.topic());
            else its.put(each.topic(), each.count());
        }
        counts.replaceAll((_, its) -> its.isEmpty() ? new LinkedHashMap<>() : its); // a map never shrinks
        return true;
    }

    /// True if its newest report has arrived.
    boolean knows(long number) {
        return number <= reported;
    }

    /// True if a lost report may be asked for again.
    boolean mayAsk(long nowNanos) {
        if (nowNanos - askedNanos < LOST_NANOS) return false;
        askedNanos = nowNanos;
        return true;
    }

    boolean isSilent(long nowNanos, long silenceNanos) {
        return nowNanos - heardNanos > silenceNanos;
    }

    /// The events of keys that it wishes for: letters of `notify-keyspace-events`.
    String wishes() {
        return wishes;
    }

    /// @return whether it has wished for others before
    boolean wish(String letters) {
        boolean isNew = !letters.equals(wishes);
        wishes = letters;
        return isNew;
    }

    /// Forgets its subscriptions and wishes, until it tells them again.
    void forget() {
        wishes = "";
        forgetSubscriptions();
    }

    void forgetSubscriptions() {
        reported = 0;
        counts.replaceAll((_, _) -> new LinkedHashMap<>());
    }

    Map<Topic, Long> of(Kind kind) {
        return Objects.requireNonNull(counts.get(kind));
    }

    long receivers(Kind kind, Topic channel) {
        long count = of(kind).getOrDefault(channel, 0L);
        if (kind != Kind.CHANNEL) return count;
        for (Map.Entry<Topic, Long> pattern : of(Kind.PATTERN).entrySet()) {
            if (Subscriptions.matches(pattern.getKey(), channel.bytes())) count += pattern.getValue();
        }
        return count;
    }
}
