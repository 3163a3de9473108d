package io.quorate.sim.cluster.harness;

import io.quorate.core.commitlog.DamagedLogException;
import io.quorate.core.commitlog.Recovered;
import io.quorate.core.commitlog.Recovery;
import io.quorate.core.identity.ShardId;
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
import java.util.ArrayList;
import java.util.List;

/// A node's machine, which outlives its processes: disks and clocks.
///
/// @param drives the files of each shard
/// @param states the disk of registers, where a run has no rows
public record Machine(List<Drive> drives, SimStateDisk states, SimFiles files, SimClocks clocks) {
    /// The files of one shard.
    ///
    /// @param disk the disk of the commit log
    /// @param store the store of rows, which also notes how much of the commit log is not needed
    public record Drive(SimDisk disk, SimStore store) {}

    /// A machine with empty disks.
    ///
    /// @param rules rules in force for the store
    public static Machine empty(
            VirtualTime time, Chance chance, Trace trace, Rules rules, SimClocks clocks, int shardCount) {
        var noLife = new Life(time);
        List<Drive> drives = new ArrayList<>();
        while (drives.size() < shardCount) {
            drives.add(new Drive(
                    new SimDisk(noLife, chance.split(), trace), new SimStore(noLife, chance.split(), trace, rules)));
        }
        return new Machine(
                List.copyOf(drives), new SimStateDisk(noLife, chance.split(), trace), new SimFiles(), clocks);
    }

    /// The first shard's.
    public SimDisk disk() {
        return drives.getFirst().disk();
    }

    /// The first shard's.
    public SimStore store() {
        return drives.getFirst().store();
    }

    public List<SimDisk> disks() {
        return drives.stream().map(Drive::disk).toList();
    }

    public List<SimStore> stores() {
        return drives.stream().map(Drive::store).toList();
    }

    /// The files of the shards in turn.
    public Drive drive(long turn) {
        return drives.get(Math.floorMod(turn, drives.size()));
    }

    /// The newest record up to which nothing of a shard's commit log is needed.
    public long notedLsn(int shard) {
        return Math.max(states.flushedLsn(), Recycling.notedLsn(drive(shard).store()));
    }

    /// Reads a shard's commit log, as each process does when it starts.
    ///
    /// @param rules rules in force for recovery
    /// @throws DamagedLogException if a synced record is missing
    public Recovered recover(int shard, Rules rules) throws DamagedLogException {
        return Recovery.run(drive(shard).disk(), notedLsn(shard), rules);
    }

    /// As [#recover(int, Rules)], of the first shard.
    public Recovered recover(Rules rules) throws DamagedLogException {
        return recover(ShardId.FIRST, rules);
    }

    /// Copies the commit logs and the stores.
    ///
    /// @return puts the copies back, once, while no process runs
    public Runnable copy() {
        List<Runnable> parts = new ArrayList<>();
        for (Drive drive : drives)
            parts.addAll(List.of(drive.disk().copy(), drive.store().copy()));
        return () -> parts.forEach(Runnable::run);
    }

    /// A process starts on this machine.
    void attach(Life life) {
        for (Drive drive : drives) {
            drive.disk().attach(life);
            drive.store().attach(life);
        }
        states.attach(life);
    }

    /// Ends all faults of the disks.
    public void heal() {
        for (Drive drive : drives) {
            drive.disk().heal();
            drive.store().heal();
        }
    }

    /// The process has ended; the machine runs on.
    void processEnds() {
        for (Drive drive : drives) {
            drive.disk().processEnds();
            drive.store().crash();
        }
        states.processEnds();
    }
}
