package io.quorate.server.stats;

import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
/// The pauses of the garbage collector since the start of the process.

public record Pauses(long count, long millis) {
    public static Pauses read() {
        long count = 0;
        long millis = 0;
        for (GarbageCollectorMXBean each : ManagementFactory.getGarbageCollectorMXBeans()) {
            if (each.getName().endsWith("Cycles")) continue; // ZGC and Shenandoah run these beside the program
            count += Math.max(0, each.getCollectionCount());
            millis += Math.max(0, each.getCollectionTime());
        }
        return new Pauses(count, millis);
    }
}
