package io.quorate.cli.migration;

import io.quorate.server.client.RespClient;
import java.io.IOException;
import java.util.BitSet;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// A server that an import follows.
///
/// @param slots stands for its slots in a Redis Cluster; empty for a single server
record Master(Server server, String slots) {
    /// A master pings its replicas every ten seconds.
    private static final long SILENCE_NANOS = 15_000_000_000L;

    /// Stands behind the name of a server.
    static final String IS_ORPHAN = " is a replica that has lost its master: import from the master, or if that is"
            + " gone for good, run REPLICAOF NO ONE at the replica";

    /// The server at an address, or all masters of its cluster.
    static List<Master> at(Server any) throws IOException {
        try (RespClient client = any.connect(0)) {
            String about = client.text("INFO");
            if (about.contains("quorate_"))
                throw new MigrationException(
                        any + " is a Quorate, which has no replicas of this kind: leave --follow out");
            if (about.contains("redis_mode:sentinel"))
                throw new MigrationException(any + " is a Sentinel: name its master");
            if (!about.contains("cluster_enabled:1")) return List.of(new Master(any, ""));
            if (!(client.call("CLUSTER", "SLOTS") instanceof List<?> ranges) || ranges.isEmpty())
                throw new IOException(any + " knows no slots");
            Map<Server, BitSet> slots = new LinkedHashMap<>();
            for (Object each : ranges) {
                List<?> range = (List<?>) each;
                List<?> node = (List<?>) range.get(2);
                String host = node.getFirst() instanceof String name && !name.isEmpty() && !name.equals("?")
                        ? name
                        : any.host();
                slots.computeIfAbsent(any.at(host, ((Long) node.get(1)).intValue()), _ -> new BitSet())
                        .set(((Long) range.get(0)).intValue(), ((Long) range.get(1)).intValue() + 1);
            }
            return slots.entrySet().stream()
                    .map(each -> new Master(
                            each.getKey(),
                            HexFormat.of().formatHex(each.getValue().toByteArray())))
                    .toList();
        }
    }

    boolean isOfCluster() {
        return !slots.isEmpty();
    }

    /// The offset of a server's replication stream.
    ///
    /// @param role its reply to `ROLE`
    static long offsetOf(@Nullable Object role) throws IOException {
        if (role instanceof List<?> parts && !"master".equals(parts.getFirst()) && !parts.contains("connected"))
            throw new IOException("the source" + IS_ORPHAN);
        if (role instanceof List<?> parts
                && ("master".equals(parts.getFirst()) ? parts.get(1) : parts.getLast()) instanceof Long offset)
            return offset;
        throw new MigrationException("the source has refused ROLE: " + role);
    }

    /// Waits while a replica comes closer to the writes that clients have made so far.
    static boolean catchesUp(Server server) throws IOException {
        try (RespClient client = server.connect(0)) {
            if (client.ask("ROLE") instanceof RespClient.Refused) return true;
        }
        var replica = new Master(server, "");
        long goal = replica.finalOffset();
        long offset = replica.offset();
        for (long since = System.nanoTime(); offset < goal && System.nanoTime() - since < SILENCE_NANOS; ) {
            Target.pause();
            long before = offset;
            offset = replica.offset();
            if (offset > before) since = System.nanoTime();
        }
        return offset >= goal;
    }

    /// The present offset of the replication stream.
    long offset() throws IOException {
        try (RespClient client = server.connect(0)) {
            return offsetOf(client.ask("ROLE"));
        }
    }

    /// An offset behind all writes that clients have made so far. A replica may lag, and notices a silent master only
    /// after a minute. So its master is asked; if that fails, the master's next ping has to prove the link.
    long finalOffset() throws IOException {
        long own = offset();
        String about;
        try (RespClient client = server.connect(0)) {
            about = client.text("INFO", "replication");
        }
        String port = Migration.find(about, "master_port");
        if (port.isEmpty()) return own;
        try (RespClient above = server.at(Migration.find(about, "master_host"), Integer.parseInt(port))
                .probe()) {
            String its = above.text("INFO", "replication");
            if (!Migration.find(its, "master_replid").equals(Migration.find(about, "master_replid"))) return own + 1;
            return offsetOf(above.ask("ROLE")) + (Migration.find(its, "role").equals("master") ? 0 : 1);
        } catch (IOException _) {
            return own + 1;
        }
    }
}
