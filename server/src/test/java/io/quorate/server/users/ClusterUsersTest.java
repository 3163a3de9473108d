package io.quorate.server.users;

import static io.quorate.core.Waiting.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.server.QuorateCluster;
import io.quorate.server.RunningNode;
import io.quorate.server.config.FreePorts;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// The users of a cluster of real nodes.
@Tag("slow")
class ClusterUsersTest {
    private static final String NOAUTH = "-NOAUTH Authentication required.";
    private static final String USERS_UNKNOWN = "-LOADING this node does not know the users";

    private static final String SECRET = "cluster-secret=for-nodes";
    private static final String WRONG = "-WRONGPASS invalid username-password pair or user is disabled.";

    @TempDir
    private Path folder;

    @Test
    void theUsersOfOneFounderAreThoseOfTheClusterFromThenOn() throws Exception {
        Path file = Files.writeString(folder.resolve("users.acl"), "user default off\nuser admin on >a ~* &* +@all\n");
        List<String> second = new ArrayList<>(List.of("aclfile=" + file, SECRET));
        try (var cluster = QuorateCluster.start(3, folder, node -> node == 1 ? second : List.of(SECRET))) {
            for (int node = 0; node < 3; node++) {
                assertThat(Line.ask(cluster.port(node), "PING", "AUTH admin a")).containsExactly(NOAUTH, "+OK");
            }
            changeAtOnce(cluster);
            removeAUser(cluster);

            // A change names a node that is down, and reaches it. That node applies the edits of its file.
            cluster.stop(1);
            Files.writeString(file, "user default off\nuser admin on >new ~* &* +@all\nuser eve on >e\n");
            assertThat(Line.ask(cluster.port(0), "AUTH admin a", "ACL SETUSER cy on >marked-password")
                            .getLast())
                    .startsWith("-UNCERTAIN the change is made, but not confirmed by n2:");
            cluster.start(1);
            assertThat(Line.ask(cluster.port(1), "PING", "AUTH cy marked-password", "AUTH admin new", "ACL USERS"))
                    .containsExactly(NOAUTH, "+OK", "+OK", "admin,cy,default,eve");
            assertThat(Line.ask(cluster.port(2), "AUTH admin a")).containsExactly(WRONG);
            assertThat(Line.ask(cluster.port(cluster.join()), "PING", "AUTH admin new"))
                    .containsExactly(NOAUTH, "+OK");

            assertThat(Line.ask(cluster.port(1), "AUTH admin new", "ACL LOAD")).containsOnly("+OK");
            assertThat(Line.ask(cluster.port(3), "AUTH admin new", "ACL USERS"))
                    .containsExactly("+OK", "admin,default,eve");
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
    void aNewPasswordIsThatOfAllNodesAndTheOnlyOneThatLetsANodeJoin() throws Exception {
        List<String> passwords = new ArrayList<>(List.of("old", "old", "old", "new"));
        try (var cluster = QuorateCluster.start(3, folder, node -> List.of("requirepass=" + passwords.get(node)))) {
            cluster.stop(2);
            assertThat(Line.ask(cluster.port(0), "AUTH old", "CONFIG SET requirepass new")
                            .getLast())
                    .startsWith("-UNCERTAIN the change is made, but not confirmed by n3:");
            assertThat(Line.ask(cluster.port(1), "AUTH old", "AUTH new")).containsExactly(WRONG, "+OK");
            assertThat(Stranger.refusal(cluster, folder, "requirepass=old"))
                    .contains("needs the present password of user default");
            cluster.stop(0);
            cluster.stop(1);

            cluster.begin(2);
            assertThat(Line.ask(cluster.port(2), "AUTH old", "HELLO 3 AUTH default old", "PING", "SHUTDOWN"))
                    .allMatch(reply -> reply.startsWith(USERS_UNKNOWN));
            passwords.set(0, "new");
            cluster.start(0);
            cluster.start(1);
            cluster.join();
            for (int node : List.of(0, 1, 3))
                assertThat(Line.ask(cluster.port(node), "AUTH old", "AUTH new")).containsExactly(WRONG, "+OK");
        }
    }

    @Test
    void aClusterWithUsersAndNoSecretTakesNoNewNodeAndAppliesAnEditOnce() throws Exception {
        String admin = "user default off\nuser admin on >a ~* &* +@all\n";
        Path file = Files.writeString(folder.resolve("users.acl"), admin + "user bo on >b\n");
        try (var cluster = QuorateCluster.start(2, folder, _ -> List.of("aclfile=" + file))) {
            assertThat(Stranger.refusal(cluster, folder)).contains("has users", "set cluster-secret-file");

            Files.writeString(file, admin + "user cy on >c\n");
            cluster.stop(0);
            cluster.start(0);
            assertThat(Line.ask(cluster.port(1), "AUTH bo b", "AUTH admin a", "ACL DELUSER cy"))
                    .containsExactly(WRONG, "+OK", ":1");
            cluster.stop(1);
            cluster.start(1);
            assertThat(Line.ask(cluster.port(1), "PING", "AUTH admin a", "ACL USERS"))
                    .containsExactly(NOAUTH, "+OK", "admin,default");

            cluster.stop(1);
            Files.writeString(file, admin + "user cy on +nonsense\n");
            assertThatThrownBy(() -> cluster.start(1)).hasMessageContaining("users.acl, line 3");
        }
    }

    @Test
    @Timeout(300)
    void anEditOfASharedFileCountsFromWhatAnyNodeHasApplied() throws Exception {
        String admin = "user default off\nuser admin on >a ~* &* +@all\n";
        String carol = "user carol on >c\n";
        Path file = Files.writeString(folder.resolve("users.acl"), admin);
        try (var cluster = QuorateCluster.start(3, folder, _ -> List.of("aclfile=" + file))) {
            for (String way : List.of("ACL LOAD", "ACL SAVE")) {
                Files.writeString(file, way.equals("ACL LOAD") ? admin + carol : admin);
                assertThat(Line.ask(cluster.port(0), "AUTH admin a", "ACL SETUSER carol on >c", way))
                        .containsOnly("+OK");
                Files.writeString(file, admin);
                restart(cluster, 1);
                assertThat(Line.ask(cluster.port(0), "AUTH carol c")).as(way).containsExactly(WRONG);
            }

            Files.writeString(file, admin + carol);
            restart(cluster, 0);
            assertThat(Line.ask(cluster.port(0), "AUTH admin a", "ACL DELUSER carol"))
                    .containsExactly("+OK", ":1");
            Files.writeString(file, admin + carol + "user dan on >d\n");
            restart(cluster, 1);
            assertThat(Line.ask(cluster.port(1), "AUTH carol c", "AUTH dan d")).containsExactly(WRONG, "+OK");

            // A node that has missed an edit cannot tell that the next one takes a password back.
            cluster.stop(2);
            Files.writeString(file, admin + "user dan on >d >other\nuser eve on >e\n");
            assertThat(Line.ask(cluster.port(0), "AUTH admin a", "ACL LOAD", "AUTH dan other"))
                    .endsWith("+OK");
            Files.writeString(file, admin + "user dan on >d\n");
            assertThatThrownBy(() -> cluster.start(2)).hasMessageContaining("an edit that it has missed");
            Line.ask(cluster.port(0), "AUTH admin a", "ACL LOAD");
            cluster.start(2);
            assertThat(Line.ask(cluster.port(2), "AUTH dan other", "AUTH eve e", "AUTH dan d"))
                    .containsExactly(WRONG, WRONG, "+OK");
        }
    }

    @Test
    @Timeout(300)
    void aRevocationIsNeitherUndoneByAnOldFileNorTakenForDoneWhileANodeIsAway() throws Exception {
        String admin = "user default off\nuser admin on >a ~* &* +@all\n";
        IntFunction<Path> file = node -> folder.resolve("users-" + node + ".acl");
        for (int node = 0; node < 3; node++) Files.writeString(file.apply(node), admin + "user bo on >b\n");
        try (var cluster = QuorateCluster.start(3, folder, node -> List.of("aclfile=" + file.apply(node)))) {
            Files.writeString(file.apply(0), admin);
            assertThat(Line.ask(cluster.port(0), "AUTH admin a", "ACL LOAD")).containsOnly("+OK");
            restart(cluster, 1);
            assertThat(Line.ask(cluster.port(1), "AUTH admin a", "ACL LOAD").getLast())
                    .startsWith("-ERR no user has changed, because this node's aclfile is older");
            assertThat(Line.ask(cluster.port(1), "AUTH bo b")).containsExactly(WRONG);
            Files.writeString(file.apply(1), admin);
            assertThat(Line.ask(cluster.port(1), "AUTH admin a", "ACL LOAD")).containsOnly("+OK");

            cluster.stop(2);
            // Until the node is known to be down, any such command answers -UNCERTAIN.
            String reply;
            do
                reply = Line.ask(cluster.port(0), "AUTH admin a", "CLIENT KILL TYPE pubsub")
                        .getLast();
            while (!reply.equals(":0"));
            assertThat(Line.ask(cluster.port(0), "AUTH admin a", "CLIENT KILL USER default")
                            .getLast())
                    .startsWith("-UNCERTAIN node n3 does not answer");
        }
    }

    private static void restart(QuorateCluster cluster, int node) throws Exception {
        cluster.stop(node);
        cluster.start(node);
    }

    @Test
    @Timeout(300)
    void theFirstPasswordOfAnOpenClusterIsSharedOnlyWithAllNodesInReach() throws Exception {
        List<String> first = new ArrayList<>();
        try (var cluster = QuorateCluster.start(3, folder, node -> node == 0 ? first : List.of())) {
            cluster.stop(2);
            first.add("requirepass=p");
            restart(cluster, 0);
            assertThat(Line.ask(cluster.port(0), "PING", "AUTH p")).containsExactly(NOAUTH, "+OK");
            assertThat(Line.ask(cluster.port(0), "AUTH p", "ACL SETUSER anna").getLast())
                    .startsWith("-ERR this change needs all nodes");
            assertThat(Line.ask(cluster.port(1), "PING")).containsExactly("+PONG");

            cluster.begin(2);
            await().until(() -> Line.ask(cluster.port(2), "PING").contains(NOAUTH));
            assertThat(Line.ask(cluster.port(2), "PING", "AUTH p")).containsExactly(NOAUTH, "+OK");
        }
    }

    @Test
    @Timeout(300)
    void ofTwoFoundersWithDifferentUsersOneEnds() throws Exception {
        List<String> peers = List.of("127.0.0.1:" + FreePorts.next(), "127.0.0.1:" + FreePorts.next());
        List<RunningNode> nodes = new ArrayList<>();
        try {
            for (String peer : peers) {
                String name = "n" + nodes.size();
                nodes.add(RunningNode.start(
                        folder.resolve(name),
                        "name=" + name,
                        "shards=1",
                        "direct-port=-1",
                        "join=" + String.join(",", peers),
                        "peer-port=" + peer.substring(peer.indexOf(':') + 1),
                        "user=default off",
                        "user=admin on >" + name + " +@all"));
            }
            var status = new CompletableFuture<Integer>();
            for (RunningNode each : nodes)
                Thread.startVirtualThread(() -> status.complete(each.node().awaitEnd()));
            assertThat(status.get()).isOne();
        } finally {
            for (RunningNode each : nodes) each.node().stop();
            for (RunningNode each : nodes) each.node().awaitEnd();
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
                await().until(() -> Line.ask(cluster.port(0), "PING").contains("+PONG"));
                assertThat(early.ask("$8\r\nSHUTDOWN")).startsWith("-LOADING");
                assertThat(early.ask("PING")).isEqualTo("+PONG");
            }
        }
    }
}
