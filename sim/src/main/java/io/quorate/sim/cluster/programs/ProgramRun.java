package io.quorate.sim.cluster.programs;

import io.quorate.core.command.Reply;
import io.quorate.core.publish.Kind;
import io.quorate.core.publish.Subscriber;
import io.quorate.sim.cluster.harness.ClusterRun;
import io.quorate.sim.cluster.node.NodeProcess;
import io.quorate.sim.cluster.node.OpenConnection;
import io.quorate.sim.program.Program;
import io.quorate.sim.program.Request;
import io.quorate.sim.program.Transcript;
import io.quorate.sim.run.Chance;
import io.quorate.sim.workload.Replies;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;

/// Sends one [Program] to a simulated cluster. Each connection goes to any shard of any node.
///
/// A connection ends at the first pipeline in which a request fails, so that a program has few uncertain writes.
final class ProgramRun {
    static final String REACTED = "a subscriber reads behind a message";

    /// Longer than a node tries a transaction.
    private static final long TIMEOUT_NANOS = 12_000_000_000L;

    /// Time between two looks at a connection that waits, and between two attempts.
    private static final long LOOK_NANOS = 100_000_000;

    /// Time in which the other nodes usually learn of a subscription.
    private static final long SUBSCRIBING_NANOS = 20_000_000;

    private final ClusterRun<NodeProcess> run;
    private final Chance chance;
    private final Ordering ordering;
    private final LostDecisions faults;
    private final Program program;
    private final Transcript transcript;
    private int connectionCount;

    /// Number of connections that have requests to send, or wait for replies.
    private int busyCount;

    private Runnable whenIdle = () -> {};
    private boolean isListening = true;

    ProgramRun(ClusterRun<NodeProcess> run, Chance chance, Ordering ordering, LostDecisions faults, Program program) {
        this.faults = faults;
        this.ordering = ordering;
        this.run = run;
        this.chance = chance;
        this.program = program;
        transcript = new Transcript(program);
    }

    /// @param then takes the transcript, when the keys are read and deleted
    void begin(Consumer<Transcript> then) {
        atAnyNode(process -> {
            Runnable unsubscribe = subscribe(process);
            whenIdle = () -> {
                isListening = false;
                unsubscribe.run();
                whenIdle = () -> {};
                insist(program.finalReads(), () -> cleanUp(() -> then.accept(transcript)));
            };
            // A program whose setup fails goes straight to its end.
            converse(List.of(program.setup()), isDone -> {
                if (!isDone) return;
                for (List<List<Request>> pipelines : program.connections()) {
                    busyCount++;
                    run.after(SUBSCRIBING_NANOS + chance.between(0, 3_000_000), () -> {
                        converse(pipelines, _ -> {});
                        busyCount--;
                    });
                }
            });
        });
    }

    private void atAnyNode(Consumer<NodeProcess> action) {
        run.fleet()
                .anyProcess(chance)
                .filter(NodeProcess::admitsClients)
                .ifPresentOrElse(action, () -> run.after(LOOK_NANOS / 10, () -> atAnyNode(action)));
    }

    /// @return ends the subscription
    private Runnable subscribe(NodeProcess process) {
        var subscriptions = process.nextShard().services().exchange().subscriptions();
        byte[] channel = program.name().getBytes(StandardCharsets.UTF_8);
        var subscriber = new Subscriber(this::received);
        process.life().after(0, () -> subscriptions.subscribe(subscriber, Kind.CHANNEL, channel));
        return () -> process.life().after(0, () -> subscriptions.unsubscribe(subscriber, Kind.CHANNEL, channel));
    }

    private void received(Reply push) {
        if (!isListening) return;

        String message = Replies.message(push);
        transcript.received(message);
        run.count(REACTED);
        converse(List.of(Objects.requireNonNull(program.reactions().get(message))), _ -> {});
    }

