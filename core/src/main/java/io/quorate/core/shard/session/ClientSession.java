package io.quorate.core.shard.session;

import io.quorate.core.command.Errors;
import io.quorate.core.command.Refusal;
import io.quorate.core.command.Reply;
import io.quorate.core.control.metadata.PartitionId;
import io.quorate.core.log.Position;
import io.quorate.core.partition.PartitionTable;
import io.quorate.core.rule.Rule;
import io.quorate.core.rule.Rules;
import io.quorate.core.shard.partition.PartitionLog;
import io.quorate.core.shard.partition.Partitions;
import io.quorate.core.shard.request.Receipt;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.TreeMap;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;

/// The session of a connection: for each partition, the part of its log that the client has written or seen.
///
/// Every answered request adds to it, whatever its level. A write with an uncertain outcome adds nothing.
public final class ClientSession {
    /// Most partitions that tokens may bring into a session: twice as many as a placement can have.
    private static final int MARKS_MAX = 32_768;

    private static final String LOST = "SESSIONLOST ";

    /// The reply to a request whose session names a position that the log has lost.
    static final Reply CUT_OFF = Reply.error(LOST + "a failover has lost writes that this session has made or"
            + " seen (ack=leader or durability=buffered): nothing was done; go on with a new token from SESSION");

    private static final String FOREIGN = LOST + "the token was made by another cluster or single node, or before the"
            + " data were restored from a backup: nothing was done; go on with a new token from SESSION";

    private final Partitions partitions;
    private final Rules rules;
    private final PartitionTable<SessionMark> marks = new PartitionTable<>();
    private final IntSupplier heldCount;

    /// Null until there is something to note: most sessions never lose a position.
    private @Nullable SessionLoss loss;

    /// The highest [Partitions#tablesIndex()] of the tokens that were merged.
    private long tablesIndex;

    /// On a single node, in place of marks: the newest record that a reply was based on.
    private long ownOffset;

    /// The token that was merged last; null if it has to be merged again.
    private byte @Nullable [] merged;

    /// The last token of a cluster's session; null if the session has changed since.
    private byte @Nullable [] encoded;

    /// [Partitions#version()] when the last token was made.
    private long version;

    /// @param heldCount number of the connection's replies that have not left yet
    ClientSession(Partitions partitions, IntSupplier heldCount, Rules rules) {
        this.partitions = partitions;
        this.rules = rules;
        this.heldCount = heldCount;
    }

    private SessionLoss loss() {
        if (loss == null) loss = new SessionLoss(heldCount);
        return loss;
    }

    /// The positions that a causal request needs in a partition.
    public SessionMark needs(int partition) {
        SessionMark mark = loss == null ? markOf(partition) : loss.withFormer(partition, markOf(partition));
        // The session's keys may lie in partitions of a table that this node does not know yet.
        boolean isBehind = partitions.tablesIndex() < tablesIndex && rules.hold(Rule.SESSION_KNOWS_TABLES);
        return isBehind ? mark.open(true) : mark;
    }

    /// Looks for a lost position in the partitions from which keys may have come to this one, as far as this node has
    /// copies of them.
    boolean findsLossBeforeMove(int partition) {
        if (partitions.spanVersion(partition) == 0 || !partitions.mayLose(partition)) return false;
        for (var each : marks.all().entrySet()) {
            int other = each.getKey();
            if (other == partition || partitions.spanVersion(other) == 0) continue;
            PartitionLog log = partitions.logOf(other);
            if (each.getValue().points().stream()
                    .noneMatch(point -> point.standingIn(log) == PartitionLog.Standing.LOST)) continue;
            foundLost(other, each.getValue());
            return true;
        }
        return false;
    }

    // ---- Replies ----

