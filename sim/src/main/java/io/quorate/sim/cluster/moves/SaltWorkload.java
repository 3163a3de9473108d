package io.quorate.sim.cluster.moves;

import io.quorate.core.command.Errors;
import io.quorate.core.command.Reply;
import io.quorate.sim.cluster.check.SetHistory;
import io.quorate.sim.cluster.harness.ClusterRun;
import io.quorate.sim.cluster.harness.ClusterWorkload;
import io.quorate.sim.cluster.node.Callers;
import io.quorate.sim.cluster.node.NodeProcess;
import io.quorate.sim.cluster.node.Pipelines;
import io.quorate.sim.run.Chance;
import io.quorate.sim.workload.Replies;
import java.util.Collection;
import java.util.List;
import java.util.function.Consumer;

/// Clients of a table with salt. A counter is at least the number of acknowledged additions, and at most that of those
/// not refused. A set has each member once.
public final class SaltWorkload implements ClusterWorkload {
    static final String TABLE = "salted";
    public static final String SUMMED = "the parts of a counter are summed";

    private static final String COUNTER = TABLE + ":counter";
    private static final String SET = TABLE + ":set";
    private static final long THINK_NANOS_MAX = 300_000_000;

    private final ClusterRun<NodeProcess> run;
    private final Chance chance;
    private final Pipelines pipelines;
    private final SetHistory history;
    private long doneCount;
    private long possibleCount;

    public SaltWorkload(ClusterRun<NodeProcess> run) {
        this.run = run;
        chance = run.chance().split();
        pipelines = new Pipelines(run);
        history = new SetHistory("m", run::violate);
        run.countOperations(pipelines::count);
    }

    @Override
    public void begin() {
        new Callers(run).create(TABLE + " salt=" + chance.between(2, 5), () -> {
            for (int i = 0; i < 2; i++) pipelines.repeat(THINK_NANOS_MAX, this::add);
            pipelines.repeat(THINK_NANOS_MAX, this::edit);
            pipelines.repeat(2 * THINK_NANOS_MAX, this::read);
        });
    }

    private void add(Runnable done) {
        possibleCount++;
        pipelines.send(List.of(chance.oneIn(5) ? "INCR " + COUNTER : "COUNTER ADD " + COUNTER + " 1"), replies -> {
            if (!(replies.getFirst() instanceof Reply.Error)) doneCount++;
            else if (!Errors.isUncertain(replies.getFirst())) possibleCount--;
            done.run();
        });
    }

    private void edit(Runnable done) {
        SetHistory.Edit edit = history.next(chance);
        pipelines.send(List.of((edit.isAddition() ? "SADD " : "SREM ") + SET + " " + edit.member()), replies -> {
            edit.outcome().accept(replies.getFirst());
            done.run();
        });
    }

    private void read(Runnable done) {
        long least = doneCount;
        Consumer<Collection<String>> check = history.read("SMEMBERS");
        pipelines.send(List.of("GET " + COUNTER, "SMEMBERS " + SET), replies -> {
            if (!(replies.getLast() instanceof Reply.Error)) check.accept(Replies.texts(replies.getLast()));
            if (!(replies.getFirst() instanceof Reply.Error)) {
                run.count(SUMMED);
                long sum = Replies.number(replies.getFirst());
                if (sum < least || sum > possibleCount)
                    run.violate("the counter is " + sum + ", not " + least + " to " + possibleCount);
            }
            done.run();
        });
    }

    @Override
    public void check() {
        read(() -> {});
        pipelines.awaitIdle();
    }
}