    /// Repeats a pipeline until none of its requests fails.
    private void insist(List<Request> pipeline, Runnable then) {
        converse(List.of(pipeline), isDone -> {
            if (isDone) then.run();
            else run.after(2 * LOOK_NANOS, () -> insist(pipeline, then));
        });
    }

    private void cleanUp(Runnable then) {
        insist(program.cleanup(), then);
    }

    /// Sends pipelines on a new connection.
    ///
    /// @param then takes true if no request has failed
    private void converse(List<List<Request>> pipelines, Consumer<Boolean> then) {
        busyCount++;
        atAnyNode(process -> new Conversation(process, pipelines, isDone -> {
                    then.accept(isDone);
                    if (--busyCount == 0) whenIdle.run();
                })
                .sendNext());
    }

    /// The state of one connection.
    private final class Conversation {
        private final int number = ++connectionCount;
        private final NodeProcess process;
        private final OpenConnection connection;
        private final Runnable spare;
        private final List<List<Request>> pipelines;
        private final Consumer<Boolean> then;

        /// The requests of the current pipeline that were sent.
        private final List<Transcript.Sent> sent = new ArrayList<>();

        /// The [Ordering#changedIndex] when the current pipeline began.
        private long orderIndex;

        private int current = -1;
        private long deadlineNanos;
        private boolean isOver;

        Conversation(NodeProcess process, List<List<Request>> pipelines, Consumer<Boolean> then) {
            this.process = process;
            this.pipelines = pipelines;
            this.then = then;
            connection = new OpenConnection(
                    process, process.nextShard(), program.scope().database());
            spare = faults.watch(program, process.self().node(), connection);
            run.after(LOOK_NANOS, this::look);
        }

        private void endPipeline() {
            if (orderIndex != ordering.changedIndex()) sent.forEach(Transcript.Sent::relax);
            orderIndex = ordering.changedIndex();
            sent.clear();
        }

        void sendNext() {
            endPipeline();
            if (++current == pipelines.size()) {
                end(true);
            } else if (pipelines.get(current).isEmpty()) {
                sendNext();
            } else {
                deadlineNanos = run.nowNanos() + TIMEOUT_NANOS;
                sendRest();
                // A client that leaves early often does so in the middle of a commit.
                if (run.isOpen() && chance.oneIn(200)) run.after(chance.between(1, 10_000_000), () -> end(false));
            }
        }

        /// A pipeline sometimes arrives in pieces.
        private void sendRest() {
            if (isOver) return;
            List<Request> pipeline = pipelines.get(current);
            while (sent.size() < pipeline.size()) {
                send(pipeline.get(sent.size()));
                if (sent.size() < pipeline.size() && chance.oneIn(4 + pipeline.size())) {
                    run.after(chance.between(1, 3_000_000), this::sendRest);
                    return;
                }
            }
        }

        private void send(Request request) {
            Transcript.Sent its = transcript.send(number, request, ordering.at(process));
            sent.add(its);
            for (List<String> words : its.lines()) {
                connection.send(words, reply -> {
                    if (isOver) return;
                    its.answered(reply);
                    run.trace().add(Replies.toString(reply));
                    if (its.isAnswered() && its.equals(sent.getLast()) && isAllSent()) run.after(0, this::answered);
                });
            }
        }

        private boolean isAllSent() {
            return sent.size() == pipelines.get(current).size();
        }

        private void answered() {
            if (isOver) return;
            if (sent.stream().allMatch(Transcript.Sent::isDone)) sendNext();
            else end(false);
        }

        private void look() {
            if (isOver) return;
            boolean isUp = run.fleet()
                    .process(process.self().node())
                    .filter(process::equals)
                    .isPresent();
            if (isUp && run.nowNanos() < deadlineNanos) run.after(LOOK_NANOS, this::look);
            else end(false);
        }

        private void end(boolean isDone) {
            if (isOver) return;
            isOver = true;
            endPipeline();
            spare.run();
            connection.close();
            run.after(0, () -> then.accept(isDone));
        }
    }
}
