package io.quorate.sim.fault;

import io.quorate.core.identity.NodeId;
import io.quorate.core.quorum.Marks;
import io.quorate.core.quorum.QuorumMessage;
import io.quorate.core.quorum.QuorumMessage.Ask;
import io.quorate.core.quorum.QuorumMessage.Question;
import io.quorate.core.quorum.QuorumMessage.Reply;
import io.quorate.core.quorum.QuorumReplica;
import io.quorate.core.quorum.Seats;
import java.util.ArrayDeque;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

/// Checks the questions and answers of one node's leaderless replicas, over all its processes and copies.
public final class QuorumAudit {
    private record Asked(long node, long id) {}

    private final NodeId self;
    private final boolean isSynced;
    private final Consumer<String> violate;

    /// The node's own questions, by number.
    private final Map<Long, Question> asked = new LinkedHashMap<>();

    /// Questions of others that have arrived, and need not be refused.
    private final Map<Asked, ArrayDeque<Question>> admitted = new LinkedHashMap<>();

    /// The newest version of the replica sets in which this node has begun to compare its rows with each other.
    private final Map<NodeId, Long> compared = new TreeMap<>();

    /// The node has promised to refuse older versions of the replica sets.
    private long promisedVersion;

    /// True while the replica takes the answer to a write under former replica sets.
    private boolean isTakingStaleAnswer;

    /// @param isSynced whether a promise must survive a loss of power
    public QuorumAudit(NodeId self, boolean isSynced, Consumer<String> violate) {
        this.self = self;
        this.isSynced = isSynced;
        this.violate = violate;
    }

    /// Lets a replica take a message.
    ///
    /// @param start start number of the replica's process
    /// @param version version of the replica sets that the process knows
    public void receive(
            QuorumReplica replica, NodeId from, QuorumMessage message, long start, long version, Marks marks) {
        if (message instanceof Question question && !isStale(question, start, version, marks)) {
            admitted.computeIfAbsent(new Asked(from.value(), question.id()), _ -> new ArrayDeque<>(1))
                    .add(question);
        }
        Question own = message instanceof QuorumMessage.Answer answer ? asked.get(answer.id()) : null;
        isTakingStaleAnswer = own != null
                && own.version() < version
                && (own.ask() instanceof Ask.Store || own.ask() instanceof Ask.Change);
        replica.receive(from, message);
        isTakingStaleAnswer = false;
    }

    private boolean isStale(Question question, long start, long version, Marks marks) {
        if (question.ask() instanceof Ask.Version) return question.version() != version;
        return question.version() < Math.max(version, promisedVersion)
                || switch (question.ask()) {
                    case Ask.Store store -> store.rows().clean() < marks.fence();
                    case Ask.Change change -> change.rows().clean() < marks.fence();
                    case Ask.Sync sync -> sync.start() != start;
                    case Ask.Floor _ -> question.version() > version;
                    default -> false;
                };
    }

    /// Takes a message that the node sends.
    public void sent(NodeId to, QuorumMessage message) {
        switch (message) {
            case Question question -> {
                Question former = asked.put(question.id(), question);
                check(former == null || former.equals(question), "gives two questions one number");
                if (question.ask() instanceof Ask.Compare) compared.merge(to, question.version(), Math::max);
            }
            case QuorumMessage.Answer(long id, Reply reply) -> {
                if (!(reply instanceof Reply.Refused)) complies(new Asked(to.value(), id), reply);
            }
        }
    }

    private void complies(Asked name, Reply reply) {
        ArrayDeque<Question> arrivals = admitted.get(name);
        check(arrivals != null, "does not refuse a stale question");
        if (arrivals == null) return;
        Question question = arrivals.remove();
        if (arrivals.isEmpty()) admitted.remove(name);
        boolean isPromise = reply instanceof Reply.Known || reply instanceof Reply.Promised;
        if (isPromise && isSynced) promisedVersion = Math.max(promisedVersion, question.version());
    }

    /// The replica has completed a client's operation.
    public void succeeded() {
        check(!isTakingStaleAnswer, "counts an acknowledgement from before a change of the replica sets");
    }

    /// The replica says that it is filled: it must have asked a holder of every acknowledged write.
    ///
    /// @param writers number of replicas that a write needs
    public void filled(Seats seats, int writers) {
        long unaskedCount = seats.current().stream()
                .filter(node -> !node.equals(self) && compared.getOrDefault(node, 0L) < seats.version())
                .count();
        check(unaskedCount < writers, "is filled from too few replicas");
    }

    private void check(boolean holds, String otherwise) {
        if (!holds) violate.accept(self + " " + otherwise);
    }
}
