package io.quorate.tools.scenario;

import static io.quorate.tools.scenario.Stage.MILLI;
import static io.quorate.tools.scenario.Stage.SECOND;

import io.quorate.core.command.Reply;
import io.quorate.core.overload.AdmissionQueue;
import io.quorate.core.rule.Rules;
import io.quorate.sim.cluster.all.FloodClient;
import io.quorate.sim.cluster.node.Callers;
import io.quorate.sim.cluster.node.NodeProcess;
import io.quorate.tools.report.Figure;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Consumer;

/// The scenario of an overload that retries keep alive (Bronson et al. 2021, Metastable failures).
///
/// Simulated processors take no time. So the node gets slow disks, and a queue that admits only a few requests at once.
final class Cascade {
    private static final AdmissionQueue.Limits LIMITS = new AdmissionQueue.Limits(2, 2, 8, 32 << 10);
    private static final long DISK_NANOS = 30 * MILLI;
    private static final long TIMEOUT = 2 * SECOND;
    private static final int ATTEMPTS = 3;

    private final Stage stage;
    private final NodeProcess process;
    private final AdmissionQueue queue;
    private long attemptCount;
    private long refusedCount;
    private long wastedCount;

    private Cascade(Setup setup) {
        stage = setup.stage("partition=one");
        for (int node = 1; node <= 3; node++) stage.story().node(node).disk().answerWithin(DISK_NANOS);
        process = stage.story().node(stage.leaderOf("t:k")).running();
        queue = new AdmissionQueue(process.env(), LIMITS, () -> 0, Rules.ALL);
    }

    static Seen play(Setup setup) {
        var cascade = new Cascade(setup);
        double capacity = cascade.capacity();
        if (setup.hasRemedy()) cascade.queue.refuseAfter(Duration.ofMillis(500));
        List<Boolean> before = cascade.offer(capacity / 2, 2 * SECOND);
        List<Boolean> during = cascade.offer(capacity * setup.get(Knob.SURGE), 3 * SECOND);
        cascade.offer(capacity / 2, 7 * SECOND);
        List<Boolean> later = cascade.offer(capacity / 2, 3 * SECOND);
        cascade.stage.pass(ATTEMPTS * TIMEOUT);
        return new Seen(share(later) < 0.5)
                .with("capacity a second", Figure.number(capacity))
                .with("served before the surge", Figure.share(share(before)))
                .with("served in the surge", Figure.share(share(during)))
                .with("served 7 to 10 s after it", Figure.share(share(later)))
                .with("attempts", cascade.attemptCount)
                .with("refused with OVERLOADED", cascade.refusedCount)
                .with("carried out after the client gave up", cascade.wastedCount);
    }

    private static double share(List<Boolean> outcomes) {
        return (double) Collections.frequency(outcomes, true) / outcomes.size();
    }

    /// The requests a second that the node serves from a full queue.
    private double capacity() {
        int count = 100;
        List<Reply> replies = new ArrayList<>();
        long began = stage.now();
        for (int i = 0; i < count; i++) send(replies::add);
        stage.story().await(() -> replies.size() == count);
        return (double) count * SECOND / (stage.now() - began);
    }

    /// Sends new requests at a fixed rate.
    ///
    /// @return gets, for each of them, whether an attempt was answered in time
    private List<Boolean> offer(double perSecond, long nanos) {
        List<Boolean> outcomes = new ArrayList<>();
        for (long until = stage.now() + nanos; stage.now() < until; stage.pass((long) (SECOND / perSecond)))
            attempt(1, outcomes);
        return outcomes;
    }

    private void attempt(int number, List<Boolean> outcomes) {
        attemptCount++;
        boolean[] isOver = {false};
        Consumer<Boolean> end = isServed -> {
            if (isOver[0]) return;
            isOver[0] = true;
            if (isServed || number == ATTEMPTS) outcomes.add(isServed);
            else attempt(number + 1, outcomes);
        };
        send(reply -> {
            boolean isServed = !(reply instanceof Reply.Error);
            if (Callers.isError(reply, "OVERLOADED")) refusedCount++;
            if (isServed && isOver[0]) wastedCount++;
            end.accept(isServed);
        });
        stage.story().run.after(TIMEOUT, () -> end.accept(false));
    }

    private void send(Consumer<Reply> then) {
        process.life().after(0, () -> {
            List<FloodClient> own = new ArrayList<>();
            own.add(new FloodClient(process, queue, "default", reply -> {
                process.life().after(0, own.getFirst()::close);
                then.accept(reply);
            }));
            own.getFirst().send(List.of("INCR t:k"));
        });
    }
}