    /// Adds the position of a request that was carried out.
    ///
    /// @param isCommitted false if a failover may cut the position off
    /// @param needed the mark that the request was checked against; null unless it is a causal read
    @SuppressWarnings("ReferenceEquality") // the same mark: nothing was added since the request began
    public void saw(int partition, Receipt receipt, boolean isCommitted, @Nullable SessionMark needed) {
        Position seen = receipt.version();
        boolean hasWritten = !receipt.acknowledgedBy().isEmpty();
        if (seen.epoch() == 0 || !rules.hold(hasWritten ? Rule.SESSION_HAS_WRITES : Rule.SESSION_HAS_READS)) return;
        SessionMark mark = markOf(partition);
        var point = new SessionMark.Point(seen, isCommitted);
        if (!isCommitted && rules.hold(Rule.LOSS_SPARES_LATER_REQUESTS)) loss().saw(partition, point);
        if (mark == needed && (mark.isOpen() || mark.points().size() > 1 || !mark.covers(point))) {
            SessionMark unproven = mark.without(each -> each.epoch() < seen.epoch());
            put(partition, unproven.open(false).with(point));
        } else if (!mark.covers(point)) {
            put(partition, mark.with(point));
        }
    }

    /// Adds the answer of another node.
    ///
    /// @param needs the mark that was sent with the request; null unless it is causal
    public void answered(
            int partition,
            Reply reply,
            @Nullable Receipt receipt,
            boolean isCommitted,
            boolean isRead,
            @Nullable SessionMark needs) {
        if (PartitionId.of(partition).isLeaderless()) return;

        if (isLoss(reply)) {
            if (needs != null) foundLost(partition, needs);
        } else if (reply instanceof Reply.Error(String text)) {
            // An error has no receipt, although WRONGTYPE shows a value, and a script may write before it fails.
            boolean hasRun = !Errors.isNothingDone(reply) && !Errors.isUncertain(reply) && !text.startsWith("NOQUORUM");
            if (hasRun) put(partition, markOf(partition).open(true));
        } else if (receipt != null) {
            saw(partition, receipt, isCommitted, isRead ? needs : null);
        }
    }

    /// Learns the outcome of a request, as its reply leaves.
    ///
    /// @param seen newest record that the request has read or written
    void told(Reply reply, long seen) {
        ownOffset = Math.max(ownOffset, seen);
        // The error of a split write quotes that of its part.
        if (!(reply instanceof Reply.Error(String text) && text.contains(LOST))
                || loss == null
                || loss.partitions().isEmpty()) return;
        for (int partition : loss.partitions()) put(partition, loss.forget(partition, markOf(partition)));
        merged = null;
    }

    /// Learns that a reply of any kind is made and leaves.
    void left() {
        if (loss != null) loss.left(this::addAgain);
    }

    private void addAgain(byte[] text) {
        for (SessionToken token : SessionToken.decode(text)) token.marks().forEach(this::merge);
    }

    /// True while replies wait behind a `SESSIONLOST` that has left. A new causal request waits for them.
    boolean isForgetting() {
        return loss != null && loss.isUnderWay();
    }

    /// Learns that a partition's log lacks a position of a mark for good.
    void foundLost(int partition, SessionMark mark) {
        loss().found(partition, mark);
    }

    private static boolean isLoss(Reply reply) {
        return reply instanceof Reply.Error(String text) && text.startsWith(LOST);
    }

    private SessionMark markOf(int partition) {
        return marks.getOr(partition, SessionMark.NONE);
    }

    private void put(int partition, SessionMark mark) {
        encoded = null;
        marks.put(partition, mark.points().size() < 2 ? mark : shortened(partition, mark));
    }

    /// Drops the older positions that this node's copy knows to be committed.
    private SessionMark shortened(int partition, SessionMark mark) {
        if (!rules.hold(Rule.SESSION_KEEPS_OLDER_EPOCHS)) return mark.withoutOlder(_ -> true);
        PartitionLog log = partitions.logOf(partition);
        return mark.withoutOlder(point -> point.standingIn(log) == PartitionLog.Standing.COMMITTED)
                .bounded();
    }

    // ---- Tokens ----

