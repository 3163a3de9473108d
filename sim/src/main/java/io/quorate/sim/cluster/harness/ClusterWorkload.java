package io.quorate.sim.cluster.harness;

/// Clients or faults, with their checks. A [NodeCluster] runs any number of workloads at once, so each keeps to keys,
/// tables or databases of its own. Events of the nodes come from the [ClusterRun], such as [ClusterRun#onCommit].
public interface ClusterWorkload {
    /// Longest time that a check waits for the cluster. By then the controller's time-outs have doubled five times.
    long PATIENCE_NANOS = 90_000_000_000L;

    /// Starts the work, which goes on while the run [is open][ClusterRun#isOpen].
    void begin();

    /// Checks the outcome, once all faults are over and the cluster serves. May let time pass.
    default void check() {}

    /// Sends requests at once, because a fault is about to strike.
    default void rush() {}
}
