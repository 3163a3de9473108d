package io.quorate.server;

import io.quorate.core.table.UseReport;
import io.quorate.server.config.Processors;
import java.lang.management.ManagementFactory;
import java.util.function.Supplier;

/// Measures the processor time of the calling thread from one call to the next, and the idle cores of the machine.
final class ThreadWork implements Supplier<UseReport.Work> {
    private long wallNanos = System.nanoTime();
    private long threadNanos;

    @Override
    public UseReport.Work get() {
        long wall = System.nanoTime();
        long thread = ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
        long percent = 100 * Math.max(0, thread - threadNanos) / Math.max(1, wall - wallNanos);
        wallNanos = wall;
        threadNanos = thread;
        double idleCores =
                (1 - Math.max(0, Processors.load())) * Runtime.getRuntime().availableProcessors();
        return new UseReport.Work(percent, Math.round(100 * idleCores));
    }
}
