package io.quorate.jobs.bench;

import io.lettuce.core.RedisClient;
import io.lettuce.core.RedisURI;
import io.lettuce.core.ScanArgs;
import io.lettuce.core.ScanIterator;
import io.lettuce.core.api.StatefulRedisConnection;
import io.quorate.client.BulkWriter;
import io.quorate.client.Outcome;
import io.quorate.client.QuorateClient;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.apache.spark.TaskContext;
import org.apache.spark.api.java.function.ForeachPartitionFunction;
import org.apache.spark.api.java.function.MapPartitionsFunction;
import org.apache.spark.sql.Dataset;
import org.apache.spark.sql.Encoders;
import org.apache.spark.sql.Row;
import org.apache.spark.sql.RowFactory;
import org.apache.spark.sql.SparkSession;
import org.apache.spark.util.TaskCompletionListener;

/// The baseline: Spark reads hashes from Redis by `SCAN` and pipelined `HGETALL`, with the library that the connector
/// uses. `SCAN` has one cursor, so one task lists the keys.
final class RedisRows {
    /// Keys of one `SCAN`, and requests of one pipeline. The next pipeline is sent before the last one is read.
    private static final int PAGE = 1000;

    private RedisRows() {}

    static void write(Dataset<Row> orders, int port, String table) {
        orders.foreachPartition((ForeachPartitionFunction<Row>) rows -> {
            try (QuorateClient client = QuorateClient.connect("127.0.0.1:" + port);
                    BulkWriter writer = client.bulkWriter()) {
                rows.forEachRemaining(row -> writer.add(Orders.write(table, row), Outcome::orThrow));
            }
        });
    }

    /// @param onAllCores whether the keys are shuffled to a task for each core, or fetched by the task that lists them
    static Dataset<Row> read(SparkSession spark, int port, String table, boolean onAllCores) {
        MapPartitionsFunction<Long, String> list = one -> ScanIterator.scan(
                connect(port).sync(), ScanArgs.Builder.matches(table + ":*").limit(PAGE));
        Dataset<String> keys = spark.range(0, 1, 1, 1).mapPartitions(list, Encoders.STRING());
        if (onAllCores) keys = keys.repartition(spark.sparkContext().defaultParallelism());
        MapPartitionsFunction<String, Row> fetch = some -> new Pipeline(connect(port), some);
        return keys.mapPartitions(fetch, Encoders.row(Orders.SCHEMA));
    }

    /// A connection that is closed with its task.
    private static StatefulRedisConnection<String, String> connect(int port) {
        RedisClient client = RedisClient.create(RedisURI.create("127.0.0.1", port));
        TaskCompletionListener close = task -> client.shutdown(Duration.ZERO, Duration.ofSeconds(2));
        TaskContext.get().addTaskCompletionListener(close);
        return client.connect();
    }

    private static final class Pipeline implements Iterator<Row> {
        private final StatefulRedisConnection<String, String> connection;
        private final Iterator<String> keys;
        private final Deque<CompletableFuture<Map<String, String>>> replies = new ArrayDeque<>();

        Pipeline(StatefulRedisConnection<String, String> connection, Iterator<String> keys) {
            this.connection = connection;
            this.keys = keys;
            connection.setAutoFlushCommands(false);
        }

        @Override
        public boolean hasNext() {
            while (replies.size() <= PAGE && keys.hasNext()) {
                for (int i = 0; i < PAGE && keys.hasNext(); i++) {
                    replies.add(connection.async().hgetall(keys.next()).toCompletableFuture());
                }
                connection.flushCommands();
            }
            return !replies.isEmpty();
        }

        @Override
        public Row next() {
            Map<String, String> hash = replies.remove().join();
            return RowFactory.create(
                    number(hash, "id"),
                    number(hash, "customer"),
                    hash.get("country"),
                    hash.get("status"),
                    number(hash, "cents"),
                    hash.get("coupon"));
        }

        private static long number(Map<String, String> hash, String field) {
            return Long.parseLong(Objects.requireNonNull(hash.get(field)));
        }
    }
}
