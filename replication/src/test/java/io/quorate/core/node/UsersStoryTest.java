package io.quorate.core.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.control.metadata.Description;
import io.quorate.core.control.metadata.Newcomer;
import io.quorate.core.control.metadata.UserList;
import io.quorate.core.identity.FeatureLevel;
import io.quorate.core.node.admin.UserRequests;
import io.quorate.core.node.admin.UserRequests.Outcome;
import io.quorate.core.node.admin.UserRequests.Plan;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Test;

/// The users of a cluster of complete nodes, through crashes, cuts and failovers.
class UsersStoryTest {
    private static final Duration LONG = Duration.ofSeconds(60);

    private static Description newest(int number) {
        return HandNode.newcomer(number).description().at(FeatureLevel.CURRENT);
    }

    private static NodeCluster cluster(IntFunction<Description> descriptions) {
        var cluster =
                new NodeCluster(3, 1, number -> new Newcomer(HandNode.process(number), descriptions.apply(number)));
        cluster.runUntil(NodeCluster::isServing, LONG);
        return cluster;
    }

    /// Adds a rule to a user.
    private static UserRequests.Edit adding(String name, String rule) {
        return users -> {
            SortedMap<String, String> rules = users.rules();
            rules.merge(name, rule, (former, _) -> former + " " + rule);
            return new Plan.Make(rules, name.equals("default"));
        };
    }

    private static Outcome change(NodeCluster cluster, int node, UserRequests.Edit edit) {
        List<Outcome> outcomes = new ArrayList<>();
        cluster.node(node).users().ask(edit, outcomes::add);
        cluster.runUntil(_ -> !outcomes.isEmpty(), LONG);
        return outcomes.getFirst();
    }

    private static SortedMap<String, String> users(NodeCluster cluster, int node) {
        return cluster.metadata(node).users().rules();
    }

    @Test
    void changesAtAllNodesAtOnceAllTakeEffectAndAreKnownEverywhereAtTheirReplies() {
        NodeCluster cluster = cluster(UsersStoryTest::newest);
        List<String> done = new ArrayList<>();
        for (int i = 0; i < 30; i++) {
            String rule = "~" + i + ":*";
            cluster.node(1 + i % 3).users().ask(adding("anna", rule), outcome -> {
                assertThat(outcome).isEqualTo(new Outcome.Made(List.of()));
                for (int node = 1; node <= 3; node++)
                    assertThat(users(cluster, node).get("anna")).contains(rule);
                done.add(rule);
            });
        }
        cluster.runUntil(_ -> done.size() == 30, Duration.ofSeconds(2));
        assertThat(users(cluster, 1).getOrDefault("anna", "").split(" ", -1)).containsExactlyInAnyOrderElementsOf(done);
    }

    @Test
    void aRestartedNodeKnowsNoUsersUntilAMajorityHasToldIt() {
        NodeCluster cluster = cluster(UsersStoryTest::newest);
        change(cluster, 1, adding("anna", "on"));
        cluster.crash(3);
        assertThat(change(cluster, 1, adding("default", "off"))).isEqualTo(new Outcome.Made(List.of("n3")));
        cluster.cut(3, 1);
        cluster.cut(3, 2);
        cluster.restart(3);
        cluster.run(Duration.ofSeconds(10));
        assertThat(cluster.node(3).knowsUsers(true)).isFalse();
        cluster.heal();
        cluster.runUntil(it -> it.node(3).knowsUsers(true), LONG);
        assertThat(users(cluster, 3)).isEqualTo(Map.of("anna", "on", "default", "off"));
    }

    @Test
    void usersSurviveALossOfPowerEverywhereAndReachANewNode() {
        NodeCluster cluster = cluster(UsersStoryTest::newest);
        change(cluster, 2, adding("anna", "on"));
        for (int node = 1; node <= 3; node++) cluster.restart(node);
        cluster.join(4);
        for (int node = 4; node >= 1; node--) {
            Node each = cluster.node(node);
            boolean hadUsers = node < 4;
            cluster.runUntil(_ -> each.knowsUsers(hadUsers), LONG);
            assertThat(users(cluster, node)).isEqualTo(Map.of("anna", "on"));
        }
    }

    @Test
    void theDefaultUserStaysAsItIsWhileANodeHasNeverHeardOfUsers() {
        NodeCluster cluster = cluster(UsersStoryTest::newest);
        cluster.crash(3);
        cluster.run(Duration.ofSeconds(10));
        assertThat(change(cluster, 1, adding("anna", "on"))).isEqualTo(new Outcome.Made(List.of("n3")));
        assertThat(change(cluster, 1, adding("default", "off")))
                .isInstanceOfSatisfying(
                        Outcome.Refused.class, it -> assertThat(it.reason()).endsWith("start or remove n3"));
        cluster.restart(3);
        cluster.runUntil(NodeCluster::isServing, LONG);
        assertThat(change(cluster, 1, adding("default", "off"))).isEqualTo(new Outcome.Made(List.of()));
    }

