package io.quorate.server.command;

import io.quorate.core.clocks.SteadyClock;
import io.quorate.core.control.placement.Rearrangement;
import io.quorate.core.membership.PeerClocks;
import io.quorate.core.node.admin.MemberRequests.Outcome;
import io.quorate.core.shard.PartitionTimes;
import io.quorate.core.shard.env.ShardEnv;
import io.quorate.core.store.OrderedStore;
import io.quorate.core.time.HybridTime;
import io.quorate.server.config.Keys;
import io.quorate.server.log.NodeLog;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;

/// Keeps the node's time, raises alarms where the clock or the data differ from it, and rewinds the time of the data.
/// On the shard's thread.
public final class Timekeeper {
    /// Lead of a partition that raises no alarm, beside twice `max-clock-skew`: two right clocks may lie that far
    /// apart.
    private static final long LEAD_MILLIS_MAX = 1_000;

    private static final PartitionTimes.Lead NO_LEAD = new PartitionTimes.Lead(0, 0);

    private final Host host;
    private final ShardEnv env;
    private final SteadyClock clock;

    private boolean isIgnoring;
    private boolean isAhead;
    private boolean isTellingEra;
    private volatile List<String> alarms = List.of();

    /// The findings of the last look at this shard's partitions, for the other shards.
    private volatile PartitionTimes.Lead seenLead = NO_LEAD;

    private volatile int seenEra;
    private boolean isFirst;

    public Timekeeper(Host host, ShardEnv env, SteadyClock clock) {
        this.host = host;
        this.env = env;
        this.clock = clock;
    }

    /// Begins to look at the clocks. Called once, before the log is replayed.
    ///
    /// @param isFirstShard whether this keeper raises the alarms, for all shards
    public void start(boolean isFirstShard) {
        isFirst = isFirstShard;
        if (isFirst) host.membership().ifPresent(cluster -> cluster.reportAlso(this::alarms));
        host.tables().refuseMovesFor(this::whyNoMoves);
        look();
    }

    /// The reason why no table may move now. A table takes its time along, and so would make the keys of other tables
    /// expire early.
    private Optional<String> whyNoMoves() {
        PartitionTimes.Lead lead = lead();
        if (lead.count() == 0) return Optional.empty();
        return Optional.of("nothing was done: the time of some partitions is up to " + lead.millis() / 1_000
                + " s ahead of the clock, and the table could take it to other partitions, whose keys would expire"
                + " early. If the clock is right, send NODE REWIND to this node first (docs/operate/clocks.md)");
    }

    /// The alarms about time. Any thread may call.
    public List<String> alarms() {
        return alarms;
    }

    private void look() {
        env.scheduleTick(SteadyClock.LOOK_NANOS, this::look);
        clock.look(host.membership().map(Membership::peerClocks).orElse(PeerClocks.NONE));
        List<String> now = new ArrayList<>();
        seenLead = ownLead();
        seenEra = times().era();
        if (isFirst) {
            clockAlarm().ifPresent(now::add);
            leadAlarm().ifPresent(now::add);
        }
        alarms = List.copyOf(now);
        if (times().isEraUnknown()) host.membership().ifPresent(this::tellEra);
    }

    private PartitionTimes times() {
        return host.shard().times();
    }

    private Optional<String> clockAlarm() {
        OptionalLong ignored = clock.ignoredMillis();
        if (ignored.isPresent() && !isIgnoring) NodeLog.warn("clock.ignored", "ahead-by-millis", ignored.getAsLong());
        if (ignored.isEmpty() && isIgnoring) NodeLog.info("clock.followed");
        isIgnoring = ignored.isPresent();
        if (!isIgnoring) return Optional.empty();
        long millis = ignored.getAsLong();
        return Optional.of("this node does not follow its clock, which is " + Math.abs(millis) + " ms "
                + (millis > 0 ? "ahead of" : "behind") + " the time that it keeps: see docs/operate/clocks.md");
    }

