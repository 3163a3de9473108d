package io.quorate.core.command;

/// The seed of the comparisons with Redis by generated input. The seed is fixed, so that a build fails only because of
/// a change; `-Dseed=N` draws other input.
public final class ComparisonSeed {
    /// A test with one seed for each sequence counts up from here.
    public static final long FIRST = Long.getLong("seed", 1);

    private ComparisonSeed() {}

    /// A seed for one case of a test, which differs from those of the other cases.
    public static long of(String name) {
        return FIRST + name.hashCode();
    }
}
