package io.quorate.sim.cluster.harness;

import io.quorate.core.commitlog.DamagedLogException;
import io.quorate.core.identity.NodeId;
import io.quorate.core.identity.ProcessId;
import io.quorate.core.rule.Rules;
import io.quorate.sim.machine.Life;
import io.quorate.sim.machine.SimClocks;
import io.quorate.sim.machine.SimDisk;
import io.quorate.sim.run.Chance;
import io.quorate.sim.run.VirtualTime;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// A node: its machine, and its process while one runs.
///
/// @param <P> the node's processes
public final class SimNode<P extends SimProcess> {

    /// The program that a node runs.
    public interface Program<P extends SimProcess> {
        /// @throws DamagedLogException never while the simulated disk keeps what it has synced
        P start(ProcessId self, Life life, Machine machine) throws DamagedLogException;

        /// A process of the node has ended.
        ///
        /// @param losesPower true if the machine lost its power, and with it what was not synced
        void ended(P process, boolean losesPower);

        /// Everything that the node's processes left on the disks is lost.
        default void losesFolder() {}
    }

    private final VirtualTime time;
    private final Supplier<Machine> machines;
    private final Program<P> program;

    private NodeId id;
    private Machine machine;
    private long startCount;
    private @Nullable P process;
    private Consumer<ProcessId> killed = _ -> {};

    /// @param machines creates a machine with empty disks, at first and after each loss of the folder
    public SimNode(NodeId id, VirtualTime time, Supplier<Machine> machines, Program<P> program) {
        this.id = id;
        this.time = time;
        this.machines = machines;
        this.program = program;
        machine = machines.get();
    }

    public NodeId id() {
        return id;
    }

    public Machine machine() {
        return machine;
    }

    public SimDisk disk() {
        return machine.disk();
    }

    public SimClocks clocks() {
        return machine.clocks();
    }

    /// The life of the running process; empty if the node is down.
    public Optional<Life> life() {
        return Optional.ofNullable(process).map(SimProcess::life);
    }

    public boolean isUp() {
        return process != null;
    }

    /// The running process; empty if the node is down.
    public Optional<P> process() {
        return Optional.ofNullable(process);
    }

    /// Delivers a frame to the running process.
    void receive(NodeId from, byte[] frame) {
        P running = process;
        if (running != null) running.life().after(0, () -> running.receive(from, frame));
    }

    /// The running process.
    ///
    /// @throws IllegalStateException if the node is down
    public P running() {
        if (process == null) throw new IllegalStateException(id + " is down");
        return process;
    }

    /// The identity of the running process, or of the last one; before the first start, that of the first one.
    public ProcessId incarnation() {
        return new ProcessId(id, Math.max(1, startCount));
    }

    public void start() throws DamagedLogException {
        var life = new Life(time);
        machine.attach(life);
        startCount++;
        process = program.start(incarnation(), life, machine);
    }

    /// Sets the receiver of each process that ends while its machine stays up.
    void onKilled(Consumer<ProcessId> then) {
        killed = then;
    }

    /// Ends the process at once.
    public void kill() {
        boolean wasUp = isUp();
        end(false);
        if (wasUp) killed.accept(incarnation());
    }

    /// Takes the power, and with it all writes that are not synced.
    void losePower() {
        end(true);
        machine.disks().forEach(SimDisk::losePower);
    }

    /// Ends the process, and flips a bit of its commit log.
    ///
    /// @param rules rules in force for recovery
    /// @throws DamagedLogException if the log was refused before
    BitRot rot(Rules rules, Chance chance) throws DamagedLogException {
        end(true); // its folder may be lost
        return BitRot.strike(machine, rules, chance);
    }

    /// Ends the process, and deletes everything on the disks.
    public void loseFolder() {
        end(true);
        program.losesFolder();
        machine = machines.get();
    }

    /// Gives the node a new identity, from its next start on.
    public void become(NodeId other) {
        id = other;
        startCount = 0;
    }

    private void end(boolean losesPower) {
        P ended = process;
        if (ended == null) return;
        ended.life().end();
        machine.processEnds();
        process = null;
        program.ended(ended, losesPower);
    }
}
