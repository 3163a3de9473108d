import io.quorate.client.QuorateClient;
import io.quorate.server.QuorateCluster;
import java.nio.file.Path;
import org.apache.spark.sql.SparkSession;

/// Writes with the client into an embedded node, and reads with the connector.
public class Shop {
    public static void main(String[] args) throws Exception {
        try (var cluster = QuorateCluster.start(1, Path.of(args[0]))) {
            String address = "127.0.0.1:" + cluster.port(0);
            try (var client = QuorateClient.connect(address)) {
                client.tables().create("orders", "n=1").orThrow();
                client.write("HSET", "orders:1", "total", 42).orThrow();
            }
            try (var spark = SparkSession.builder()
                    .master("local[1]")
                    .config("spark.ui.enabled", "false")
                    .config("spark.driver.host", "127.0.0.1")
                    .getOrCreate()) {
                var orders = spark.read().format("quorate").option("address", address).option("table", "orders").load();
                System.out.println("total: " + orders.select("total").first().get(0));
            }
        }
    }
}
