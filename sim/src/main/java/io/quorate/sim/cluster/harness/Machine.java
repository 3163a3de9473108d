package io.quorate.sim.cluster.harness;

import io.quorate.core.commitlog.DamagedLogException;
import io.quorate.core.commitlog.Recovered;
import io.quorate.core.commitlog.Recovery;
import io.quorate.core.node.host.Recycling;
import io.quorate.core.rule.Rules;
import io.quorate.sim.machine.Life;
import io.quorate.sim.machine.SimClocks;
import io.quorate.sim.machine.SimDisk;
import io.quorate.sim.machine.SimFiles;
import io.quorate.sim.machine.SimStateDisk;
import io.quorate.sim.machine.SimStore;
import io.quorate.sim.run.Chance;
import io.quorate.sim.run.Trace;
import io.quorate.sim.run.VirtualTime;

/// A node's machine, which outlives its processes: disks and clocks.
///
/// @param disk the disk of the commit log
/// @param store the store of rows, which also notes how much of the commit log is not needed
/// @param states the disk of registers, where a run has no rows
public record Machine(SimDisk disk, SimStore store, SimStateDisk states, SimFiles files, SimClocks clocks) {
    /// A machine with empty disks.
    ///
    /// @param rules rules in force for the store
    public static Machine empty(VirtualTime time, Chance chance, Trace trace, Rules rules, SimClocks clocks) {
        var noLife = new Life(time);
        return new Machine(
                new SimDisk(noLife, chance.split(), trace),
                new SimStore(noLife, chance.split(), trace, rules),
                new SimStateDisk(noLife, chance.split(), trace),
                new SimFiles(),
                clocks);
    }

    /// The newest record up to which nothing of the commit log is needed.
    public long notedLsn() {
        return Math.max(states.flushedLsn(), Recycling.notedLsn(store));
    }

    /// Reads the commit log, as each process does when it starts.
    ///
    /// @param rules rules in force for recovery
    /// @throws DamagedLogException if a synced record is missing
    public Recovered recover(Rules rules) throws DamagedLogException {
        return Recovery.run(disk, notedLsn(), rules);
    }

    /// A process starts on this machine.
    void attach(Life life) {
        disk.attach(life);
        store.attach(life);
        states.attach(life);
    }

    /// Ends all faults of the disks.
    public void heal() {
        disk.heal();
        store.heal();
    }

    /// The process has ended; the machine runs on.
    void processEnds() {
        disk.processEnds();
        store.crash();
        states.processEnds();
    }
}
