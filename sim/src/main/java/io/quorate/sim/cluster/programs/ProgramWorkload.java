package io.quorate.sim.cluster.programs;

import io.quorate.sim.cluster.control.ControlPlaneView;
import io.quorate.sim.cluster.harness.ClusterRun;
import io.quorate.sim.cluster.harness.ClusterWorkload;
import io.quorate.sim.cluster.node.Callers;
import io.quorate.sim.cluster.node.NodeProcess;
import io.quorate.sim.program.Generator;
import io.quorate.sim.program.Transcript;
import io.quorate.sim.program.Transcript.Finding;
import io.quorate.sim.run.Chance;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.stream.IntStream;

/// Runs generated programs, a few at a time, and checks each when it has ended: see [Transcript]. In the calm, programs
/// must also end without a refusal.
final class ProgramWorkload implements ClusterWorkload {
    static final String EXPLAINED = "a program is explained";
    static final String UNCERTAIN = "a program with an uncertain write is explained";
    static final String WHOLE_DATABASE = "a program with a database of its own is explained";
    private static final String UNDECIDED = "the check of a program gives up";

    /// Tables beside `default`.
    private static final List<String> TABLES =
            List.of("hashed partition=hash", "single partition=one", "sorted partition=range");

    /// The database that programs share.
    private static final int SHARED_DATABASE = 8;

    private static final int DATABASE_COUNT = 16;

    /// More than a node reads in one turn.
    private static final int ELEMENTS_MAX = 1_500;

    /// Programs that run at a time.
    private static final int LANES = 6;

    private static final int KEYS_MAX = 200;
    private static final long THINK_NANOS_MAX = 100_000_000;

    /// Programs that must end in the calm without a refusal, one after the other.
    private static final int CALM_PROGRAMS = 8;

    private final ClusterRun<NodeProcess> run;
    private final Chance chance;
    private final Callers callers;
    private final ControlPlaneView<NodeProcess> view;
    private final Ordering ordering;
    private final LostDecisions faults;
    private final List<String> prefixes = new ArrayList<>(List.of(""));

    /// Databases without keys, in which no write can still take effect.
    private final Deque<Integer> emptyDatabases = new ArrayDeque<>();

    private int programCount;
    private int runningCount;
    private int undecidedCount;

    /// Number of programs since the last one with a request that failed.
    private int flawlessCount;

    private long requestCount;

    ProgramWorkload(ClusterRun<NodeProcess> run, Ordering ordering) {
        this.run = run;
        this.ordering = ordering;
        chance = run.chance().split();
        callers = new Callers(run);
        faults = new LostDecisions(run);
        view = new ControlPlaneView<>(run.fleet());
        IntStream.range(0, DATABASE_COUNT)
                .filter(database -> database != SHARED_DATABASE)
                .forEach(emptyDatabases::add);
    }

    @Override
    public void begin() {
        for (String definition : TABLES) {
            if (chance.oneIn(2)) continue;
            String table = definition.split(" ", -1)[0];
            callers.create(definition + (chance.oneIn(4) ? " max-bytes=1gib" : ""), () -> {
                prefixes.add(table + ":");
                if (definition.endsWith("range"))
                    callers.ask(callers.newClient(), _ -> {}, "TABLE", "SPLIT", table, table + ":5");
            });
        }
        for (int i = 0; i < LANES; i++) repeat();
    }

    private void repeat() {
        run.after(chance.between(1, THINK_NANOS_MAX), () -> {
            if (!run.isOpen()) return;
            if (view.newest().index() == 0) repeat();
            else runProgram(this::repeat);
        });
    }

    private void runProgram(Runnable then) {
        boolean ownsDatabase = !emptyDatabases.isEmpty() && chance.oneIn(4);
        int database = ownsDatabase ? emptyDatabases.remove() : SHARED_DATABASE;
        var scope = new Generator.Scope(List.copyOf(prefixes), ELEMENTS_MAX, KEYS_MAX, ownsDatabase, false);
        var program = new ProgramRun(
                run, chance.split(), ordering, faults, Generator.draw(chance.split(), scope, ++programCount), database);
        long metadataIndex = view.newest().index();
        boolean followsFlawless = !run.isOpen() && flawlessCount > 0;
        runningCount++;
        program.begin(transcript -> {
            runningCount--;
            requestCount += transcript.requestCount();
            flawlessCount = transcript.failed().isEmpty() ? flawlessCount + 1 : 0;
            boolean isCalm =
                    followsFlawless && flawlessCount > 0 && view.newest().index() == metadataIndex;
            judge(transcript, isCalm, ownsDatabase);
            if (ownsDatabase && !transcript.hasUncertainWrite()) emptyDatabases.add(database);
            then.run();
        });
    }

    private void judge(Transcript transcript, boolean isCalm, boolean ownsDatabase) {
        switch (transcript.check(isCalm)) {
            case Finding.Explained _ -> {
                run.count(EXPLAINED);
                if (transcript.hasUncertainWrite()) run.count(UNCERTAIN);
                if (ownsDatabase) run.count(WHOLE_DATABASE);
            }
            case Finding.Undecided _ -> {
                run.count(UNDECIDED);
                undecidedCount++;
            }
            case Finding.Wrong(String report) -> run.violate(report);
        }
    }

    @Override
    public long operationCount() {
        return requestCount;
    }

    @Override
    public void check() {
        callers.awaitIdle();
        awaitPrograms();
        flawlessCount = 0;
        long until = run.nowNanos() + PATIENCE_NANOS;
        while (flawlessCount < CALM_PROGRAMS && run.isClean()) {
            if (run.nowNanos() > until) run.violate("requests of programs keep failing in the calm");
            runProgram(() -> {});
            awaitPrograms();
        }
        // A check that gives up often would hide faults.
        if (undecidedCount > 2 + programCount / 10)
            run.violate("the check gives up on " + undecidedCount + " of " + programCount + " programs");
    }

    private void awaitPrograms() {
        if (!run.await(() -> runningCount == 0, PATIENCE_NANOS)) run.violate("a program does not end in the calm");
    }
}
