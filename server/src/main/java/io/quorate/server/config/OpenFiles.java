package io.quorate.server.config;

import com.sun.management.UnixOperatingSystemMXBean;
import io.quorate.server.log.NodeLog;
import java.lang.management.ManagementFactory;

/// Divides the files that a node may open between its clients and its data: a connection must never use up the file
/// that a write needs.
///
/// @param max files that this process may have open at a time
public record OpenFiles(long max) {
    /// For the program and its libraries, ports, the commit log's segments, other nodes, the admin port, and a
    /// backup.
    private static final long FIXED = 192;
    /// A node does not start with a lower limit.
    private static final long LEAST = 256;

    private static final int STRANGERS_LEAST = 4;
    private static final int STRANGERS_MOST = 128;

    private static final OpenFiles OF_THIS_PROCESS = new OpenFiles(limit());

    /// The limit that the operating system sets for this process.
    public static OpenFiles ofThisProcess() {
        return OF_THIS_PROCESS;
    }

    @NonPortable("no other bean has the limit of open files")
    private static long limit() {
        return ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean unix
                ? unix.getMaxFileDescriptorCount()
                : Long.MAX_VALUE;
    }

    /// Lowers `maxclients` to the files that are left for clients, with a warning.
    ///
    /// @throws ConfigurationException if the limit is too low for the data
    public Configuration fit(Configuration given) {
        if (max < LEAST) {
            throw new ConfigurationException("the limit of open files: " + max + " (must be at least " + LEAST
                    + "; raise it with ulimit -n, or LimitNOFILE in the unit file)");
        }
        long wanted = given.get(Keys.MAXCLIENTS);
        if (wanted <= clientsMax()) return given;
        NodeLog.warn(
                "maxclients.lowered",
                "wanted",
                wanted,
                "maxclients",
                clientsMax(),
                "open-files",
                max,
                "why",
                "the data needs files, too; raise the limit with ulimit -n, or LimitNOFILE in the unit file");
        return given.with(Keys.MAXCLIENTS, clientsMax());
    }

    /// Maximum number of client connections.
    public long clientsMax() {
        return rest() - storeMax() - overflowMax();
    }

    /// Maximum number of files that the store has open: a quarter of the files without a fixed use.
    public int storeMax() {
        return (int) Math.min(rest() / 4, Integer.MAX_VALUE);
    }

    /// Maximum number of files for replies that clients have not read.
    public int overflowMax() {
        return (int) Math.min(rest() / 8, Integer.MAX_VALUE);
    }

    /// Maximum number of strangers at each of four places that `maxclients` does not count: the admin port, its
    /// handshakes, those of clients, and the peer port. Together they leave the data its files.
    public int strangersMax() {
        return Math.clamp(overflowMax() / 4, STRANGERS_LEAST, STRANGERS_MOST);
    }

    private long rest() {
        return max - FIXED;
    }
}
