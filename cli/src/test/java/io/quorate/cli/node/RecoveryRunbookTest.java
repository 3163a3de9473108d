package io.quorate.cli.node;

import static io.quorate.core.Waiting.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.server.QuorateCluster;
import io.quorate.server.client.RespClient;
import io.quorate.server.config.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Plays the commands of "Recover from a survivor" in docs/operate/recovery.md, with ports of loopback for its
/// machines.
@Timeout(900)
@Tag("faults")
class RecoveryRunbookTest {
    private static final Path PAGE = Path.of("../docs/operate/recovery.md");
    private static final int KEYS = 100;
    private static final int REPLY_MILLIS = 120_000;
    private static final String LIBRARY = "#!lua name=lib\nredis.register_function('seven', function() return 7 end)";

    private record Ports(int plain, int direct, int peer) {}

    @TempDir
    private Path folder;

    private final Map<String, Ports> machines = new HashMap<>();
    private final List<Launched> nodes = new ArrayList<>();

    @AfterEach
    void stopNodes() {
        nodes.forEach(Launched::close);
    }

    /// The reply to a request, which is repeated while nothing is done.
    private static Object ask(int port, String... request) throws IOException {
        return await().until(
                        () -> askOnce(port, request),
                        reply -> !(reply instanceof RespClient.Refused(String why) && why.startsWith("TRYAGAIN")));
    }

    private static Object askOnce(int port, String... request) throws IOException {
        try (var client = new RespClient(port, REPLY_MILLIS)) {
            client.send(List.<String[]>of(request));
            return Objects.requireNonNullElse(client.receive(), "nil");
        }
    }

    @Test
    void aSurvivorBeginsANewCluster() throws Exception {
        long held;
        long unseen;
        String session;
        try (var old = QuorateCluster.start(3, folder)) {
            int port = old.port(0);
            ask(port, "TABLE", "CREATE", "q", "replication=quorum", "w=3", "conflict=crdt");
            ask(port, "SADD", "q:set", "a", "b");
            ask(port, "ACL", "SETUSER", "anna", "on", ">secret", "~*", "+@all");
            ask(port, "FUNCTION", "LOAD", LIBRARY);
            held = (Long) ask(port, "LOCK", "{j}held", "100000000");
            session = sessionOfWrites(port);
            try (var refused =
                    Launched.run(List.of(), "recover", folder.resolve("n1").toString())) {
                assertThat(refused.awaitEnd()).isEqualTo(1);
                assertThat(refused.output()).contains("stop the node first");
            }
            old.stop(0);
            unseen = (Long) ask(old.port(1), "LOCK", "{j}unseen", "100000000");
        }

        try (var unasked =
                Launched.run(List.of(), "recover", folder.resolve("n1").toString())) {
            assertThat(unasked.awaitEnd()).isEqualTo(1);
            assertThat(unasked.output()).contains("nothing was changed", "--yes");
        }
        String said = play();
        assertThat(said).contains("table default: 64 of 64 partitions may lose", "a margin of at least 8000000000000");

        nodes.getFirst().kill(); // the new nodes have copies of their own
        int port = portsOf("10.0.0.4").plain();
        for (int i = 0; i < KEYS; i++) assertThat(ask(port, "GET", "k" + i)).isEqualTo("v");
        assertThat(ask(port, "SCARD", "q:set")).isEqualTo(2L);
        assertThat(ask(port, "AUTH", "anna", "secret")).isEqualTo("OK");
        assertThat(ask(port, "FCALL", "seven", "0")).isEqualTo(7L);
        assertThat(ask(port, "FENCED", "{j}held", "" + held, "SET", "{j}k", "v").toString())
                .contains("FENCED nothing");
        assertThat((Long) ask(port, "LOCK", "{j}held", "1000")).isGreaterThan(held + 8_000_000_000_000L);
        assertThat((Long) ask(port, "LOCK", "{j}unseen", "1000")).isGreaterThan(unseen + 8_000_000_000_000L);
        assertThat(ask(port, "AFTER", session, "GET", "k0").toString()).contains("SESSIONLOST");

        // An old node at the address of the new cluster's first node.
        Ports first = portsOf("10.0.0.1");
        var stranger = Launched.launch(
                folder.resolve("n2"),
                List.of(),
                "--name",
                "n2",
                "--peer-port",
                "" + first.peer(),
                "--direct-port",
                "" + first.direct());
        nodes.add(stranger);
        stranger.awaitLine(line -> line.contains("other-cluster"));
    }

    /// Writes keys that all replicas have, and returns the token of that session.
    private static String sessionOfWrites(int port) throws IOException {
        ask(port, "TABLE", "ALTER", "default", "ack=all");
        for (int i = 0; i < KEYS; i++)
            assertThat(ask(port, "SET", "k" + i, "v")).isEqualTo("OK");
        ask(port, "TABLE", "ALTER", "default", "ack=majority");
        try (var client = new RespClient(port, REPLY_MILLIS)) {
            client.ask("SET", "k0", "v");
            return String.valueOf(client.ask("SESSION"));
        }
    }

    /// Runs the commands of the runbook, and returns the output of those that end.
    private String play() throws IOException {
        var said = new StringBuilder();
        List<String> commands = Files.readAllLines(PAGE).stream()
                .dropWhile(line -> !line.equals("## Recover from a survivor"))
                .filter(line -> line.startsWith("       quorate "))
                .map(line -> line.strip().substring("quorate ".length()))
                .toList();
        for (String command : commands) {
            var process = Launched.run(List.of(), onLoopback(command));
            if (command.startsWith("start ")) {
                nodes.add(process);
                process.port();
            } else {
                assertThat(process.awaitEnd()).as(process::output).isZero();
                said.append(process.output());
            }
        }
        return said.toString();
    }

    private String[] onLoopback(String command) throws IOException {
        List<String> given =
                List.of(command.replace("/var/lib/quorate", folder.toString()).split(" "));
        boolean isStart = given.getFirst().equals("start");
        List<String> words = new ArrayList<>();
        for (String word : given) {
            if (!word.startsWith("10.0.0.")) {
                words.add(word);
                continue;
            }
            Ports ports = portsOf(word);
            if (words.getLast().equals("--join")) {
                words.add("127.0.0.1:" + ports.peer());
                continue;
            }
            words.addAll(List.of("127.0.0.1", "--port", "" + ports.plain()));
            if (!isStart) continue;
            words.addAll(List.of("--direct-port", "" + ports.direct(), "--peer-port", "" + ports.peer()));
            words.addAll(List.of("--admin-port", "-1"));
            words.addAll(List.of(SmallStore.options()));
        }
        return words.toArray(String[]::new);
    }

    private Ports portsOf(String machine) throws IOException {
        Ports ports = machines.get(machine);
        if (ports == null) ports = new Ports(FreePorts.next(), FreePorts.next(), FreePorts.next());
        machines.put(machine, ports);
        return ports;
    }
}
