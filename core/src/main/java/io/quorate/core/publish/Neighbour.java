package io.quorate.core.publish;

import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;

/// Another node: the messages on their way there, and the subscriptions of its clients.
final class Neighbour {
    /// Most bytes of messages on their way to a node: half of what may wait on a connection, so that the other half is
    /// left to the replicas ([io.quorate.core.node]). A node that is slower loses messages.
    static final long UNDER_WAY_BYTES_MAX = 16L << 20;
    /// Time without an answer after which what was on its way counts as lost.
    private static final long LOST_NANOS = 1_000_000_000;

    /// Total size of the messages sent there.
    private long sent;
    /// The part of that which has arrived, or is lost.
    private long taken;
    private long takenNanos;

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
    /// @return its position; 0 if there is no room
    long send(long bytes, long nowNanos) {
        if (sent == taken) takenNanos = nowNanos;
        if (nowNanos - takenNanos > LOST_NANOS) {
            taken = sent;
            takenNanos = nowNanos;
        }
        if (sent > taken && sent + bytes - taken > UNDER_WAY_BYTES_MAX) return 0;
        sent += bytes;
        return sent;
    }

    /// Learns that messages have arrived.
    void took(long position, long nowNanos) {
        if (position <= taken || position > sent) return;
        taken = position;
        takenNanos = nowNanos;
    }

    // ---- Messages from it ----

    /// Learns which of its processes has sent a message.
    ///
    /// @return false if that process has ended
    boolean isCurrent(long itsStart, long nowNanos) {
        if (itsStart < start) return false;
        if (itsStart > start) {
            start = itsStart;
            received = 0;
            forget();
        }
        heardNanos = nowNanos;
        return true;
    }

    long start() {
        return start;
    }

    /// @return false if the message has come before, or a later one has
    boolean receive(long position) {
        if (position <= received) return false;
        received = position;
        return true;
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
        reported = 0;
        wishes = "";
        counts.values().forEach(Map::clear);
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
