package io.quorate.cli.seeds;

import io.quorate.cli.progress.Progress;
import io.quorate.core.rule.Rule;
import io.quorate.sim.run.SeedResult;
import java.io.PrintWriter;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/// Switches off each rule of a profile in turn, and prints how soon the storm notices. A simulator that finds nothing
/// proves nothing. For a rule that no storm can test, the table names the unit test.
public final class MutationTable {
    /// Number of seeds within which a planted bug must be caught.
    static final int SEEDS_MAX = 500;

    private static final int CAUGHT_BY_CHARS_MAX = 100;

    /// Runs a seed without one rule.
    @FunctionalInterface
    interface Mutant {
        SeedResult run(Rule dropped, long seed);
    }

    /// @param caughtBy the run that found the bug; empty if none did
    /// @param unitTest the unit test that finds the bug, if no seed can
    private record Row(Rule dropped, Optional<SeedResult> caughtBy, Optional<String> unitTest) {
        boolean isCaught() {
            return caughtBy.isPresent() || unitTest.isPresent();
        }

        String seeds() {
            return caughtBy.map(by -> Long.toString(by.seed())).orElse(unitTest.isPresent() ? "-" : "> " + SEEDS_MAX);
        }

        String judge() {
            return caughtBy.flatMap(SeedResult::violation)
                    .map(MutationTable::shortened)
                    .or(() -> unitTest.map(test -> "unit test " + test))
                    .orElse("NOTHING");
        }
    }

    private final Profile profile;
    private final Mutant mutant;
    private final boolean isTerminal;
    private final PrintWriter out;

    /// @param isTerminal true if `out` is a terminal
    public MutationTable(Profile profile, boolean isTerminal, PrintWriter out) {
        this(profile, profile.plan()::runWithout, isTerminal, out);
    }

    MutationTable(Profile profile, Mutant mutant, boolean isTerminal, PrintWriter out) {
        this.profile = profile;
        this.mutant = mutant;
        this.isTerminal = isTerminal;
        this.out = out;
    }

    /// Prints the table. The seeds are always the same, so the table changes only with the code.
    ///
    /// @return true if every mutation was caught
    public boolean run() throws InterruptedException {
        var progress = new Progress(out, isTerminal, profile.plan().rules().size(), "mutations");
        List<Row> rows = Trials.run(profile.plan().rules(), this::row, progress);
        progress.close();
        out.printf(Locale.ROOT, "%-66s %6s  %s%n", "mutation", "seeds", "caught by");
        for (Row row : rows) {
            out.printf(Locale.ROOT, "%-66s %6s  %s%n", row.dropped().mutation(), row.seeds(), row.judge());
        }
        long caught = rows.stream().filter(Row::isCaught).count();
        out.println("to see one: " + profile.command() + " --without "
                + rows.getFirst().dropped().name() + " --seed SEEDS");
        out.println("caught " + caught + " of " + rows.size());
        out.flush();
        return caught == rows.size();
    }

    private Row row(Rule dropped) {
        Optional<String> unitTest =
                Optional.ofNullable(profile.plan().unitTested().get(dropped));
        if (unitTest.isPresent()) return new Row(dropped, Optional.empty(), unitTest);
        for (long seed = 1; seed <= SEEDS_MAX; seed++) {
            SeedResult result = mutant.run(dropped, seed);
            if (result.violation().isPresent()) return new Row(dropped, Optional.of(result), Optional.empty());
        }
        return new Row(dropped, Optional.empty(), Optional.empty());
    }

    private static String shortened(String violation) {
        String line = violation.lines().findFirst().orElse("");
        return line.length() <= CAUGHT_BY_CHARS_MAX ? line : line.substring(0, CAUGHT_BY_CHARS_MAX - 3) + "...";
    }
}
