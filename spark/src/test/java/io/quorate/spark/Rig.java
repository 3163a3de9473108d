package io.quorate.spark;

import io.quorate.client.QuorateClient;
import io.quorate.server.QuorateCluster;
import io.quorate.server.StartException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.apache.spark.sql.DataFrameReader;
import org.apache.spark.sql.DataFrameWriter;
import org.apache.spark.sql.Dataset;
import org.apache.spark.sql.Row;
import org.apache.spark.sql.SparkSession;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;

/// One Spark and one cluster of three nodes for all tests, because each takes seconds to start. Tests use tables of
/// their own.
final class Rig implements AutoCloseable {
    /// Passes the rig to the constructor of a test.
    static final class Shared implements ParameterResolver {
        @Override
        public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
            return parameter.getParameter().getType() == Rig.class;
        }

        @Override
        public Rig resolveParameter(ParameterContext parameter, ExtensionContext context) {
            return context.getRoot()
                    .getStore(ExtensionContext.Namespace.GLOBAL)
                    .computeIfAbsent(Rig.class, _ -> new Rig(), Rig.class);
        }
    }

    final QuorateCluster cluster;
    final QuorateClient client;
    final SparkSession spark;
    private final Path folder;

    private Rig() {
        try {
            folder = Files.createTempDirectory("quorate-spark");
            cluster = QuorateCluster.start(3, folder.resolve("nodes"));
        } catch (IOException | StartException failure) {
            throw new IllegalStateException(failure);
        }
        client = QuorateClient.connect(address());
        spark = SparkSession.builder()
                .master("local[2,2]") // two attempts for each task
                .config("spark.ui.enabled", false)
                .config("spark.driver.bindAddress", "127.0.0.1")
                .config("spark.driver.host", "127.0.0.1")
                .config("spark.sql.shuffle.partitions", 3)
                .config("spark.sql.adaptive.enabled", false)
                .config("spark.sql.codegen.wholeStage", false)
                .config("spark.sql.session.timeZone", "UTC")
                .config("spark.sql.datetime.java8API.enabled", true)
                .config("spark.sql.warehouse.dir", folder.resolve("warehouse").toString())
                .getOrCreate();
    }

    String address() {
        return "127.0.0.1:" + cluster.port(0);
    }

    /// Creates a table with one partition, which takes few tasks to read.
    void create(String table) {
        run("TABLE", "CREATE", table, "partition=one");
    }

    void run(String command, Object... arguments) {
        client.write(command, arguments).orThrow();
    }

    DataFrameReader reader() {
        return spark.read().format("quorate").option("address", address());
    }

    DataFrameReader reader(String table) {
        return reader().option("table", table);
    }

    /// An overwrite with the key column `id`.
    DataFrameWriter<Row> writer(Dataset<Row> rows) {
        return rows.write()
                .format("quorate")
                .option("address", address())
                .option("key-column", "id")
                .mode("overwrite");
    }

    DataFrameWriter<Row> writer(String sql, String table) {
        return writer(spark.sql(sql)).option("table", table);
    }

    List<String> keys(String pattern) {
        return client.read("KEYS", pattern).texts().stream().sorted().toList();
    }

    /// The fields of a hash, read without the connector.
    Map<String, String> hash(String key) {
        var fields = new TreeMap<String, String>();
        client.read("HGETALL", key).map().forEach((name, value) -> fields.put(name, value.text()));
        return fields;
    }

    /// The rows as sorted lines, with commas between the values.
    static List<String> lines(Dataset<Row> rows) {
        return rows.collectAsList().stream()
                .map(row -> row.mkString(","))
                .sorted()
                .toList();
    }

    @Override
    public void close() {
        spark.stop();
        client.close();
        cluster.close();
        try (Stream<Path> files = Files.walk(folder)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) Files.delete(file);
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }
}
