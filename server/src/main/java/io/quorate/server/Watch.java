package io.quorate.server;

import io.quorate.server.config.Configuration;
import io.quorate.server.config.Keys;
import io.quorate.server.config.MemoryPlan;
import io.quorate.server.log.NodeLog;
import io.quorate.server.memory.HeapShrinker;
import io.quorate.server.stats.Vitals;
import io.quorate.storage.DiskReserve;
import io.quorate.storage.StoreEstimates;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/// Checks the disk and the memory once a second, on its own thread, and raises an alarm before the disk is full.
/// Shrinks the heap when the row cache needs the memory.
@SuppressWarnings("FutureReturnValueIgnored") // tasks report their own failures
final class Watch implements AutoCloseable {
    /// The alarm ends at this multiple of its threshold, so that it does not change with every write.
    private static final double ROOM_TO_END_ALARM = 1.1;

    /// A fast writer needs a few times as long for half of a small reserve.
    private static final long RESERVE_LOOK_MILLIS = 100;

    /// Each look at an exceeded quota writes as much as the quota allows, up to the reserve.
    private static final long QUOTA_LOOK_SECONDS = 3;

    private final Path folder;
    private final DiskReserve reserve;
    private final Supplier<Configuration> configuration;
    private final Supplier<Optional<StoreEstimates>> store;
    private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().name("watch").daemon().factory());

    private volatile Vitals vitals = new Vitals(0, 0, Long.MAX_VALUE, Optional.empty());
    private volatile List<String> alarms = List.of();
    private volatile boolean hasMetQuota;

    /// @param folder a folder on the disk to watch
    Watch(Path folder, Supplier<Configuration> configuration, Supplier<Optional<StoreEstimates>> store) {
        this.folder = folder;
        this.configuration = configuration;
        this.store = store;
        reserve = new DiskReserve(folder, configuration.get().get(Keys.DISK_RESERVE_BYTES));
    }

    void start() {
        reserve.look();
        thread.scheduleWithFixedDelay(
                NodeLog.loggingBugs(reserve::look), 0, RESERVE_LOOK_MILLIS, TimeUnit.MILLISECONDS);
        thread.scheduleWithFixedDelay(NodeLog.loggingBugs(this::look), 0, 1, TimeUnit.SECONDS);
        var shrinker = HeapShrinker.of(MemoryPlan.ofThisProcess().spare(configuration.get()));
        also(shrinker::look);
    }

    /// Runs one more check once a second.
    void also(Runnable check) {
        thread.scheduleWithFixedDelay(NodeLog.loggingBugs(check), 1, 1, TimeUnit.SECONDS);
    }

    /// Has a disk quota count as a full disk, and waits for room.
    ///
    /// @param isOverQuota true once a quota has stopped a store
    /// @param reopen opens the stores again
    void lookAtQuota(BooleanSupplier isOverQuota, Runnable reopen) {
        Runnable look = () -> {
            if (!isOverQuota.getAsBoolean()) return;
            hasMetQuota = true;
            if (reserve.lookAtQuota()) reopen.run();
        };
        thread.scheduleWithFixedDelay(NodeLog.loggingBugs(look), 1, QUOTA_LOOK_SECONDS, TimeUnit.SECONDS);
    }

    DiskReserve reserve() {
        return reserve;
    }

    /// The figures, at most a second old. Any thread may call.
    Vitals vitals() {
        return vitals;
    }

    /// Alarms for the operator. Any thread may call.
    List<String> alarms() {
        return hasMetQuota
                ? List.of("the disk quota for " + folder + " is used up: raise it, or free some of it")
                : alarms;
    }

    private void look() {
        try {
            vitals = Vitals.read(folder, store.get());
        } catch (IOException | UncheckedIOException failure) { // must continue: the next check may succeed
            NodeLog.warn("watch.failed", "why", failure);
            return;
        }
        long threshold = configuration.get().get(Keys.DISK_ALARM_FREE_BYTES);
        boolean wasLow = !alarms.isEmpty();
        boolean isFull = reserve.state().isFull();
        boolean isLow = isFull || vitals.diskFreeBytes() < (wasLow ? threshold * ROOM_TO_END_ALARM : threshold);
        if (isLow && !wasLow) {
            NodeLog.warn(
                    "disk.low", "free-bytes", vitals.diskFreeBytes(), "threshold-bytes", threshold, "folder", folder);
        } else if (wasLow && !isLow) {
            NodeLog.info("disk.recovered", "free-bytes", vitals.diskFreeBytes());
        }
        alarms = isLow
                ? List.of("only " + vitals.diskFreeBytes() + " bytes are free on the disk of " + folder
                        + ": free some space"
                        + (isFull ? ", since the rest is kept for deletions" : " before writes are refused"))
                : List.of();
    }

    @Override
    public void close() {
        thread.close(); // waits for a running check
    }
}