    private Optional<String> leadAlarm() {
        PartitionTimes.Lead lead = lead();
        if (lead.count() > 0 && !isAhead) {
            NodeLog.warn("time.ahead", "partitions", lead.count(), "ahead-by-millis", lead.millis());
        }
        if (lead.count() == 0 && isAhead) NodeLog.info("time.right");
        isAhead = lead.count() > 0;
        if (!isAhead) return Optional.empty();
        return Optional.of("the time of " + lead.count() + (lead.count() == 1 ? " partition" : " partitions")
                + " is up to " + lead.millis() / 1_000 + " s ahead of the clock and stands still, so keys expire at the"
                + " wrong time: if the clock is right, send NODE REWIND to this node (docs/operate/clocks.md)");
    }

    /// The partitions of all shards that are ahead.
    private PartitionTimes.Lead lead() {
        int count = 0;
        long millis = 0;
        for (Timekeeper keeper : host.timekeepers()) {
            PartitionTimes.Lead its = keeper.seenLead;
            count += its.count();
            millis = Math.max(millis, its.millis());
        }
        return new PartitionTimes.Lead(count, millis);
    }

    /// The newest era on any shard.
    private int era() {
        return host.timekeepers().stream().mapToInt(its -> its.seenEra).reduce(times().era(), Math::max);
    }

    private PartitionTimes.Lead ownLead() {
        if (!clock.isChecked()) return NO_LEAD;
        long skewMillis = host.configuration().get(Keys.MAX_CLOCK_SKEW).toMillis();
        return times().lead(clock.millis(), 2 * skewMillis + LEAD_MILLIS_MAX);
    }

    /// Has a cluster that began with rewound data go on in their era, so that its other partitions do, too.
    private void tellEra(Membership cluster) {
        if (isTellingEra) return;
        isTellingEra = true;
        long millis = HybridTime.eraMillis(HybridTime.inEra(times().era(), 0));
        cluster.rearrange(new Rearrangement.Rewind(millis), _ -> isTellingEra = false);
    }

    /// Sets the time of all partitions to the node's time.
    ///
    /// @param then receives the outcome, never inside the call
    void rewind(Consumer<Outcome> then) {
        env.schedule(0, () -> {
            Optional<String> refusal = whyNoRewind();
            if (refusal.isPresent()) {
                then.accept(new Outcome.Refused(refusal.get()));
                return;
            }
            host.membership()
                    .ifPresentOrElse(
                            cluster -> cluster.rearrange(
                                    new Rearrangement.Rewind(
                                            HybridTime.eraMillis(HybridTime.inEra(era() + 1, env.wallMillis()))),
                                    outcome -> rewound(outcome, then)),
                            () -> rewindAlone(outcome -> rewound(outcome, then)));
        });
    }

    private Optional<String> whyNoRewind() {
        if (!clock.isSettled()) {
            return Optional.of("nothing was done: a clock has just jumped, or no majority of the clocks agrees. Check"
                    + " them with CLOCKS, and try again in " + SteadyClock.HOLD.toSeconds() + " s");
        }
        seenLead = ownLead();
        if (lead().count() == 0) {
            return Optional.of("nothing was done: no partition on this node is ahead of the clock. Set the clocks right"
                    + " first, then ask a node that shows the alarm");
        }
        if (era() == HybridTime.ERA_MAX) {
            return Optional.of(
                    "nothing was done: the time of these data was rewound " + HybridTime.ERA_MAX
                            + " times, which is the limit. Wait until the clock has caught up, or copy the keys to a new store");
        }
        return Optional.empty();
    }

    private void rewindAlone(Consumer<Outcome> then) {
        if (times().isRoomComing()) {
            env.schedule(
                    SteadyClock.LOOK_NANOS,
                    () -> whyNoRewind()
                            .ifPresentOrElse(why -> then.accept(new Outcome.Refused(why)), () -> rewindAlone(then)));
            return;
        }
        if (!times().canRewindAlone()) {
            then.accept(new Outcome.Refused("nothing was done: the node takes no writes now; its log says why"));
            return;
        }
        times().rewindAlone();
        host.shard()
                .checkpoint(outcome -> then.accept(
                        outcome instanceof OrderedStore.Outcome.Failed(String why)
                                ? new Outcome.Uncertain("the rewind may not be on the disk: " + why)
                                : new Outcome.Begun(Rearrangement.Rewind.DONE)));
    }

    private static void rewound(Outcome outcome, Consumer<Outcome> then) {
        if (outcome instanceof Outcome.Begun) NodeLog.warn("time.rewound");
        then.accept(outcome);
    }
}
