package io.quorate.sim.cluster.harness;

import io.quorate.core.control.metadata.Metadata;
import io.quorate.core.identity.NodeId;
import io.quorate.core.identity.ProcessId;
import io.quorate.sim.machine.Life;

/// A process of a simulated node.
public interface SimProcess {
    /// The process's environment.
    SimNodeEnv env();

    default ProcessId self() {
        return env().self();
    }

    default Life life() {
        return env().life();
    }

    /// The metadata of the real control plane, as far as this process knows them.
    default Metadata metadata() {
        return Metadata.EMPTY;
    }

    /// The machine of another node has said that a process is gone.
    default void ended(ProcessId process) {}

    /// A frame has arrived.
    void receive(NodeId from, byte[] frame);
}
