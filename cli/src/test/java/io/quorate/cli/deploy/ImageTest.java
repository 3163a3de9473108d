package io.quorate.cli.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.Config;
import io.quorate.core.Skips;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/// The command lines of the Containerfile and of the Compose file, on the image's files.
@Execution(ExecutionMode.CONCURRENT)
@Tag("release")
class ImageTest {
    /// Needs quotes in a settings file, and so shows that it arrives unchanged.
    private static final String PASSWORD = "a \"long\" pass#word";

    private static final String TLS = "/var/lib/quorate/tls";

    /// Makes the folders that everybody may write to read-only, but for the volume `$1`. Then runs a command as the
    /// user `$2`. The mounts end with the process.
    private static final String LOCKED_DOWN = """
        set -e
        volume=$1 user=$2
        shift 2
        for folder in /tmp /var/tmp; do mount --bind $folder $folder; mount -o remount,bind,ro $folder; done
        mount --bind "$volume" "$volume"
        mount -o remount,bind,rw "$volume"
        chown "$user" "$volume"
        exec setpriv --reuid "${user%:*}" --regid "${user#*:}" --clear-groups --no-new-privs "$@"
        """;

    @TempDir
    private Path folder;

    @Test
    void theComposeFileFormsACluster() throws Exception {
        Config services = Prometheus.json(compose()
                        .with("QUORATE_PASSWORD", PASSWORD)
                        .with("QUORATE_CLUSTER_SECRET", "of the nodes")
                        .output())
                .getConfig("services");
        Config build = services.getConfig("n1.build");
        assertThat(Path.of(build.getString("context"), build.getString("dockerfile")))
                .hasSameTextualContentAs(Release.ROOT.resolve("Containerfile"));
        List<String> names = services.root().keySet().stream().sorted().toList();
        assertThat(names).hasSize(3);
        Path hosts = Files.write(
                folder.resolve("hosts"),
                names.stream().map(name -> address(names, name) + " " + name).toList());

        List<Container> nodes = new ArrayList<>();
        try {
            for (String name : names) {
                Config service = services.getConfig(name);
                assertThat(service.getBoolean("read_only")).isTrue();
                var node = new Container(folder.resolve(name), address(names, name), hosts);
                nodes.add(node);
                assertThat(service.getConfigList("volumes").getLast().getString("target"))
                        .isEqualTo(TLS);
                Files.createDirectories(node.path(TLS).resolveSibling(""));
                Files.createSymbolicLink(node.path(TLS), Files.createDirectories(folder.resolve("tls")));
                service.getObject("environment").unwrapped().forEach((key, value) -> node.set(key, value.toString()));
                node.start(node.entry(service.getStringList("command")));
            }
            for (Container node : nodes) {
                List<String> check =
                        services.getStringList(names.get(nodes.indexOf(node)) + ".healthcheck.test").stream()
                                .skip(1)
                                .map(word -> word.replace("127.0.0.1", node.address()))
                                .toList();
                node.await(() -> assertThat(node.exec(check).output()).isEqualTo("ready"));
            }

            Container first = nodes.getFirst();
            Container last = nodes.getLast();
            for (String tool : List.of("plan", "scenario", "verify"))
                assertThat(first.entry(List.of(tool, "--help")).output()).contains("quorate " + tool);
            first.await(() -> assertThat(redis(first, "SET greeting hello")).isEqualTo("OK"));
            assertThat(first.stop()).isZero();
            last.await(() -> assertThat(redis(last, "GET greeting")).isEqualTo("hello"));
            assertThat(Program.of(
                                    "redis-cli",
                                    "-h",
                                    last.address(),
                                    "--tls",
                                    "--cacert",
                                    last.path(TLS + "/ca.crt"),
                                    "GET",
                                    "greeting")
                            .output())
                    .startsWith("NOAUTH");
            assertThat(last.exec(List.of("quorate", "status", "--host", names.getLast()))
                            .output())
                    .contains(names)
                    .contains("(TLS)");
            assertThat(last.log()).contains("tls=yes").doesNotContain("tls=no");
            assertThat(last.exec(List.of(
                                    "curl",
                                    "-s",
                                    "--noproxy",
                                    "*",
                                    "--cacert",
                                    TLS + "/ca.crt",
                                    "--resolve",
                                    "localhost:8379:" + last.address(),
                                    "https://localhost:8379/metrics"))
                            .output())
                    .contains("log in");
        } finally {
            nodes.forEach(Container::close);
        }
    }

