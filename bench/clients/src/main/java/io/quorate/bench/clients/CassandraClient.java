package io.quorate.bench.clients;

import com.datastax.oss.driver.api.core.ConsistencyLevel;
import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.config.DefaultDriverOption;
import com.datastax.oss.driver.api.core.config.DriverConfigLoader;
import com.datastax.oss.driver.api.core.cql.PreparedStatement;
import com.datastax.oss.driver.api.core.cql.Row;
import com.datastax.oss.driver.api.core.data.ByteUtils;
import com.datastax.oss.driver.api.core.metadata.NodeState;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ThreadLocalRandom;

/// The Apache driver with prepared statements: one connection per node, and a replica of the key as coordinator.
final class CassandraClient implements Client {
    private static final long POLL_MILLIS = 100;
    private static final int POLLS_MAX = 600;
    /// Far longer than the nodes' own timeouts, so that their errors are reported instead of the driver's. On a busy
    /// machine a new table takes them more than ten seconds.
    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    /// Number of different members of a set.
    private static final int MEMBERS = 100;

    private final CqlSession session;
    private final PreparedStatement write;
    private final PreparedStatement read;
    private final Column column;

    /// The column that is written, with its table.
    enum Column {
        /// A value that each write replaces.
        VALUE("blobs", "blob", "INSERT INTO {table} (k, v) VALUES (?, ?)"),
        /// A counter that each write increments by 1.
        COUNTER("counters", "counter", "UPDATE {table} SET v = v + 1 WHERE k = ?"),
        /// A set to which each write adds a member.
        SET("sets", "set<text>", "UPDATE {table} SET v = v + ? WHERE k = ?");

        private final String table;
        private final String type;
        private final String write;

        /// @param write CQL, with `{table}` in it
        Column(String table, String type, String write) {
            this.table = "bench." + table;
            this.type = type;
            this.write = write;
        }
    }

    /// Connects, waits for all nodes, and creates the table if it is missing.
    ///
    /// @param nodes addresses as `host:port`
    /// @param level consistency level of reads and writes
    CassandraClient(List<String> nodes, Column column, ConsistencyLevel level) throws InterruptedException {
        session = CqlSession.builder()
                .addContactPoints(nodes.stream().map(CassandraClient::address).toList())
                .withLocalDatacenter("datacenter1")
                .withConfigLoader(DriverConfigLoader.programmaticBuilder()
                        .withDuration(DefaultDriverOption.CONNECTION_INIT_QUERY_TIMEOUT, TIMEOUT)
                        .withDuration(DefaultDriverOption.CONTROL_CONNECTION_TIMEOUT, TIMEOUT)
                        .withDuration(DefaultDriverOption.METADATA_SCHEMA_REQUEST_TIMEOUT, TIMEOUT)
                        .withDuration(DefaultDriverOption.REQUEST_TIMEOUT, TIMEOUT)
                        .withString(DefaultDriverOption.REQUEST_CONSISTENCY, level.name())
                        .build())
                .build();
        for (int i = 0; upNodes() < nodes.size(); i++) {
            if (i == POLLS_MAX) throw new IllegalStateException("not all nodes are up: " + session.getMetadata());
            Thread.sleep(POLL_MILLIS);
        }
        session.execute("CREATE KEYSPACE IF NOT EXISTS bench WITH replication = "
                + "{'class': 'SimpleStrategy', 'replication_factor': " + nodes.size() + "}");
        session.execute("CREATE TABLE IF NOT EXISTS " + column.table + " (k text PRIMARY KEY, v " + column.type + ")");
        write = session.prepare(column.write.replace("{table}", column.table));
        read = session.prepare("SELECT v FROM " + column.table + " WHERE k = ?");
        this.column = column;
    }

    private static InetSocketAddress address(String node) {
        int colon = node.indexOf(':');
        return new InetSocketAddress(node.substring(0, colon), Integer.parseInt(node.substring(colon + 1)));
    }

    private long upNodes() {
        return session.getMetadata().getNodes().values().stream()
                .filter(node -> node.getState() == NodeState.UP)
                .count();
    }

    @Override
    public CompletionStage<?> write(String key, byte[] value) {
        Object[] arguments =
                switch (column) {
                    case VALUE -> new Object[] {key, ByteBuffer.wrap(value)};
                    case COUNTER -> new Object[] {key};
                    case SET -> new Object[] {Set.of(randomMember()), key};
                };
        return session.executeAsync(write.bind(arguments));
    }

    private static String randomMember() {
        return "member:" + ThreadLocalRandom.current().nextInt(MEMBERS);
    }

    @Override
    public CompletionStage<byte[]> read(String key) {
        return session.executeAsync(read.bind(key)).thenApply(rows -> {
            Row row = rows.one();
            return row == null ? null : ByteUtils.getArray(row.getByteBuffer("v"));
        });
    }

    @Override
    public void close() {
        session.close();
    }
}
