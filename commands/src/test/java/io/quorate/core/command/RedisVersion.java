package io.quorate.core.command;

/// The Redis that Quorate is compared with. The version decides which commands are drawn, and how exactly replies are
/// compared.
public enum RedisVersion {
    /// The version that Quorate follows.
    V7_4,
    /// Debian's version. Commands and parts of replies that have changed since are left out. Any version other than 7.4
    /// is compared in the same way.
    V7_0;

    /// True if only the differences in `docs/reference/differences.md` are left out.
    public boolean isFollowed() {
        return this == V7_4;
    }
}
