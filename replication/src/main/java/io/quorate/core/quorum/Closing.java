package io.quorate.core.quorum;

import io.quorate.core.identity.NodeId;
import io.quorate.core.quorum.QuorumMessage.Ask;
import io.quorate.core.rule.Rule;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Closes a time T: all replicas have every write that is stamped at or below it, and none can appear later.
///
/// The round begins as one of [Forgetting]. Then no replica stamps at or below T, and rows that were sent before are
/// refused. But such rows may have arrived just before, from a process that has lost them since. So the replicas share
/// their rows once more. Any replica may lead a round, and one that is silent holds it up.
///
/// Once a time was asked for, the first replica closes one now and then by itself. So the time is recent when a replica
/// falls silent.
final class Closing {
    /// Longest time that a caller waits. The round goes on without it.
    private static final long PATIENCE_NANOS = 2_000_000_000L;
    /// Time that rows have to reach the replicas which no client waits for, before they are refused as too old.
    private static final long GRACE_NANOS = 200_000_000;

    private static final class Caller {
        final Consumer<ClosedTime> then;

        Caller(Consumer<ClosedTime> then) {
            this.then = then;
        }
    }

    private final Site site;
    private final Ranges ranges;

    /// Callers that came before the round under way began.
    private List<Caller> served = new ArrayList<>();

    /// Callers that wait for the next round.
    private List<Caller> waiting = new ArrayList<>();

    private @Nullable Round round;
    private long beganNanos;

    Closing(Site site, Ranges ranges) {
        this.site = site;
        this.ranges = ranges;
    }

    /// Closes the present time, or names what holds it up.
    void close(Consumer<ClosedTime> then) {
        var caller = new Caller(then);
        waiting.add(caller);
        site.env.schedule(PATIENCE_NANOS, () -> giveUp(caller));
        if (round == null) begin();
    }

    private void giveUp(Caller caller) {
        if (!served.remove(caller) && !waiting.remove(caller)) return;
        caller.then.accept(still("it is slow to answer, or has many rows to compare", visited()));
    }

    void tick() {
        if (round != null || site.closedTime() == 0) return;
        boolean isDue = site.env.monotonicNanos() - beganNanos
                >= site.config.forgetTime().toNanos();
        if (isDue && site.seats().current().getFirst().equals(site.node())) begin();
    }

    private void begin() {
        served = waiting;
        waiting = new ArrayList<>();
        beganNanos = site.env.monotonicNanos();
        Seats seats = site.seats();
        if (!seats.next().isEmpty() || !seats.current().contains(site.node())) {
            end(still("its replicas are being moved", null));
            return;
        }
        if (!seats.absent().isEmpty()) {
            end(still(
                    "it has not handed over the writes that no other replica may have",
                    seats.absent().getFirst()));
            return;
        }
        List<NodeId> nodes = new ArrayList<>();
        for (NodeId node : seats.current()) {
            if (node.equals(site.node()) || site.env.isReachable(node)) {
                nodes.add(node);
            } else if (site.rules.hold(Rule.WATERMARK_BINDS_ALL_REPLICAS)) {
                end(still("it cannot be reached, and may have writes that no other replica has", node));
                return;
            }
        }
        lead(nodes);
    }

    private void lead(List<NodeId> nodes) {
        var its = new Round(site, ranges, nodes, site.stamps.next().time(), this::failed);
        round = its;
        Runnable done = () -> closed(nodes, its.time());
        Runnable again = site.rules.hold(Rule.WATERMARK_INCLUDES_LATE_ROWS) ? () -> its.share(done) : done;
        Runnable forget = () -> site.env.schedule(GRACE_NANOS, () -> its.awaitWrites(() -> its.forget(again)));
        its.followSlowest(() -> its.promise(() -> its.share(forget)));
    }

    private void closed(List<NodeId> nodes, long time) {
        for (NodeId node : nodes) site.ask(node, new Ask.Closed(time), _ -> {});
        site.closed(time);
        end(new ClosedTime(site.closedTime(), Optional.empty(), Optional.empty()));
    }

    private void failed(String why) {
        end(still(why, visited()));
    }

    private @Nullable NodeId visited() {
        return round == null ? null : round.visited();
    }

    private ClosedTime still(String why, @Nullable NodeId node) {
        return new ClosedTime(site.closedTime(), Optional.of(why), Optional.ofNullable(node));
    }

    private void end(ClosedTime result) {
        List<Caller> told = served;
        served = new ArrayList<>();
        round = null;
        if (!waiting.isEmpty()) begin();
        for (Caller caller : told) caller.then.accept(result);
    }
}
