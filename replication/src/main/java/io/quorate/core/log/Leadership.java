package io.quorate.core.log;

import io.quorate.core.identity.NodeId;
import io.quorate.core.rule.Rules;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The leader of the promised epoch and, if that is this process, its way through the epoch: a [Takeover], then a
/// [Reign].
final class Leadership {
    private final ReplicaPorts ports;
    private final Replica.Listener listener;
    private final ReplicaLog log;
    private final SnapshotSource source;
    /// The voters, where epochs are won by vote; null where the control plane assigns them.
    private final @Nullable Electorate electorate;

    private final LogLimits limits;
    private final Rules rules;

    /// Leader of the promised epoch; null while it is unknown.
    private @Nullable NodeId leader;

    // Role in the promised epoch, and what ends it:
    //
    //     follows        both are null        is assigned an epoch, or stands for one: takes over
    //     takes over     only takeover        has a majority's promises and the longest log: leads
    //     leads          only reign
    //     either of these                     a newer promise or, in a vote, another winner: follows (stepDown)

    private @Nullable Takeover takeover;
    private @Nullable Reign reign;

    /// @param electorate the voters, where epochs are won by vote; null where the control plane assigns them
    Leadership(
            ReplicaPorts ports,
            Replica.Listener listener,
            ReplicaLog log,
            SnapshotSource source,
            @Nullable Electorate electorate,
            LogLimits limits,
            Rules rules) {
        this.ports = ports;
        this.listener = listener;
        this.log = log;
        this.source = source;
        this.electorate = electorate;
        this.limits = limits;
        this.rules = rules;
    }

    /// The reign, if this replica leads.
    @Nullable
    Reign reign() {
        return reign;
    }

    boolean isTakingOver() {
        return takeover != null;
    }

    /// True if this replica neither leads nor takes over.
    boolean isFollowing() {
        return reign == null && takeover == null;
    }

    /// True if this process is taking over this very epoch.
    boolean isTakingOver(long epoch) {
        return takeover != null && takeover.epoch() == epoch;
    }

    private boolean isLeadingIn(long epoch) {
        return reign != null && reign.epoch() == epoch;
    }

    // ---- The leader ----

    /// Leader of the promised epoch, as it was last named; null if it is unknown.
    @Nullable
    NodeId named() {
        return leader;
    }

    /// Leader of the promised epoch, if known. Never this node once its reign is over.
    Optional<NodeId> leader() {
        boolean isOver = isFollowing() && ports.self().node().equals(leader);
        return isOver ? Optional.empty() : Optional.ofNullable(leader);
    }

    /// Learns which node leads in the promised epoch.
    void ledBy(NodeId node) {
        leader = node;
        ports.confirmations().follows(ports.partition(), node);
    }

    /// Ends this replica's part, and forgets the leader: a newer epoch is promised, or the others may have found
    /// another leader.
    void beginAnew() {
        stepDown();
        leader = null;
    }

    // ---- Taking over ----

    /// Begins to take over an epoch that this process has promised itself.
    void takeOver(Assignment assignment) {
        // An assigned epoch can be won by no other process; in a vote, another candidate may win it.
        if (electorate == null) ledBy(ports.self().node());
        takeover = new Takeover(assignment, ports.self().node(), log, ports.peers(), rules);
        takeover.begin();
    }

    Reception promised(NodeId from, Message.Promised answer) {
        if (takeover == null || takeover.epoch() != answer.epoch()) return Reception.NOT_TAKING_OVER;
        takeover.promised(from, answer);
        return Reception.TAKEN;
    }

    /// True if a takeover is under way, and [#lead()] may end it.
    ///
    /// @param isOwnPromiseSynced whether this process's own promise counts
    boolean isWon(boolean isOwnPromiseSynced) {
        if (takeover == null) return false;
        if (electorate != null) takeover.over(electorate.assignment(takeover.epoch(), ports.self()));
        return takeover.isWon(isOwnPromiseSynced);
    }

    // ---- Leading ----

    /// Begins the reign, after a takeover that is won.
    void lead() {
        Assignment assignment = Objects.requireNonNull(takeover).assignment();
        takeover = null;
        ledBy(ports.self().node());
        var reads = ports.confirmations().reignBegins(ports.partition(), assignment, new Confirmations.Reader() {
            @Override
            public void confirmed() {
                listener.reached();
            }

            @Override
            public void refused(long newer) {
                listener.refusedConfirmation(newer);
                stepDown();
            }
        });
        reign = new Reign(assignment, ports.self().node(), log, reads, ports.peers(), source, limits, rules);
        listener.appended(reign.open());
        reached();
    }

    Reception accepted(NodeId from, Message.Accepted answer) {
        if (reign == null || reign.epoch() != answer.epoch()) return Reception.NOT_LEADING;
        reign.accepted(from, answer);
        reached();
        return Reception.TAKEN;
    }

    Reception mismatched(NodeId from, Message.Mismatched answer) {
        if (reign == null || reign.epoch() != answer.epoch()) return Reception.NOT_LEADING;
        reign.mismatched(from, answer);
        return Reception.TAKEN;
    }

    /// Commits what a majority holds, and begins to serve once the opening entry is committed.
    void reached() {
        Reign leading = reign;
        if (leading == null) return;
        boolean wasServing = leading.isServing();
        long committed = leading.committable();
        if (log.commit(committed)) listener.committed(committed);
        if (!wasServing && leading.checkServing()) listener.serving(leading.epoch());
        listener.reached();
    }

    // ---- The end ----

    Reception refused(Message.Refused answer) {
        boolean isMine = isLeadingIn(answer.epoch()) || isTakingOver(answer.epoch());
        if (!isMine || answer.promised() <= answer.epoch()) return Reception.NOT_LEADING;
        stepDown();
        return Reception.TAKEN;
    }

    /// Ends the reign, or the attempt at one.
    void stepDown() {
        Reign former = reign;
        Takeover attempt = takeover;
        reign = null;
        takeover = null;
        if (former != null) ports.confirmations().reignEnds(ports.partition());
        if (former != null) listener.deposed(former.epoch());
        else if (attempt != null) listener.deposed(attempt.epoch());
    }

    /// Resends messages that may be lost.
    ///
    /// @param isOwnPromiseSynced whether this process's own promise counts
    void tick(boolean isOwnPromiseSynced) {
        if (takeover != null) takeover.tick(isOwnPromiseSynced);
        if (reign != null) reign.tick();
    }

    @Override
    public String toString() {
        return "leader n" + leader + (takeover == null ? "" : " " + takeover) + (reign == null ? "" : " " + reign);
    }
}
