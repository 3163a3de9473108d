package io.quorate.core;

/// The size and the seed of a test that runs briefly in CI, and at length in `./quorate test --soak`.
public final class Soak {
    private Soak() {}

    /// True in `./quorate test --soak`, and with `-Dquorate.soak=true`.
    public static boolean isOn() {
        return Boolean.getBoolean("quorate.soak");
    }

    /// The number of rounds or seeds to run.
    public static int count(int inCi, int inSoak) {
        return isOn() ? inSoak : inCi;
    }

    /// A fixed seed in CI, and a fresh one in a soak. A failure names its seed, and `-Dseed=N` repeats it.
    public static long seed() {
        return Long.getLong("seed", isOn() ? System.nanoTime() : 1);
    }
}
