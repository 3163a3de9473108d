package io.quorate.core.identity;

/// The version of everything that nodes send each other and decide together. Each release has one number.
///
/// A node names its level when it introduces itself, and the metadata have the level of the cluster.
/// `quorate upgrade finish` raises a cluster from [#PREVIOUS] to [#CURRENT]. Until then nothing may reach a node that
/// the last release cannot read. See docs/internals/versions.md.
public final class FeatureLevel {
    /// The level of the last release, commit 813bea84. Programs below it are refused. A cluster below it is raised
    /// before it serves a client.
    public static final int PREVIOUS = 15;

    /// The level of this program.
    public static final int CURRENT = 16;

    private FeatureLevel() {}
}
