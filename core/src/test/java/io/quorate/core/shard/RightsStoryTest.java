package io.quorate.core.shard;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.acl.Account;
import io.quorate.core.acl.Accounts;
import io.quorate.core.identity.User;
import io.quorate.core.rule.Rules;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The user `u` in a cluster whose node 1 leads, while the nodes learn of changed rights at different times.
class RightsStoryTest {
    private static final String NO_KEY = "NOPERM No permissions to access a key";

    private final ShardCluster cluster = new ShardCluster(Rules.ALL).lead(1, 1);

    private void grant(String rules, long... nodes) {
        Accounts accounts = Accounts.OPEN.with(Account.restore("u", List.of(Talker.words(rules))));
        for (long node : nodes) cluster.node(node).shard.rights().follow(() -> accounts);
    }

    private ClusterNode.Session userAt(long node, String... lines) {
        ClusterNode.Session client = cluster.node(node).connectPlain();
        client.talker.user = new User("u");
        client.say(lines);
        cluster.rest();
        return client;
    }

    private List<String> asDefault(String... lines) {
        ClusterNode.Session client = cluster.node(3).connectPlain().say(lines);
        cluster.rest();
        return client.heard();
    }

    @Test
    void aLeaderThatDoesNotKnowTheUserDoesNothing() {
        grant("~* +@all", 2);
        String unknown = "TRYAGAIN the leader does not know user 'u': nothing was done";
        assertThat(userAt(2, "SET k v", "MULTI", "SET k v", "EXEC", "DBSIZE", "BLPOP list 0")
                        .heard())
                .containsExactly(unknown, "OK", "QUEUED", unknown, unknown, unknown);
        assertThat(asDefault("GET k")).containsExactly("nil");
    }

    @Test
    void aLeaderRefusesWhatItKnowsToBeForbidden() {
        grant("~* +@all", 2);
        grant("~{a}1 +@all", 1);
        assertThat(userAt(2, "SET {a}2 v", "MULTI", "SET {a}1 v", "SET {a}2 v", "EXEC")
                        .heard())
                .satisfies(heard -> assertThat(heard.getFirst()).isEqualTo(NO_KEY))
                .last()
                .asString()
                .startsWith("[OK, NOPERM ACLs rules changed between");
        assertThat(asDefault("GET {a}1", "GET {a}2")).containsExactly("v", "nil");
    }

    @Test
    void partsAndPrefixesThatANodeAddsNeedNoRights() {
        asDefault("SET a 1");
        grant("~* +keys +randomkey +mget +get +multi +exec +consistency -at -after", 1, 2, 3);
        assertThat(userAt(2, "KEYS *", "RANDOMKEY", "MGET a b c", "MULTI", "GET a", "EXEC")
                        .heard())
                .containsExactly("[a]", "a", "[1, nil, nil]", "OK", "QUEUED", "[1]");
        assertThat(userAt(2, "CONSISTENCY linearizable", "GET a", "CONSISTENCY eventual", "MGET a b c")
                        .heard())
                .containsExactly("OK", "1", "OK", "[1, nil, nil]");
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2})
    void aClientThatHasLostItsRightLeavesTheElementToTheNext(long node) {
        grant("~list +@all", 1, 2, 3);
        ClusterNode.Session first = userAt(node, "BLPOP list 0");
        ClusterNode.Session second = cluster.node(3).connectPlain().say("BLPOP list 0");
        cluster.settle();
        grant("~other +@all", 1, 2, 3);
        asDefault("RPUSH list a");
        assertThat(first.heard()).containsExactly(NO_KEY);
        assertThat(second.heard()).containsExactly("[list, a]");
    }

    @Test
    void aClientWhoseRightIsLostDuringAFailoverTakesNothing() {
        grant("~list +@all", 1, 2, 3);
        ClusterNode.Session client = userAt(2, "BLPOP list 0");
        grant("~other +@all", 1, 2, 3);
        cluster.lead(2, 3).rest();
        assertThat(asDefault("RPUSH list a", "LLEN list")).containsExactly("1", "1");
        assertThat(client.heard()).containsExactly(NO_KEY);
    }

    @Test
    void theEndOfAWaitNeedsNoRight() {
        grant("~list +blpop", 1, 2, 3);
        assertThat(userAt(2, "BLPOP list 0.1", "BLPOP list 0.1").heard()).containsExactly("nil", "nil");
        ClusterNode.Session client = userAt(2, "BLPOP list 3");
        cluster.lead(2, 3).rest().rest();
        assertThat(client.heard()).containsExactly("nil");
    }

    @Test
    void aRuleAboutATableHoldsAtEveryNode() {
        grant("%T~fast +@all", 1, 2, 3);
        assertThat(userAt(2, "SET fast:a 1", "SET slow:a 1", "SET fast 1").heard())
                .containsExactly("OK", NO_KEY, NO_KEY);
    }
}
