package io.quorate.sim.twophase;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/// One state of the model.
///
/// @param leaders all that have ever led; the first two begin
/// @param runs one for each request of the scope
/// @param sent every message that still matters. Each may arrive any number of times, at any leader of its partition.
/// @param events the number of a request when it begins, and again when it is answered
record World(List<Leader> leaders, List<Run> runs, Set<Message> sent, List<Integer> events) {
    enum Phase {
        NEW,
        HOLDING,
        PREPARING,
        /// The run has written nothing, and waits for confirmations.
        CONFIRMING,
        /// The write or the decision is appended.
        DECIDED,
        ANSWERED,
        /// The client is told that nothing was applied, unless a retry follows.
        FAILED
    }

    /// A request at its coordinator.
    ///
    /// @param leader index of the coordinator
    /// @param attemptCount number of attempts so far
    /// @param offset length of the coordinator's log that must be committed for the reply
    /// @param read the lists that the run has read, the home's first
    record Run(Phase phase, int leader, int attemptCount, int offset, List<List<Long>> read) {
        static final Run NEW = new Run(Phase.NEW, 0, 0, 0, List.of());

        Run in(Phase next) {
            return new Run(next, leader, attemptCount, offset, read);
        }
    }

    enum MessageType {
        HOLD,
        GRANTED,
        PREPARE,
        PREPARED,
        /// A participant asks for the outcome of its intent.
        ASK,
        COMMITTED,
        ABORTED,
        FINISHED,
        RELEASE,
        CONFIRMED
    }

    record Message(MessageType type, int attempt, int grant, List<Long> value) {
        Message(MessageType type, int attempt) {
            this(type, attempt, 0, List.of());
        }
    }

    static World first(int requestCount) {
        return new World(
                List.of(Leader.first(0), Leader.first(1)),
                Collections.nCopies(requestCount, Run.NEW),
                Set.of(),
                List.of());
    }

    /// The leader of a partition's newest epoch.
    Leader leaderOf(int partition) {
        return leaders.stream()
                .filter(each -> each.partition() == partition && !each.isDeposed())
                .findFirst()
                .orElseThrow();
    }

    World with(int index, Leader leader) {
        List<Leader> next = new ArrayList<>(leaders);
        if (index == next.size()) next.add(leader);
        else next.set(index, leader);
        return new World(next, runs, sent, events);
    }

    World with(int request, Run run) {
        List<Run> next = new ArrayList<>(runs);
        Phase before = next.set(request, run).phase();
        int eventCount = (before == Phase.NEW ? 1 : 0) + (run.phase() == Phase.ANSWERED ? 1 : 0);
        List<Integer> later = new ArrayList<>(events);
        later.addAll(Collections.nCopies(eventCount, request));
        return new World(leaders, next, sent, later);
    }

    World send(Message message) {
        if (sent.contains(message)) return this;
        Set<Message> more = new LinkedHashSet<>(sent);
        more.add(message);
        return new World(leaders, runs, more, events);
    }

    boolean has(MessageType type, int attempt) {
        return sent.contains(new Message(type, attempt));
    }

    static <T> List<T> plus(List<T> list, T last) {
        List<T> longer = new ArrayList<>(list);
        longer.add(last);
        return longer;
    }
}