    @Test
    void aNodeThatHasJustStartedDoesNotCountAStoppedOneAsInReach() {
        for (String user : List.of("default", "anna")) {
            NodeCluster cluster = cluster(UsersStoryTest::newest);
            cluster.crash(3);
            cluster.restart(1);
            cluster.runUntil(it -> it.node(1).knowsUsers(false), LONG);
            assertThat(change(cluster, 1, adding(user, "off")))
                    .isInstanceOf(user.equals("default") ? Outcome.Refused.class : Outcome.Made.class);
            assertThat(cluster.metadata(1).users().isKnownToAll()).isFalse();
        }
    }

    @Test
    void noNodeServesBeforeTheUsersOfOneFounderAreThere() {
        NodeCluster cluster = cluster(number -> number == 2 ? newest(2).bringingUsers() : newest(number));
        cluster.run(Duration.ofSeconds(5));
        for (int node = 1; node <= 3; node++)
            assertThat(cluster.node(node).knowsUsers(false)).isFalse();
        change(cluster, 2, adding("default", "off"));
        cluster.runUntil(it -> it.node(1).knowsUsers(false) && it.node(3).knowsUsers(false), LONG);
    }

    @Test
    void aChangeWithoutAMajorityIsUncertainAndOneOverALimitIsRefused() {
        NodeCluster cluster = cluster(UsersStoryTest::newest);
        assertThat(change(cluster, 1, adding("anna", "x".repeat(UserList.USER_CHARS_MAX))))
                .isEqualTo(new Outcome.Refused("a user with 65540 bytes of name and rules (must be at most 65536)"));
        assertThat(cluster.metadata(1).users()).isEqualTo(UserList.NONE);
        cluster.crash(2);
        cluster.crash(3);
        assertThat(change(cluster, 1, adding("anna", "on"))).isInstanceOf(Outcome.Uncertain.class);
    }

    @Test
    void throughCrashesAndCutsEachChangeIsMadeAtMostOnceAndAsItsReplySays() {
        int madeCount = 0;
        for (long seed = 1; seed <= 4; seed++) madeCount += storm(seed);
        assertThat(madeCount).isGreaterThan(60);
    }

    /// @return number of changes that were acknowledged
    private static int storm(long seed) {
        var random = new SplittableRandom(seed);
        NodeCluster cluster = cluster(UsersStoryTest::newest);
        change(cluster, 1, adding("anna", "on"));
        SortedMap<String, Outcome> outcomes = new TreeMap<>();
        List<String> made = new ArrayList<>();
        // What each restarted process has to know before it lets a client in.
        SortedMap<Integer, List<String>> owed = new TreeMap<>();
        for (int step = 0; step < 120; step++) {
            int node = 1 + random.nextInt(3);
            String rule = "~" + step;
            switch (random.nextInt(16)) {
                case 0 -> {
                    cluster.restart(node);
                    owed.put(node, List.copyOf(made));
                }
                case 1 -> cluster.cut(node, 1 + node % 3);
                case 2, 3 -> cluster.heal();
                default ->
                    cluster.node(node).users().ask(adding("anna", rule), outcome -> {
                        outcomes.put(rule, outcome);
                        if (outcome instanceof Outcome.Made) made.add(rule);
                    });
            }
            cluster.run(Duration.ofMillis(random.nextBoolean() ? random.nextInt(4) : random.nextInt(1_500)));
            owed.forEach((restarted, rules) -> {
                if (!cluster.node(restarted).knowsUsers(true)) return;
                assertThat(rulesAt(cluster, restarted)).as("seed %d", seed).containsAll(rules);
            });
        }
        cluster.heal();
        cluster.run(Duration.ofSeconds(20));
        cluster.runUntil(NodeCluster::isServing, LONG);
        List<String> rules = rulesAt(cluster, 1);
        assertThat(rules).as("seed %d", seed).doesNotHaveDuplicates().containsAll(made);
        outcomes.forEach((rule, outcome) -> {
            if (outcome instanceof Outcome.Refused)
                assertThat(rules).as("seed %d", seed).doesNotContain(rule);
        });
        return made.size();
    }

    private static List<String> rulesAt(NodeCluster cluster, int node) {
        return List.of(users(cluster, node).getOrDefault("anna", "").split(" ", -1));
    }
}
