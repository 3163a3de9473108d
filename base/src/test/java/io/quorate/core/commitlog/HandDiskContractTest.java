package io.quorate.core.commitlog;

import java.util.function.BooleanSupplier;

/// Applies the contract of disks to the simulated disk of these tests.
class HandDiskContractTest extends DiskContract {
    private HandDisk disk = new HandDisk();

    @Override
    protected Disk disk() {
        return disk;
    }

    @Override
    protected void runUntil(BooleanSupplier holds) {
        while (!holds.getAsBoolean()) disk.step();
    }

    @Override
    protected void kill() {
        disk = disk.afterKill();
    }
}
