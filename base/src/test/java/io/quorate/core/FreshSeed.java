package io.quorate.core;

/// The seed of a slow test that tries other input in each run. A failure names its seed, and `-Dseed=N` repeats it.
public final class FreshSeed {
    private FreshSeed() {}

    public static long draw() {
        return Long.getLong("seed", System.nanoTime());
    }
}
