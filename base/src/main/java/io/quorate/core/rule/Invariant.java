package io.quorate.core.rule;

/// Checks what must always hold, in production too: a node that breaks an invariant stops before it does harm.
///
/// A check costs a comparison. Its text is a constant: the guarantee of docs/internals/protocol.md that it belongs to,
/// if there is one, and the formula.
public final class Invariant {
    /// An invariant is broken: a bug, or data damaged in memory. No request may catch it.
    public static final class Broken extends IllegalStateException {
        private static final long serialVersionUID = 1;

        private Broken(String what) {
            super("broken invariant: " + what);
        }
    }

    private Invariant() {}

    /// @param what a constant text, such as `"L2: committed <= last"`
    /// @throws Broken if it does not hold
    public static void check(String what, boolean holds) {
        if (!holds) throw new Broken(what);
    }
}
