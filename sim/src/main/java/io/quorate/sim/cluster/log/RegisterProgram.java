package io.quorate.sim.cluster.log;

import io.quorate.core.commitlog.DamagedLogException;
import io.quorate.core.identity.ProcessId;
import io.quorate.sim.cluster.harness.Machine;
import io.quorate.sim.cluster.harness.SimNode;
import io.quorate.sim.cluster.harness.Surroundings;
import io.quorate.sim.machine.Life;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

/// The program of a node with registers. It remembers the state of a process that lost its power, to find out what was
/// lost.
final class RegisterProgram<P extends RegisterProcess> implements SimNode.Program<P> {
    private final SimNode.Start<P> start;
    private final Surroundings around;
    private final Consumer<P> ended;
    private final Map<Integer, Memory> memories = new TreeMap<>();

    /// @param ended takes each process that has ended
    RegisterProgram(SimNode.Start<P> start, Surroundings around, Consumer<P> ended) {
        this.start = start;
        this.around = around;
        this.ended = ended;
    }

    @Override
    public P start(ProcessId self, Life life, Machine machine) throws DamagedLogException {
        P process = start.start(self, life, machine);
        memories.forEach((partition, memory) -> process.find(partition).ifPresentOrElse(memory::compare, memory::lose));
        memories.clear();
        return process;
    }

    @Override
    public void ended(P process, boolean losesPower) {
        boolean isReceiving = process.partitions().values().stream()
                .anyMatch(replica -> replica.snapshots().isReceiving());
        // A killed process loses nothing that it has told others: those writes had reached the disk.
        if (losesPower) process.partitions().forEach((number, replica) -> memories.put(number, Memory.of(replica)));
        if (isReceiving) around.count("snapshot interrupted by a crash of the receiver");
        ended.accept(process);
    }

    @Override
    public void losesFolder() {
        memories.values().forEach(Memory::lose);
        memories.clear();
    }
}
