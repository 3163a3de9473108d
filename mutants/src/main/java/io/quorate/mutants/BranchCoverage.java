package io.quorate.mutants;

import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// The branches that some tests have taken.
///
/// @param branches one [Mistake.LostBranch] for each branch
/// @param taken indices into `branches`
record BranchCoverage(List<Mutant> branches, BitSet taken) {
    /// The share of all branches, and of those in guards, for each room and in total.
    String table() {
        var table = new StringBuilder(String.format(Locale.ROOT, "%-12s%24s%24s%n", "room", "branches", "in guards"));
        branches.stream()
                .map(Mutant::topRoom)
                .distinct()
                .sorted()
                .forEach(room ->
                        table.append(row(room, branch -> branch.topRoom().equals(room))));
        return table.append(row("all", _ -> true)).toString();
    }

    private String row(String name, Predicate<Mutant> which) {
        return String.format(Locale.ROOT, "%-12s%24s%24s%n", name, share(which), share(which.and(Mutant::isGuard)));
    }

    private String share(Predicate<Mutant> which) {
        long count = branches.stream().filter(which).count();
        long takenCount = taken.stream().mapToObj(branches::get).filter(which).count();
        return String.format(
                Locale.ROOT, "%d of %d, %.1f %%", takenCount, count, 100.0 * takenCount / Math.max(1, count));
    }

    /// The branches of guards that no test has taken.
    List<Mutant> missedGuards() {
        return untaken().filter(Mutant::isGuard).toList();
    }

    private Stream<Mutant> untaken() {
        return IntStream.range(0, branches.size())
                .filter(index -> !taken.get(index))
                .mapToObj(branches::get);
    }

    /// The branches that no test has taken, those of guards first.
    List<String> missed() {
        return untaken()
                .sorted(Comparator.comparing(branch -> !branch.isGuard()))
                .map(branch -> (branch.isGuard() ? "guard: " : "other: ") + branch)
                .toList();
    }
}
