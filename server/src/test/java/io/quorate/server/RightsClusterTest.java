package io.quorate.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.server.client.RespClient;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Rights through the plain ports of a cluster, whichever node leads.
@Tag("slow")
class RightsClusterTest {
    private static final int NODES = 3;

    private static QuorateCluster cluster;

    @BeforeAll
    static void start(@TempDir Path folder) throws StartException, IOException {
        cluster = QuorateCluster.start(NODES, folder);
        try (var admin = new LineClient(cluster.port(0))) {
            admin.askUntil("ACL SETUSER admin on nopass ~* &* +@all", 1, "+OK");
            assertThat(admin.ask("AUTH admin any", 1)).isEqualTo("+OK");
            assertThat(admin.ask("TABLE CREATE ledger", 1)).isEqualTo("+OK");
            assertThat(admin.ask("TABLE CREATE carts replication=quorum", 1)).isEqualTo("+OK");
            // Nothing that nodes do for each other may depend on the rights of `default`.
            admin.askUntil("ACL SETUSER default reset", 1, "+OK");
        }
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    private static LineClient logIn(int node, String user) throws IOException {
        var client = new LineClient(cluster.port(node));
        assertThat(client.ask("AUTH " + user + " any", 1)).isEqualTo("+OK");
        return client;
    }

    private static void grant(String user, String rules) throws IOException {
        try (var admin = logIn(0, "admin")) {
            assertThat(admin.ask("ACL SETUSER " + user + " reset on nopass " + rules, 1))
                    .isEqualTo("+OK");
        }
    }

    @Test
    void aScriptHasTheRightsOfItsCallerAtTheLeader() throws IOException {
        grant("scripts", "+eval +incr ~{s}mine");
        String script = "EVAL \"return redis.call('incr', ARGV[1])\" 1 {s}mine ";
        for (int node = 0; node < NODES; node++) {
            try (var user = logIn(node, "scripts")) {
                assertThat(user.served(script + "{s}mine")).isEqualTo(":" + (node + 1));
                assertThat(user.served(script + "{s}foreign")).startsWith("-ERR ACL failure in script");
            }
        }
    }

    @Test
    void rulesAboutTablesHoldWithAndWithoutLeaders() throws IOException {
        grant("tables", "+get +set +watermark +lateness +bulk|plan %T~carts %RT~ledger");
        for (int node = 0; node < NODES; node++) {
            try (var user = logIn(node, "tables")) {
                assertThat(user.served("SET carts:1 a")).isEqualTo("+OK");
                assertThat(user.served("GET ledger:1")).isEqualTo("$-1");
                assertThat(user.ask("SET ledger:1 a", 1)).startsWith("-NOPERM");
                assertThat(user.ask("DEL carts:1", 1)).startsWith("-NOPERM");
                assertThat(user.ask("BULK PLAN", 1)).startsWith("-NOPERM");
            }
        }
        for (String split : new String[] {"WATERMARK ledger", "LATENESS ledger", "BULK PLAN TABLE ledger"}) {
            try (var user = logIn(1, "tables")) {
                assertThat(user.served(split)).as(split).startsWith("*");
            }
        }
    }

    @Test
    void aWaitThatEndsWithoutDataNeedsNoFurtherRight() throws IOException {
        grant("worker", "+blpop ~jobs");
        for (int node = 0; node < NODES; node++) {
            try (var user = logIn(node, "worker")) {
                for (int i = 0; i < 3; i++)
                    assertThat(user.served("BLPOP jobs 0.02")).isEqualTo("*-1");
            }
        }
    }

    @Test
    void aSubscriberOfAnotherNodeIsDisconnectedWhenItLosesItsChannel() throws IOException {
        grant("listener", "+subscribe &news");
        try (var user = logIn(2, "listener")) {
            assertThat(user.ask("SUBSCRIBE news", 6)).endsWith("news :1");
            grant("listener", "+subscribe &sport");
            assertThatThrownBy(() -> user.read(1)).isInstanceOf(IOException.class);
        }
    }

    @Test
    void aClientOfAnotherNodeIsKilledWithoutRightsOfTheDefaultUser() throws IOException {
        try (var admin = logIn(0, "admin");
                var other = logIn(1, "admin")) {
            String id = other.ask("CLIENT ID", 1).substring(1);
            assertThat(admin.ask("CLIENT KILL ID " + id, 1)).isEqualTo(":1");
        }
    }

    @Test
    void noOutputNamesAKeyThatItsUserMayNotRead() throws IOException {
        grant("first", "+@all ~ledger:t1:*");
        try (var admin = logIn(0, "admin");
                var client = new RespClient(cluster.port(0))) {
            for (int i = 0; i < 20; i++) admin.served("MSET ledger:t2:a 1 ledger:t2:b 2 ledger:t2:c 3");
            client.call("AUTH", "admin", "any");
            assertThat(client.call("TABLE", "EXPLAIN", "ledger")).asString().contains("ledger:t2");
            client.call("AUTH", "first", "any");
            assertThat(client.call("TABLE", "EXPLAIN", "ledger")).asString().doesNotContain("t2");
            assertThat(client.ask("TRANSACTIONS")).asString().contains("NOPERM");
        }
    }
}
