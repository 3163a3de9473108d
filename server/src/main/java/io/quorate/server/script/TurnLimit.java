package io.quorate.server.script;

import io.quorate.core.command.CutShort;
import java.lang.management.ManagementFactory;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/// Ends one run on the shard's thread after 10 ms of work. The script then runs again beside that thread
/// ([LongScripts]), which costs far more than a short script does.
///
/// A pause of the thread, as for a collection or on a busy machine, is no work: it would send short scripts down the
/// costly path just when processor time is scarce.
final class TurnLimit implements Limit {
    /// Time for which a run is not measured: a reading of the thread's clock is a system call.
    private static final long UNMEASURED_NANOS = 2_000_000;
    /// Processor time that a run may use after that.
    private static final long MEASURED_NANOS = 8_000_000;

    private final LongSupplier processorNanos;
    /// The first reading; negative before it.
    private long beganNanos = -1;

    TurnLimit() {
        this(TurnLimit::threadNanos);
    }

    /// @param processorNanos the processor time of the calling thread; negative if the system does not measure it
    TurnLimit(LongSupplier processorNanos) {
        this.processorNanos = processorNanos;
    }

    private static long threadNanos() {
        return ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
    }

    @Override
    public @Nullable RuntimeException endAfter(long nanos, long moreNanos) {
        if (nanos + moreNanos <= UNMEASURED_NANOS) return null;
        long now = processorNanos.getAsLong();
        if (beganNanos < 0) beganNanos = now;
        long usedNanos = now < 0 ? nanos - UNMEASURED_NANOS : now - beganNanos;
        return usedNanos + moreNanos > MEASURED_NANOS ? new CutShort() : null;
    }
}
