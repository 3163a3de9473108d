package io.quorate.sim.cluster.programs;

import io.quorate.core.table.TableName;
import io.quorate.sim.cluster.harness.ClusterRun;
import io.quorate.sim.cluster.harness.ClusterWorkload;
import io.quorate.sim.cluster.node.Callers;
import io.quorate.sim.cluster.node.NodeProcess;
import io.quorate.sim.machine.SimClocks;
import io.quorate.sim.program.Generator;
import io.quorate.sim.program.Repertoire;
import io.quorate.sim.program.Scope;
import io.quorate.sim.program.Scope.Ownership;
import io.quorate.sim.program.Transcript;
import io.quorate.sim.program.Transcript.Finding;
import io.quorate.sim.run.Chance;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Runs generated programs, a few at a time, and checks each when it has ended: see [Transcript]. In the calm, programs
/// must also end without a refusal, and go on until each example of the [Repertoire] has succeeded.
final class ProgramWorkload implements ClusterWorkload {
    static final String EXPLAINED = "a program is explained";
    static final String UNCERTAIN = "a program with an uncertain write is explained";
    static final String WHOLE_DATABASE = "a program with a database of its own is explained";
    private static final String UNDECIDED = "the check of a program gives up";

    private static final String RANGE_TABLE = "sorted";

    /// Tables beside `default`.
    private static final List<String> TABLES =
            List.of("hashed partition=hash", "single partition=one", RANGE_TABLE + " partition=range");

    /// The first of the two databases that programs share.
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

    /// Programs that have the cluster to themselves.
    private static final int SERVER_PROGRAMS = 4;

    /// Most programs that follow only because examples are owed. Some examples succeed in one program of five.
    private static final int OWING_PROGRAMS_MAX = 200;

    private final ClusterRun<NodeProcess> run;
    private final Chance chance;
    private final Callers callers;
    private final Ordering ordering;
    private final LostDecisions faults;
    private final List<String> prefixes = new ArrayList<>(List.of(""));

    /// The first ones of pairs of databases without keys, in which no write can still take effect.
    private final Deque<Integer> emptyDatabases = new ArrayDeque<>();

    /// Null until a node has started.
    private @Nullable Repertoire repertoire;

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
        IntStream.range(0, DATABASE_COUNT)
                .filter(database -> database % 2 == 0 && database != SHARED_DATABASE)
                .forEach(emptyDatabases::add);
        run.countOperations(() -> requestCount);
    }

    @Override
    public void begin() {
        for (String definition : TABLES) {
            if (chance.oneIn(2)) continue;
            String table = definition.split(" ", -1)[0];
            callers.create(definition + (chance.oneIn(4) ? " max-bytes=1gib" : ""), () -> {
                prefixes.add(table + ":");
                if (definition.endsWith("range"))
                    callers.ask(callers.newClient(), "TABLE SPLIT " + table + " " + table + ":5", _ -> {});
            });
        }
        for (int i = 0; i < LANES; i++) repeat();
    }

    private void repeat() {
        run.after(chance.between(1, THINK_NANOS_MAX), () -> {
            if (!run.isOpen()) return;
            if (run.metadata().index() == 0 || run.fleet().processes().findAny().isEmpty()) repeat();
            else runProgram(anyScope(), this::repeat);
        });
    }

    private Repertoire repertoire() {
        if (repertoire == null) {
            NodeProcess process = run.fleet().processes().findFirst().orElseThrow();
            repertoire = new Repertoire(
                    process.shards().getFirst().shard().commands().runnable());
        }
        return repertoire;
    }

    private Scope anyScope() {
        return !emptyDatabases.isEmpty() && chance.oneIn(4)
                ? scope(emptyDatabases.remove(), Ownership.DATABASES)
                : scope(SHARED_DATABASE, Ownership.KEYS);
    }

    private Scope scope(int database, Ownership ownership) {
        String table = run.metadata()
                .tables()
                .find(RANGE_TABLE)
                .filter(entry -> prefixes.contains(RANGE_TABLE + ":")
                        && entry.table().placement().isRanged())
                .map(_ -> RANGE_TABLE)
                .orElse(TableName.DEFAULT);
        long nowMillis = SimClocks.EPOCH_NANOS / 1_000_000;
        return new Scope(List.copyOf(prefixes), table, ELEMENTS_MAX, KEYS_MAX, database, ownership, nowMillis);
    }

    private void runProgram(Scope scope, Runnable then) {
        boolean ownsDatabase = scope.ownership() == Ownership.DATABASES;
        var program = new ProgramRun(
                run,
                chance.split(),
                ordering,
                faults,
                Generator.draw(chance.split(), repertoire(), scope, ++programCount));
        long metadataIndex = run.metadata().index();
        boolean followsFlawless = !run.isOpen() && flawlessCount > 0;
        runningCount++;
        program.begin(transcript -> {
            runningCount--;
            requestCount += transcript.requestCount();
            flawlessCount = transcript.failed().isEmpty() ? flawlessCount + 1 : 0;
            boolean isCalm =
                    followsFlawless && flawlessCount > 0 && run.metadata().index() == metadataIndex;
            judge(transcript, isCalm, ownsDatabase);
            if (ownsDatabase && !transcript.hasUncertainWrite()) emptyDatabases.add(scope.database());
            then.run();
        });
    }

    private void judge(Transcript transcript, boolean isCalm, boolean ownsDatabase) {
        switch (transcript.check(isCalm)) {
            case Finding.Explained _ -> {
                run.count(EXPLAINED);
                repertoire().credit(transcript);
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
    public void check() {
        callers.awaitIdle();
        awaitPrograms();
        flawlessCount = 0;
        long until = run.nowNanos() + PATIENCE_NANOS;
        while (flawlessCount < CALM_PROGRAMS && run.isClean()) {
            if (run.nowNanos() > until) run.violate("requests of programs keep failing in the calm");
            runAlone(anyScope());
        }
        // A program that flushes all databases must run alone, and when no earlier write can still take effect.
        Scope ofServer = scope(0, Ownership.SERVER);
        Scope ofKeys = scope(SHARED_DATABASE, Ownership.KEYS);
        for (int i = 0; i < SERVER_PROGRAMS; i++) runAlone(ofServer);
        for (Scope scope : List.of(ofServer, ofKeys)) {
            for (int i = 0; run.isClean() && !repertoire().owed(scope).isEmpty(); i++) {
                if (i == OWING_PROGRAMS_MAX)
                    run.violate("these examples never succeed: " + repertoire().owed(scope));
                runAlone(scope);
            }
        }
        // A check that gives up often would hide faults.
        if (undecidedCount > 2 + programCount / 10)
            run.violate("the check gives up on " + undecidedCount + " of " + programCount + " programs");
    }

    private void runAlone(Scope scope) {
        runProgram(scope, () -> {});
        awaitPrograms();
    }

    private void awaitPrograms() {
        run.expect(() -> runningCount == 0, "a program does not end in the calm");
    }
}
