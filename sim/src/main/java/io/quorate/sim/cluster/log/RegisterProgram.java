package io.quorate.sim.cluster.log;

import io.quorate.core.commitlog.DamagedLogException;
import io.quorate.core.identity.ProcessId;
import io.quorate.sim.cluster.harness.ClusterRun;
import io.quorate.sim.cluster.harness.Machine;
import io.quorate.sim.cluster.harness.SimNode;
import io.quorate.sim.machine.Life;
import java.util.Map;
import java.util.TreeMap;

/// The program of a node with registers. It remembers the state of a process that lost its power, to find out what was
/// lost.
final class RegisterProgram implements SimNode.Program<ReplicaProcess> {
    private final ReplicaProcess.Settings settings;
    private final ClusterRun<?> around;
    private final Map<Integer, Memory> memories = new TreeMap<>();

    RegisterProgram(ReplicaProcess.Settings settings, ClusterRun<?> around) {
        this.settings = settings;
        this.around = around;
    }

    @Override
    public ReplicaProcess start(ProcessId self, Life life, Machine machine) throws DamagedLogException {
        var process = new ReplicaProcess(self, life, machine, settings, around);
        memories.forEach((partition, memory) -> memory.compare(process.partition(partition)));
        memories.clear();
        return process;
    }

    @Override
    public void ended(ReplicaProcess process, boolean losesPower) {
        boolean isReceiving = process.partitions().values().stream()
                .anyMatch(replica -> replica.snapshots().isReceiving());
        // A killed process loses nothing that it has told others: those writes had reached the disk.
        if (losesPower) process.partitions().forEach((number, replica) -> memories.put(number, Memory.of(replica)));
        if (isReceiving) around.count("snapshot interrupted by a crash of the receiver");
    }

    @Override
    public void losesFolder() {
        memories.values().forEach(Memory::lose);
        memories.clear();
    }
}
