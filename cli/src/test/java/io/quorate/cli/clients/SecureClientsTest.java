package io.quorate.cli.clients;

import static io.quorate.core.Waiting.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.quorate.cli.cluster.ClusterProcesses;
import io.quorate.core.Soak;
import io.quorate.server.Node;
import io.quorate.server.authority.Authority;
import io.quorate.server.authority.Issued;
import io.quorate.server.authority.Subject;
import io.quorate.server.client.RespClient;
import io.quorate.server.config.Configuration;
import io.quorate.server.config.Sources;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/// redis-cli, Jedis, Lettuce, ioredis and redis-py over TLS with client certificates, as a user with few rights.
@Isolated("beside other tests a node may stand still for so long that it is replaced")
class SecureClientsTest {
    private static final int NODES = 3;
    private static final int NO_NODE = -1;

    /// The rules that docs/guides/clients.md names.
    private static final String RULES =
            "+@read +@write +@connection +info +cluster|slots +cluster|nodes +cluster|shards +cluster|info";

    private static final List<Library> LIBRARIES = Library.ALL.stream()
            .filter(library -> !library.name().startsWith("node-redis"))
            .filter(library -> library.isAdvised() || !(library.isCluster() || library.resends()))
            .toList();

    @TempDir
    private Path folder;

    private Login login;
    private List<String> settings;

    @BeforeEach
    void writeFiles() throws Exception {
        Scripts.install();
        var authority = Authority.create("test");
        login = Login.of("shop", "open-sesame", authority, folder);
        Issued.Written node =
                authority.issue(Subject.node("node", "localhost", "127.0.0.1")).write(folder, "node");
        Path users = Files.writeString(
                folder.resolve("users.acl"), "user default off\nuser shop on >open-sesame ~*live:* " + RULES + "\n");
        settings = List.of(
                "tls-cert-file=" + node.certificate(),
                "tls-key-file=" + node.key(),
                "tls-ca-cert-file=" + login.authority(),
                "aclfile=" + users);
    }

    @Test
    @Tag("slow")
    void oneNodeServesTheKeysOfTheUserAndRefusesOthers() throws Exception {
        Configuration configuration = Configuration.defaults();
        List<String> own = List.of("data=" + folder.resolve("data"), "port=-1", "tls-port=0", "admin-port=-1");
        for (String setting : Stream.concat(settings.stream(), own.stream()).toList()) {
            configuration = Sources.set(configuration, setting);
        }
        Node node = Node.start(configuration);
        try {
            int count = 0;
            for (Library library : LIBRARIES) {
                if (library.isCluster()) continue;
                try (LiveClient client = library.connect(List.of(node.tlsPort()), login)) {
                    assertThat(client.ask("INCR", "live:count"))
                            .as(library.name())
                            .isEqualTo("" + ++count);
                    assertRefusesOtherKeys(library, client);
                }
            }
            assertThat(redisCli(node.tlsPort(), "get", "live:count")).isEqualTo("4");
            assertThat(redisCli(node.tlsPort(), "-3", "acl", "list")).startsWith("NOPERM");
        } finally {
            node.stop();
            assertThat(node.awaitEnd()).isZero();
        }
    }

    @Test
    @Tag("faults")
    void aClusterServesAllOfThemAgainAfterALeaderIsKilledAndTellsThemNothingWrong() throws Exception {
        List<String> options = new ArrayList<>(List.of("--set=tls-peers=require"));
        for (String setting : settings) options.add(setting.startsWith("tls-") ? "--" + setting : "--set=" + setting);
        long seed = Soak.seed();
        try (var nodes = ClusterProcesses.startWithTls(NODES, folder, options);
                var workload = new LiveWorkload(new SplittableRandom(seed));
                RespClient first = login.connect(nodes.port(0))) {
            SlotMap formed = awaitLeadersOtherThan(NO_NODE, first);
            List<Integer> direct =
                    IntStream.range(0, NODES).mapToObj(nodes::directPort).toList();
            // The plain clients use the node that dies, so they log in again while it starts.
            int victim = direct.indexOf(formed.leaders().getFirst());
            int witness = (victim + 1) % NODES;
            List<LiveClient> clients = new ArrayList<>();
            for (Library library : LIBRARIES) {
                clients.add(library.connect(library.isCluster() ? direct : List.of(nodes.port(victim)), login));
                workload.add(library, clients.getLast());
            }
            List<String> keys = formed.keysOf(direct.get(victim), "live:", workload.keyCount() + 1);
            workload.use(keys.subList(1, keys.size()));
            workload.awaitServed(System.nanoTime());
            assertThat(redisCli(direct.get(witness), "-c", "set", keys.getFirst(), "before"))
                    .isEqualTo("OK");

            long killed = System.nanoTime();
            nodes.kill(victim);
            try (RespClient reader = login.connect(nodes.port(witness))) {
                awaitLeadersOtherThan(direct.get(victim), reader);
                nodes.launch(victim);
                workload.awaitServed(killed);
                workload.awaitMaps(reader);
                LiveHistory history = workload.stop();
                history.readBack(LIBRARIES.size(), reader);
                assertThat(history.violations()).as("seed %d", seed).isEmpty();
            }

            for (int i = 0; i < clients.size(); i++) assertRefusesOtherKeys(LIBRARIES.get(i), clients.get(i));
            assertThat(redisCli(nodes.port(victim), "get", keys.getFirst())).isEqualTo("before");
            assertThat(redisCli(direct.get(victim), "-c", "get", keys.getFirst()))
                    .isEqualTo("before");
            assertThat(redisCli(direct.get(witness), "-c", "get", "other")).startsWith("NOPERM");
        }
    }

    /// The first map in which each slot has a leader, and this node leads none.
    private static SlotMap awaitLeadersOtherThan(int directPort, RespClient witness) throws IOException {
        return await().until(() -> SlotMap.of(witness), map -> map.isWholeWithout(directPort));
    }

    /// Pauses between two attempts, and fails if they have taken far too long.
    /// Other failures may come first: a library may still have a connection to the process that was killed.
    private static void assertRefusesOtherKeys(Library library, LiveClient client) {
        await().alias(library.name())
                .until(
                        () -> {
                            Throwable failure = catchThrowable(() -> client.ask("SET", "other", "v"));
                            assertThat(failure).as(library.name()).isNotNull();
                            return failure.toString();
                        },
                        failure -> failure.contains("No permissions to access a key"));
    }

    /// The first output that does not ask to try again: leaders move back to a node that has returned.
    private String redisCli(int port, String... words) throws IOException {
        return await().until(
                        () -> redisCliOnce(port, words),
                        said -> !said.matches("(TRYAGAIN|CLUSTERDOWN|NOQUORUM|LOADING|UNCERTAIN) .*"));
    }

    private String redisCliOnce(int port, String... words) throws IOException {
        List<String> all = new ArrayList<>(List.of("redis-cli", "--tls", "--user", login.user(), "-p", "" + port));
        all.addAll(List.of("--cacert", login.authority().toString()));
        all.addAll(List.of(
                "--cert", login.certificate().toString(), "--key", login.key().toString()));
        all.addAll(List.of(words));
        var cli = new ProcessBuilder(all).redirectErrorStream(true);
        cli.environment().put("REDISCLI_AUTH", login.password());
        return Scripts.output(cli.start()).strip();
    }
}
