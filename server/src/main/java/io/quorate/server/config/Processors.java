package io.quorate.server.config;

import com.sun.management.OperatingSystemMXBean;
import java.lang.management.ManagementFactory;

/// The processors of the machine, or of the container.
public final class Processors {
    /// The system measures from one call to the next, whichever thread makes it, and counts in steps of 10 ms.
    private static final long INTERVAL_NANOS_MIN = 400_000_000;

    private static long measuredNanos = System.nanoTime() - INTERVAL_NANOS_MIN;
    private static double load;

    private Processors() {}

    /// The share of the time that they have worked lately; negative if it is unknown.
    @NonPortable("no other bean has the load of the processors")
    public static synchronized double load() {
        if (System.nanoTime() - measuredNanos < INTERVAL_NANOS_MIN) return load;
        measuredNanos = System.nanoTime();
        load = ManagementFactory.getOperatingSystemMXBean() instanceof OperatingSystemMXBean system
                ? system.getCpuLoad()
                : -1;
        return load;
    }
}
