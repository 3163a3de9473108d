package io.quorate.core.log;

import io.quorate.core.identity.NodeId;
import io.quorate.core.rule.Rules;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.stream.LongStream;

/// A cluster of real replicas. Messages arrive, and journals are synced, when the story asks for it.
final class StoryCluster {
    private static final int ROUNDS_MAX = 1000;

    /// A message under way.
    record Letter(long from, long to, Framed what) {
        /// The message itself, without the partition that it is addressed to.
        Object content() {
            return what instanceof MessageCodec.Addressed(int _, Message message) ? message : what;
        }
    }

    private final List<StoryNode> nodes = new ArrayList<>();
    private final List<Letter> letters = new ArrayList<>();
    private final TreeSet<Long> isolated = new TreeSet<>();
    private final TreeSet<Long> deaf = new TreeSet<>();
    private long nowNanos;

    /// A cluster whose epochs are assigned.
    StoryCluster(int count, Rules rules) {
        this(count, LeaseTerms.NONE, rules);
    }

    /// A cluster with leases.
    StoryCluster(int count, LeaseTerms leaseTerms, Rules rules) {
        this(count, Optional.empty(), leaseTerms, rules);
    }

    private StoryCluster(int count, Optional<List<NodeId>> founders, LeaseTerms leaseTerms, Rules rules) {
        for (long id = 1; id <= count; id++) {
            long from = id;
            BiConsumer<NodeId, Framed> network = (to, what) -> letters.add(new Letter(from, to.value(), what));
            nodes.add(new StoryNode(id, network, leaseTerms, rules, founders, () -> nowNanos));
        }
        List<NodeId> everybody = ids(LongStream.rangeClosed(1, count));
        if (founders.isPresent()) nodes.forEach(node -> node.learners(everybody));
    }

    /// A cluster that elects its leader; all nodes follow.
    ///
    /// @param founderCount number of nodes that vote at first
    static StoryCluster voting(int count, int founderCount, Rules rules) {
        return new StoryCluster(
                count, Optional.of(ids(LongStream.rangeClosed(1, founderCount))), LeaseTerms.NONE, rules);
    }

    private static List<NodeId> ids(LongStream values) {
        return values.mapToObj(NodeId::new).toList();
    }

    StoryNode node(long id) {
        return nodes.get((int) id - 1);
    }

    /// Assigns an epoch to a node.
    Assignment hand(long epoch, long id) {
        List<NodeId> replicas = ids(LongStream.rangeClosed(1, nodes.size()));
        var assignment = new Assignment(epoch, node(id).self(), replicas, List.of());
        assign(id, assignment);
        return assignment;
    }

    void assign(long id, Assignment assignment) {
        node(id).replica().assign(assignment);
        node(id).endTurn();
    }

    /// Assigns an epoch to a node, and lets everything that follows from it happen.
    void lead(long epoch, long id) {
        hand(epoch, id);
        settle();
    }

    /// Cuts nodes off in both directions. Messages to and from them that are under way are lost.
    void isolate(long... ids) {
        for (long id : ids) isolated.add(id);
        letters.removeIf(this::isCutOff);
    }

    /// Cuts a node off from incoming messages; the others still receive its own.
    void deafen(long id) {
        deaf.add(id);
        letters.removeIf(this::isCutOff);
    }

    void heal() {
        isolated.clear();
        deaf.clear();
    }

    private boolean isCutOff(Letter letter) {
        return deaf.contains(letter.to()) || isolated.contains(letter.from()) || isolated.contains(letter.to());
    }

    /// The messages of a kind that are under way from one node to another, oldest first.
    <M> List<M> under(long from, long to, Class<M> kind) {
        return letters.stream()
                .filter(letter -> letter.from() == from && letter.to() == to && !isCutOff(letter))
                .map(Letter::content)
                .filter(kind::isInstance)
                .map(kind::cast)
                .toList();
    }

    /// Removes and returns the newest message of a kind that is under way.
    <M> M take(long from, long to, Class<M> kind) {
        for (int i = letters.size() - 1; i >= 0; i--) {
            Letter letter = letters.get(i);
            boolean isIt = letter.from() == from && letter.to() == to && kind.isInstance(letter.content());
            if (isIt && !isCutOff(letter)) return kind.cast(letters.remove(i).content());
        }
        throw new AssertionError("no " + kind.getSimpleName() + " from n" + from + " to n" + to + ": " + letters);
    }

    /// Delivers a message, be it taken from those under way or made up.
    void deliver(long from, long to, Message message) {
        deliver(from, to, new MessageCodec.Addressed(0, message));
    }

    /// Delivers a message to a replica or a shard, be it taken from those under way or made up.
    void deliver(long from, long to, Framed what) {
        node(to).receive(new NodeId(from), what);
    }

    /// Delivers the newest message of a kind.
    void deliver(long from, long to, Class<?> kind) {
        switch (take(from, to, kind)) {
            case Message message -> deliver(from, to, message);
            case ShardMessage message -> deliver(from, to, message);
            default -> throw new AssertionError(kind + " is no kind of message");
        }
    }

    void loseAll() {
        letters.clear();
    }

    /// Writes and syncs all journals and delivers all messages, until nothing happens any more.
    void settle() {
        for (int round = 0; round < ROUNDS_MAX; round++) {
            letters.removeIf(this::isCutOff);
            boolean isDone = nodes.stream().noneMatch(node -> node.journal.hasUnsynced() || node.state.hasWork());
            if (letters.isEmpty() && isDone) return;
            nodes.stream().filter(node -> node.journal.hasUnsynced()).forEach(StoryNode::sync);
            nodes.stream().filter(node -> node.state.hasWork()).forEach(StoryNode::work);
            if (!letters.isEmpty()) {
                Letter letter = letters.removeFirst();
                if (!isCutOff(letter)) deliver(letter.from(), letter.to(), letter.what());
            }
        }
        throw new AssertionError("the cluster does not come to rest: " + letters);
    }

    void tick(long id) {
        node(id).tick();
    }

    /// Lets enough time pass for lost messages to be sent again.
    void tickAndSettle() {
        for (int i = 0; i < 3; i++) {
            nodes.forEach(StoryNode::tick);
            settle();
        }
    }

    // ---- Elections ----

    /// Lets the election time-out pass on all nodes; one node notices.
    void losePatience(long id) {
        nowNanos += 3 * StoryNode.ELECTION.timeoutNanos();
        node(id).tick();
    }

    /// Lets one node stand after its time-out, and everything that follows from it happen.
    void elect(long id) {
        losePatience(id);
        settle();
    }

    /// Lets one node stand after its time-out, with the consent of another node.
    void stand(long id, long consenting) {
        losePatience(id);
        deliver(id, consenting, Message.PreVote.class);
        deliver(consenting, id, Message.PreVoted.class);
    }

    /// Lets the cluster run normally for some heartbeats.
    void goOn(int heartbeats) {
        for (int i = 0; i < heartbeats; i++) {
            nowNanos += StoryNode.ELECTION.heartbeatNanos();
            nodes.forEach(StoryNode::tick);
            settle();
        }
    }
}
