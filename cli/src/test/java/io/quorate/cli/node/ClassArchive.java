package io.quorate.cli.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.cli.Main;
import io.quorate.server.QuorateCluster;
import io.quorate.server.StartException;
import io.quorate.server.client.RespClient;
import java.io.File;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.spi.ToolProvider;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/// The JVM's ahead-of-time cache of a node's classes, for the hundreds of processes that the slow tests start. The
/// cache is written before the first of them, to the file that the pom names among the JVM's flags.
public final class ClassArchive implements BeforeAllCallback, BeforeEachCallback {
    private static final String FLAG = "-XX:AOTCache=";

    private static boolean isWritten;
    private static volatile boolean isTraining;

    /// JVM flags with which a process uses the archive; none outside Maven. The nodes of a cluster inherit them.
    public static List<String> flags() {
        return isTraining ? List.of() : given();
    }

    private static List<String> given() {
        return ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
                .filter(flag -> flag.startsWith(FLAG) || flag.startsWith("-Xlog:"))
                .toList();
    }

    @Override
    public void beforeAll(ExtensionContext context) throws IOException {
        beforeEach(context);
    }

    @Override
    public void beforeEach(ExtensionContext context) throws IOException {
        if (!Collections.disjoint(context.getTags(), List.of("slow", "faults", "release"))) writeOnce();
    }

    private static synchronized void writeOnce() throws IOException {
        if (isWritten) return;
        isWritten = true;
        isTraining = true;
        try {
            for (String flag : given()) {
                if (flag.startsWith(FLAG)) write(Path.of(flag.substring(FLAG.length())));
            }
        } finally {
            isTraining = false;
        }
    }

    private static void write(Path archive) throws IOException {
        Path folder = archive.toAbsolutePath().resolve("..").normalize();
        delete(folder);
        Files.createDirectories(folder);
        packClassPath(folder);
        List<String> flags = List.of("-XX:AOTCacheOutput=" + archive);
        try (var node = Launched.run(Training.class, flags, folder.toString())) {
            node.awaitLine(line -> line.contains("node.ready") && line.contains("data=" + folder + "/data"));
            node.terminate(); // the JVM writes the cache at its end
            node.awaitEnd();
            assertThat(archive).as(node.output()).exists();
        }
    }

    /// Loads the classes of a cluster at work, and then those of `quorate start`.
    static final class Training {
        private static final int KEYS = 200;

        private Training() {}

        public static void main(String[] arguments) throws IOException, StartException {
            Path folder = Path.of(arguments[0]);
            try (var cluster = QuorateCluster.start(3, folder.resolve("cluster"));
                    var client = new RespClient(cluster.port(0))) {
                for (int key = 0; key < KEYS; key++) {
                    client.ask("SET", "text" + key, "value");
                    client.ask("GET", "text" + key);
                    client.ask("INCR", "counter" + key);
                }
                client.ask("SCAN", "0");
                client.ask("NODE", "REPORT");
                cluster.stop(1);
                cluster.start(1);
            }

            Main.main(new String[] {"start", "--port", "0", "--admin-port", "0", "--data", folder + "/data"});
        }
    }

    /// Replaces the folders in the class path of new processes by jars: the JVM archives classes of jars only.
    private static void packClassPath(Path folder) {
        List<String> jars = new ArrayList<>();
        for (String entry : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
            if (entry.isEmpty()) continue;
            if (!Files.isDirectory(Path.of(entry))) {
                jars.add(entry);
                continue;
            }
            // `Walls` reads this class path, and knows tests by the name of their jar. `Released` leaves out all
            // jars with this prefix.
            String name = "quorate-" + jars.size() + (entry.endsWith("test-classes") ? "-tests.jar" : ".jar");
            String jar = folder.resolve(name).toString();
            int status = ToolProvider.findFirst("jar")
                    .orElseThrow()
                    .run(System.out, System.err, "--create", "--no-compress", "--file", jar, "-C", entry, ".");
            assertThat(status).as("jar of " + entry).isZero();
            jars.add(jar);
        }
        System.setProperty("java.class.path", String.join(File.pathSeparator, jars));
    }

    private static void delete(Path folder) throws IOException {
        if (!Files.exists(folder)) return;
        try (var files = Files.walk(folder)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) Files.delete(file);
        }
    }
}
