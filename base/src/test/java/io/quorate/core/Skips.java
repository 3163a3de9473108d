package io.quorate.core;

import org.junit.jupiter.api.Assumptions;

/// Skips tests that a developer's machine cannot run.
public final class Skips {
    private Skips() {}

    /// Skips the test if the machine lacks something. On the build server the test fails instead, because
    /// nobody would notice the skip.
    ///
    /// @param need what the test needs, such as "root, to mount a file system"
    public static void unless(boolean isMet, String need) {
        if (isMet) return;
        if (System.getenv("CI") != null) throw new AssertionError("this test needs " + need);
        Assumptions.abort("this test needs " + need);
    }
}
