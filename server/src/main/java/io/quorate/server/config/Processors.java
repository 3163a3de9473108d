package io.quorate.server.config;

import com.sun.management.OperatingSystemMXBean;
import java.lang.management.ManagementFactory;

/// The processors of the machine, or of the container.
public final class Processors {
    private Processors() {}

    /// The share of the time that they have worked since the last call; negative if it is unknown.
    @NonPortable("no other bean has the load of the processors")
    public static double load() {
        return ManagementFactory.getOperatingSystemMXBean() instanceof OperatingSystemMXBean system
                ? system.getCpuLoad()
                : -1;
    }
}
