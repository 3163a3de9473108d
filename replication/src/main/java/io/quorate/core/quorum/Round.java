package io.quorate.core.quorum;

import io.quorate.core.identity.NodeId;
import io.quorate.core.quorum.QuorumMessage.Ask;
import io.quorate.core.quorum.QuorumMessage.Reply;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;

/// The steps that one replica takes with all others for a time T: see [Forgetting], [Closing] and [HandOver].
///
/// Each step visits one replica after the other. The round fails at the first one that does not do its part, and when
/// the replica set changes.
final class Round {
    private final Site site;
    private final Ranges ranges;
    private final Seats seats;
    private final List<NodeId> nodes;
    private final Consumer<String> failed;

    /// The number of the process of each replica that has promised.
    private final SortedMap<NodeId, Long> starts = new TreeMap<>();

    private long time;
    private NodeId visited;

    /// @param nodes the replicas that take part: this one among them, unless it is absent
    /// @param failed takes the reason, which is about [#visited()]
    Round(Site site, Ranges ranges, List<NodeId> nodes, long time, Consumer<String> failed) {
        this.site = site;
        this.ranges = ranges;
        this.nodes = nodes;
        this.time = time;
        this.failed = failed;
        seats = site.seats();
        visited = site.node();
    }

    /// The replica that the round waits for, or has failed at.
    NodeId visited() {
        return visited;
    }

    long time() {
        return time;
    }

    /// Lowers T to the slowest clock of the others, which then need not refuse it. T stays above that of every earlier
    /// round, because each replica has promised that one.
    void followSlowest(Runnable then) {
        inTurn(
                others(),
                (node, next) -> site.ask(node, new Ask.Now(), reply -> {
                    if (reply.isPresent() && reply.get() instanceof Reply.Time(long theirs)) {
                        time = Math.min(time, theirs);
                        next.run();
                    } else {
                        fail(reply);
                    }
                }),
                then);
    }

    /// Has all replicas promise to stamp every later write above T. This node is the last: if its clock is wrong, the
    /// others refuse, and it is not bound to that time.
    void promise(Runnable then) {
        List<NodeId> ownLast = new ArrayList<>(others());
        ownLast.add(site.node());
        inTurn(
                ownLast,
                (node, next) -> site.ask(node, new Ask.Floor(time), reply -> {
                    if (reply.isPresent() && reply.get() instanceof Reply.Promised(long start)) {
                        starts.put(node, start);
                        next.run();
                    } else {
                        fail(reply);
                    }
                }),
                then);
    }

    /// Gives all replicas the rows that any of them has now, and has them sync. The rows are compared twice: after the
    /// first time this node has everything, after the second time everyone has.
    void share(Runnable then) {
        compare(() -> compare(() -> each(node -> new Ask.Sync(time, starts.getOrDefault(node, 0L)), then)));
    }

    /// Waits for the clients' writes that replicas have under way, which [#forget] would refuse.
    void awaitWrites(Runnable then) {
        inTurn(
                nodes,
                (node, next) -> site.ask(node, new Ask.Now(), reply -> {
                    if (reply.isPresent() && reply.get() instanceof Reply.Time) next.run();
                    else fail(reply);
                }),
                then);
    }

    /// Has all replicas forget the removals up to T, and refuse rows that were sent before [#share].
    void forget(Runnable then) {
        each(_ -> new Ask.Forget(time), then);
    }

    private List<NodeId> others() {
        return nodes.stream().filter(node -> !node.equals(site.node())).toList();
    }

    private void each(Function<NodeId, Ask> ask, Runnable then) {
        inTurn(
                nodes,
                (node, next) -> site.ask(node, ask.apply(node), reply -> {
                    if (reply.isPresent() && reply.get() instanceof Reply.Done) next.run();
                    else fail(reply);
                }),
                then);
    }

    private void compare(Runnable then) {
        inTurn(
                others(),
                (node, next) -> new Comparison(site, ranges, node, isDone -> {
                            if (isDone) next.run();
                            else failed.accept("its rows could not be compared yet");
                        })
                        .begin(),
                then);
    }

    private void fail(Optional<Reply> reply) {
        failed.accept(
                reply.isPresent() && reply.get() instanceof Reply.Refused(String why) ? why : "it does not answer");
    }

    private interface Visit {
        void begin(NodeId node, Runnable next);
    }

    private void inTurn(List<NodeId> left, Visit visit, Runnable then) {
        if (site.seats().version() != seats.version()) {
            failed.accept("the replica set has changed");
        } else if (left.isEmpty()) {
            then.run();
        } else {
            visited = left.getFirst();
            visit.begin(visited, () -> inTurn(left.subList(1, left.size()), visit, then));
        }
    }
}
