package io.quorate.core.quorum;

import io.quorate.core.identity.NodeId;
import io.quorate.core.identity.ProcessId;
import io.quorate.core.quorum.QuorumMessage.Ask;
import io.quorate.core.quorum.QuorumMessage.Question;
import io.quorate.core.quorum.QuorumMessage.Reply;
import io.quorate.core.rule.Rule;
import io.quorate.core.rule.Rules;
import io.quorate.core.table.Replication;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// The shared surroundings of the parts of a replica.
final class Site {
    final ProcessId self;
    final QuorumEnv env;
    final QuorumConfig config;
    final Rules rules;
    final Stamps stamps;
    final OwnRows rows;
    final Questions questions;
    final Pruning pruning;
    /// The time in which a client's operation must be answered.
    final Timeouts answerTimes;
    /// The time after which a read asks more replicas than it needs.
    final Timeouts hedgeTimes;
    final Staleness staleness;
    private Seats seats;
    /// See [#others()].
    private List<NodeId> others;
    private boolean isUninformed;
    private long closedTime;
    private BiConsumer<NodeId, Rowset> onHint = (_, _) -> {};
    /// This node's answers to its own questions.
    private @Nullable Answers answers;

    Site(ProcessId self, QuorumEnv env, QuorumConfig config, Rules rules, Stamps stamps, OwnRows rows, Seats seats) {
        this.self = self;
        this.env = env;
        this.config = config;
        this.rules = rules;
        this.stamps = stamps;
        this.rows = rows;
        this.seats = seats;
        others = others(seats);
        pruning = new Pruning(env, rows);
        questions = new Questions(self, stamps.copyNumber(), env, config);
        answerTimes = new Timeouts(env, config.answerTime().toNanos());
        hedgeTimes = new Timeouts(env, config.hedgeTime().toNanos());
        staleness = new Staleness(this);
    }

    /// True while a new replica does not know what the others have forgotten: it must not take rows yet.
    boolean isUninformed() {
        return isUninformed;
    }

    void uninformed(boolean is) {
        isUninformed = is;
    }

    /// The last time that this process knows to be closed; 0 if it knows none.
    long closedTime() {
        return closedTime;
    }

    void closed(long time) {
        closedTime = Math.max(closedTime, time);
    }

    /// Sets the receiver of rows that a node may lack.
    void onHint(BiConsumer<NodeId, Rowset> then) {
        onHint = then;
    }

    /// Notes that a node may lack some rows.
    void hint(NodeId node, Rowset missed) {
        onHint.accept(node, missed);
    }

    void answers(Answers own) {
        answers = own;
    }

    NodeId node() {
        return self.node();
    }

    /// The replica sets, as this node knows them.
    Seats seats() {
        return seats;
    }

    void seats(Seats newer) {
        seats = newer;
        others = others(newer);
    }

    private List<NodeId> others(Seats of) {
        List<NodeId> all = new ArrayList<>(of.all().tailSet(node()));
        all.addAll(of.all().headSet(node()));
        all.remove(node());
        return List.copyOf(all);
    }

    /// All other replicas of the sets in force, beginning behind this one: a read asks the first of them, so each
    /// replica is asked by another one. Those of nearer regions come first.
    List<NodeId> others() {
        return env.distances().nearestFirst(others);
    }

    /// Those of the [#others()] whose answers count.
    List<NodeId> counting(int wanted) {
        return wanted == Replication.Quorum.LOCAL
                ? others.stream().filter(env.distances()::isLocal).toList()
                : others();
    }

    /// Number of the replicas that must answer, for messages.
    int needed(int wanted) {
        return wanted == Replication.Quorum.LOCAL ? env.distances().localCount(seats.current()) / 2 + 1 : wanted;
    }

    /// Number of the answers that count, for messages.
    int counted(Set<NodeId> answered, int wanted) {
        return wanted == Replication.Quorum.LOCAL ? env.distances().localCount(answered) : answered.size();
    }

    private boolean isLocalQuorum(Set<NodeId> answered, List<NodeId> set) {
        int size = 0;
        int count = 0;
        for (NodeId node : set) {
            boolean isIgnored = !rules.hold(Rule.LOCAL_QUORUM_COUNTS_SILENT) && !env.isReachable(node);
            if (!env.distances().isLocal(node) || isIgnored) continue;
            size++;
            if (answered.contains(node)) count++;
        }
        return 2 * count > size;
    }

    /// True if so many replicas of each set in force have answered.
    ///
    /// @param wanted a number, or [Replication.Quorum#LOCAL]
    boolean isMet(Set<NodeId> answered, int wanted) {
        if (wanted == Replication.Quorum.LOCAL)
            return isLocalQuorum(answered, seats.current())
                    && (seats.next().isEmpty() || isLocalQuorum(answered, seats.next()));
        int count = rules.hold(Rule.FEW_REPLICAS_SUFFICE)
                ? wanted
                : Math.max(wanted, seats.current().size() / 2 + 1);
        if (!seats.next().isEmpty() && !rules.hold(Rule.OLD_SET_COUNTS)) {
            return new Seats(seats.version(), seats.next(), seats.next()).isMet(answered, count);
        }
        return seats.isMet(answered, count);
    }

    /// Asks a replica, which may be this one.
    ///
    /// @param then takes the answer, or nothing if there is none in time
    void ask(NodeId to, Ask ask, Consumer<Optional<Reply>> then) {
        ask(to, ask, false, then);
    }

    /// As above.
    ///
    /// @param isPatient whether the question may leave a little later
    void ask(NodeId to, Ask ask, boolean isPatient, Consumer<Optional<Reply>> then) {
        if (answers != null && to.equals(node())) {
            answers.answer(new Question(0, seats.version(), ask), reply -> then.accept(Optional.of(reply)));
        } else {
            questions.ask(to, seats.version(), ask, isPatient, then);
        }
    }
}