    @Test
    void aVolumeWithDataFromBeforeStaysWithoutTlsUntilItIsAskedFor() throws Exception {
        Path hosts = Files.writeString(folder.resolve("hosts"), "");
        try (var node = new Container(folder.resolve("node"), "127.0.45.1", hosts)) {
            node.set("REDISCLI_AUTH", PASSWORD);
            node.set("QUORATE_PASSWORD", PASSWORD);
            var withoutEntry = new ArrayList<>(List.of("quorate"));
            withoutEntry.addAll(Container.instruction("CMD"));
            for (Program start : List.of(node.exec(withoutEntry), node.entry(Container.instruction("CMD")))) {
                node.start(start);
                node.await(() -> assertThat(node.exec(List.of("redis-cli", "-h", node.address(), "SET", "a", "kept"))
                                .output())
                        .isEqualTo("OK"));
                assertThat(node.stop()).isZero();
            }

            node.set("QUORATE_TLS", "yes");
            node.start(node.entry(Container.instruction("CMD")));
            node.await(() -> assertThat(redis(node, "GET a")).isEqualTo("kept"));
        }
    }

    @Test
    void theComposeFileAsksForItsSecrets() throws Exception {
        assertThat(compose().refusal()).contains("put it into .env");
    }

    @Test
    void aNodeNeedsNoRootAndWritesOnlyToItsVolume() throws Exception {
        boolean mayMount = Program.of("unshare", "--mount", "true").run().status() == 0;
        Skips.unless(mayMount, "root, to mount");
        Path root = Release.get().folder().resolve("locked-down");
        Path hosts = Files.writeString(folder.resolve("hosts"), "");
        try (var node = new Container(root, "127.0.44.1", hosts)) {
            Files.createDirectories(node.path(Container.instructionText("VOLUME")));
            Program.of("chmod", "-R", "a+rX", root).output();
            node.set("REDISCLI_AUTH", PASSWORD);
            node.set("QUORATE_PASSWORD", PASSWORD);
            // The JVM then refuses to start without the start-up cache.
            node.set("QUORATE_JAVA_OPTS", "-XX:AOTMode=on");
            node.set("QUORATE_TLS_HOSTS", node.address());
            var words = new ArrayList<>(List.of("unshare", "--mount", "sh", "-c", LOCKED_DOWN, "sh"));
            words.addAll(List.of(Container.instructionText("VOLUME"), Container.instructionText("USER")));
            words.addAll(Container.instruction("ENTRYPOINT"));
            words.addAll(Container.instruction("CMD"));
            // A node of a region loads Zstandard.
            words.addAll(List.of("--name", "n1", "--join", node.address(), "--region", "eu"));
            node.start(node.exec(words));

            node.await(() -> assertThat(redis(node, "EVAL \"return redis.call('INCR', KEYS[1]) > 0\" 1 visits"))
                    .isEqualTo("1"));
            assertThat(redis(node, "INFO server")).contains("epoll");
            assertThat(node.stop()).isZero();
            assertThat(node.log()).doesNotContain("peer.uncompressed");
        }
    }

    private static Program compose() throws IOException, InterruptedException {
        Path file = Release.get().home().resolve("deploy/compose.yaml");
        return Program.of("docker-compose", "--file", file, "config", "--format", "json");
    }

    private static String address(List<String> names, String name) {
        return "127.0.43." + (names.indexOf(name) + 1);
    }

    private static String redis(Container node, String request) throws IOException, InterruptedException {
        return node.exec(List.of("redis-cli", "-h", node.address(), "--tls", "--cacert", TLS + "/ca.crt"))
                .reading(request)
                .output();
    }
}
