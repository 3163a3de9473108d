package io.quorate.server.users;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.server.QuorateCluster;
import io.quorate.server.RunningNode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// The users of a cluster of real nodes.
@Tag("slow")
class ClusterUsersTest {
    private static final String NOAUTH = "-NOAUTH Authentication required.";
    private static final String USERS_UNKNOWN = "-LOADING this node does not know the users";

    @TempDir
    private Path folder;

    @Test
    void theUsersOfOneFounderAreThoseOfTheClusterFromThenOn() throws Exception {
        Path file = Files.writeString(folder.resolve("users.acl"), "user default off\nuser admin on >a ~* &* +@all\n");
        List<String> second = new ArrayList<>(List.of("aclfile=" + file));
        try (var cluster = QuorateCluster.start(3, folder, node -> node == 1 ? second : List.of())) {
            for (int node = 0; node < 3; node++) {
                assertThat(Line.ask(cluster.port(node), "PING", "AUTH admin a")).containsExactly(NOAUTH, "+OK");
            }
            changeAtOnce(cluster);
            removeAUser(cluster);

            // A node's own file no longer counts, and a change reaches a node that was down.
            cluster.stop(1);
            Files.writeString(
                    file, "user default on nopass ~* +@all\nuser admin on >new ~* &* +@all\nuser eve on >e\n");
            assertThat(Line.ask(cluster.port(0), "AUTH admin a", "ACL SETUSER cy on >marked-password"))
                    .containsOnly("+OK");
            second.add("recover-user=admin");
            cluster.start(1);
            assertThat(Line.ask(cluster.port(1), "PING", "AUTH cy marked-password", "AUTH admin new", "ACL USERS"))
                    .containsExactly(NOAUTH, "+OK", "+OK", "admin,cy,default");
            assertThat(Line.ask(cluster.port(cluster.join()), "PING", "AUTH admin new"))
                    .containsExactly(NOAUTH, "+OK");

            assertThat(Line.ask(cluster.port(1), "AUTH admin new", "ACL LOAD")).containsOnly("+OK");
            assertThat(Line.ask(cluster.port(3), "ACL USERS")).containsExactly("admin,default,eve");
        }
    }

    private static void changeAtOnce(QuorateCluster cluster) throws Exception {
        try (var one = new Line(cluster.port(0));
                var other = new Line(cluster.port(2))) {
            one.ask("AUTH admin a");
            other.ask("AUTH admin a");
            one.send("ACL SETUSER bo on >b +@all");
            other.send("ACL SETUSER bo ~* &*");
            assertThat(List.of(one.read(), other.read())).containsOnly("+OK");
            List<String> replies;
            do replies = Line.ask(cluster.port(1), "AUTH bo b", "SET k v");
            while (replies.getLast().matches("-(TRYAGAIN|CLUSTERDOWN|NOQUORUM|UNCERTAIN) .*"));
            assertThat(replies).containsOnly("+OK");
            one.ask("MULTI");
            one.ask("ACL DELUSER bo");
            assertThat(one.ask("EXEC")).endsWith("is not allowed inside a transaction");
        }
    }

    private static void removeAUser(QuorateCluster cluster) throws Exception {
        try (var blocked = new Line(cluster.port(0));
                var subscriber = new Line(cluster.port(1));
                var monitor = new Line(cluster.port(2));
                var remover = new Line(cluster.port(2))) {
            List<Line> all = List.of(blocked, subscriber, monitor, remover);
            for (Line each : all) assertThat(each.ask("AUTH bo b")).isEqualTo("+OK");
            blocked.send("BLPOP queue 0");
            assertThat(subscriber.ask("SUBSCRIBE news")).isEqualTo("subscribe,news,:1");
            assertThat(monitor.ask("MONITOR")).isEqualTo("+OK");
            assertThat(remover.ask("ACL DELUSER bo nobody")).isEqualTo(":1");
            for (Line each : all) each.awaitEnd();
        }
    }

    @Test
    void requirepassIsANodesOwnUntilThereAreUsersAndThenDoesNotOpenARestartedNode() throws Exception {
        try (var cluster = QuorateCluster.start(2, folder, _ -> List.of("requirepass=old"))) {
            assertThat(Line.ask(cluster.port(0), "AUTH old", "CONFIG SET requirepass own"))
                    .containsOnly("+OK");
            assertThat(Line.ask(cluster.port(1), "AUTH old", "ACL SETUSER anna on >a", "CONFIG SET requirepass new"))
                    .containsOnly("+OK");
            assertThat(Line.ask(cluster.port(0), "AUTH new", "AUTH anna a")).containsOnly("+OK");
            cluster.stop(0);
            cluster.stop(1);
            cluster.begin(0);
            assertThat(Line.ask(cluster.port(0), "AUTH old", "HELLO 3 AUTH default old", "PING", "SHUTDOWN"))
                    .allMatch(reply -> reply.startsWith(USERS_UNKNOWN));
            cluster.start(1);
            assertThat(Line.ask(cluster.port(1), "AUTH old", "AUTH new", "AUTH anna a"))
                    .containsExactly("-WRONGPASS invalid username-password pair or user is disabled.", "+OK", "+OK");
        }
    }

    @Test
    void aNodeThatDoesNotKnowItsUsersAnswersLoadingToRequestsOfAnySizeAndNumber() throws Exception {
        try (var cluster = QuorateCluster.start(2, folder, _ -> List.of())) {
            assertThat(Line.ask(cluster.port(0), "ACL SETUSER anna on >a")).containsOnly("+OK");
            cluster.stop(0);
            cluster.stop(1);
            cluster.begin(0);
            String manyWords = "*11";
            String longWord = "*3\r\n$3\r\nSET\r\n$1\r\nk\r\n$20000";
            String unfinished = "*3\r\n$3\r\nSET\r\n$1\r\nk\r\n$9000\r\n" + "v".repeat(5_000);
            for (String beginning : List.of(manyWords, longWord, unfinished))
                assertThat(Line.ask(cluster.port(0), beginning).getFirst()).startsWith(USERS_UNKNOWN);
            assertThat(RunningNode.talk(cluster.port(0), "PING\r\n".repeat(300)).lines())
                    .isNotEmpty()
                    .allMatch(reply -> reply.startsWith(USERS_UNKNOWN));
        }
    }

    @Test
    @Timeout(300)
    void inProtectedModeARequestThatSpansTheEndOfAStartIsNotCarriedOut() throws Exception {
        List<String> settings = List.of("host=0.0.0.0", "cluster-secret=" + "s".repeat(32), "limits.login-timeout=0");
        try (var cluster = QuorateCluster.start(2, folder, _ -> settings)) {
            assertThat(Line.ask(cluster.port(0), "ACL SETUSER anna on >a")).containsOnly("+OK");
            cluster.stop(0);
            cluster.stop(1);
            cluster.begin(0);
            try (var early = new Line(cluster.port(0))) {
                assertThat(early.ask("PING\r\n*1")).startsWith(USERS_UNKNOWN);
                cluster.start(1);
                while (!Line.ask(cluster.port(0), "PING").contains("+PONG") && !Thread.interrupted()) {}
                assertThat(early.ask("$8\r\nSHUTDOWN")).startsWith("-LOADING");
                assertThat(early.ask("PING")).isEqualTo("+PONG");
            }
        }
    }
}