    /// The session as a token.
    byte[] token() {
        if (partitions.isAlone()) {
            if (ownOffset == 0) return new SessionToken(0, 0, marks.all()).encoded();
            var point = new SessionMark.Point(
                    new Position(partitions.logOf(Partitions.ONLY).epoch(), ownOffset), true);
            var own = new TreeMap<>(Collections.singletonMap(Partitions.ONLY, SessionMark.NONE.with(point)));
            return new SessionToken(partitions.origin(), partitions.identity(), own).encoded();
        }
        if (version != partitions.version()) {
            version = partitions.version();
            // One mark stays, for a token without any would not say that keys have moved.
            for (int partition : List.copyOf(marks.all().keySet()))
                if (marks.size() > 1 && partitions.hasEnded(partition)) marks.remove(partition);
            encoded = null;
        }
        // A session that has only dropped a table must not see its keys on a node that knows of no drop.
        boolean isEmpty = marks.size() == 0
                && tablesIndex == 0
                && partitions.map().orElseThrow().lastDrop() == 0;
        if (isEmpty) return new SessionToken(0, 0, marks.all()).encoded();
        if (encoded == null) {
            long index = Math.max(tablesIndex, partitions.tablesIndex());
            encoded = new SessionToken(partitions.origin(), index, marks.all()).encoded();
        }
        return encoded;
    }

    /// Adds a token. The last one to be added or made needs no decoding.
    ///
    /// @throws Refusal as [#merge(List)], or if the text is no token
    void merge(byte[] text) {
        if (!Arrays.equals(text, merged) && !Arrays.equals(text, encoded)) {
            merge(SessionToken.decode(text));
            merged = text;
        }
        if (rules.hold(Rule.LOSS_SPARES_LATER_REQUESTS)) loss().added(text);
    }

    /// Adds all tokens, or none.
    ///
    /// @throws Refusal if a token is of other data, or the session would be too large
    void merge(List<SessionToken> tokens) {
        for (SessionToken token : tokens) check(token);
        long newCount = tokens.stream()
                .flatMap(token -> token.marks().keySet().stream())
                .filter(partition -> marks.get(partition) == null)
                .distinct()
                .count();
        if (newCount > 0 && marks.size() + newCount > MARKS_MAX) {
            throw new Refusal("ERR a session takes tokens of at most " + MARKS_MAX + " partitions: use SESSION RESET");
        }
        for (SessionToken token : tokens) {
            if (!partitions.isAlone() && token.tablesIndex() > tablesIndex && token.origin() == partitions.origin()) {
                tablesIndex = token.tablesIndex();
                encoded = null;
            }
            token.marks().forEach(this::merge);
        }
    }

    private void check(SessionToken token) {
        if (token.marks().isEmpty()) return;
        if (token.origin() != partitions.origin()) throw new Refusal(FOREIGN);
        if (!partitions.isAlone()) return;
        // The tokens of earlier releases name no node.
        if (token.tablesIndex() != 0 && token.tablesIndex() != partitions.identity()) throw new Refusal(FOREIGN);
        PartitionLog log = partitions.logOf(Partitions.ONLY);
        boolean hasAll = token.marks().values().stream()
                .flatMap(mark -> mark.points().stream())
                .allMatch(point -> point.standingIn(log) != PartitionLog.Standing.LOST);
        if (hasAll) return;
        throw new Refusal(LOST + "the token names writes that this node does not have (lost with the power, or made"
                + " elsewhere): nothing was done; go on with a new token from SESSION");
    }

    private void merge(int partition, SessionMark other) {
        if (partitions.isAlone()) {
            for (var point : other.points())
                ownOffset = Math.max(ownOffset, point.position().offset());
            return;
        }
        put(partition, markOf(partition).with(other));
    }

    /// Forgets everything.
    void reset() {
        marks.clear();
        if (loss != null) loss.clear();
        tablesIndex = 0;
        ownOffset = 0;
        merged = null;
        encoded = null;
    }
}
