package io.quorate.jobs.run;

import java.io.File;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Pattern;
import org.apache.spark.SparkConf;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/// The options that say where and how Spark runs a job. Their `order` puts them last in the help.
public final class SparkOptions {
    /// The jars of a job that a Spark cluster lacks.
    private static final Pattern SHIPPED = Pattern.compile(
            "(quorate-|lettuce-|reactor-|reactive-streams-|redis-authx-|netty-(resolver|codec)-dns-|picocli-).*\\.jar");

    private static final int CONNECT_MILLIS = 10_000;

    @Option(
            names = "--master",
            order = 1,
            paramLabel = "URL",
            description = "Where Spark runs: local[N], or a cluster such as spark://host:7077 (default: local[*]).")
    private String master = "local[*]";

    @Option(
            names = "--event-log",
            order = 1,
            paramLabel = "DIR",
            description = "Write Spark's event log into this folder, for quorate batch doctor.")
    private @Nullable Path eventLog;

    @Option(names = "--conf", order = 1, paramLabel = "KEY=VALUE", description = "A setting of Spark; may be repeated.")
    private Map<String, String> settings = new LinkedHashMap<>();

    @Option(
            names = {"-h", "--help"},
            order = 1,
            usageHelp = true,
            description = "Show this help.")
    @SuppressWarnings("UnusedVariable") // picocli reads it
    private boolean wantsHelp;

    /// Switches Spark's log on. Log4j reads its level once, so this happens while the arguments are parsed.
    @Option(names = "--verbose", order = 1, description = "Show Spark's log, and the stack trace of a failure.")
    void setVerbose(boolean isVerbose) {
        if (isVerbose) System.setProperty(Run.LOG_LEVEL, "info");
    }

    /// True if the tasks run in this process.
    public boolean isLocal() {
        return master.matches("local(\\[.*])?");
    }

    /// The settings of a session. The folder of the event log is created, because Spark needs it to exist.
    SparkConf toConf(String name) throws IOException {
        var conf = new SparkConf()
                .setAppName("quorate batch " + name)
                .setMaster(master)
                .set("spark.ui.enabled", "false")
                .set("spark.ui.showConsoleProgress", "false")
                .set("spark.sql.session.timeZone", "UTC")
                .set("spark.sql.datetime.java8API.enabled", "true")
                // No job writes there, but Spark would create the folder in the working folder.
                .set("spark.sql.warehouse.dir", System.getProperty("java.io.tmpdir"))
                // Spark's own readers of CSV and JSON take a malformed row for an empty row.
                .set("spark.sql.runSQLOnFiles", "false")
                // Hadoop does not count the bytes of vectored reads.
                .set("parquet.hadoop.vectored.io.enabled", "false");
        if (isLocal()) {
            conf.set("spark.driver.bindAddress", "127.0.0.1").set("spark.driver.host", "127.0.0.1");
        } else {
            refuseSilentMaster();
            conf.setJars(shippedJars());
        }
        if (eventLog != null) {
            if (Files.isRegularFile(eventLog)) throw new Refusal("--event-log " + eventLog + ": is no folder");
            Files.createDirectories(eventLog);
            conf.set("spark.eventLog.enabled", "true")
                    .set("spark.eventLog.dir", eventLog.toUri().toString());
        }
        settings.forEach(conf::set);
        return conf;
    }

    /// Fails at once if no master listens. Spark itself tries for a minute, and then names no cause.
    private void refuseSilentMaster() {
        if (!master.matches("spark://[^,]+:\\d{1,5}(,[^,]+:\\d{1,5})*")) {
            throw new Refusal("--master " + master + ": must be local[N], local[*] or spark://HOST:PORT");
        }
        String cause = "";
        for (String address : master.substring("spark://".length()).split(",", -1)) {
            int colon = address.lastIndexOf(':');
            try (var socket = new Socket()) {
                int port = Integer.parseInt(address.substring(colon + 1));
                socket.connect(new InetSocketAddress(address.substring(0, colon), port), CONNECT_MILLIS);
                return;
            } catch (IOException failure) {
                cause = failure instanceof UnknownHostException ? "unknown host" : String.valueOf(failure.getMessage());
            }
        }
        throw new Refusal("--master " + master + ": no master answers: " + cause);
    }

    private static String[] shippedJars() {
        return Arrays.stream(System.getProperty("java.class.path").split(File.pathSeparator, -1))
                .filter(jar -> SHIPPED.matcher(new File(jar).getName()).matches())
                .toArray(String[]::new);
    }
}
