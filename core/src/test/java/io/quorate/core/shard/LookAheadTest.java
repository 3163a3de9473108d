package io.quorate.core.shard;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.rule.Rules;
import io.quorate.core.store.HandStore;
import io.quorate.core.store.Key;
import java.util.List;
import org.junit.jupiter.api.Test;

class LookAheadTest {
    private static List<String> expected(HandStore store) {
        return store.expected.stream()
                .map(Key::ofHead)
                .map(key -> key.database() + ":" + key)
                .toList();
    }

    @Test
    void theKeysOfQueuedRequestsAreExpectedOnce() {
        Node node = Node.serving();
        node.connect().say("SET hot 1");
        node.settle();
        node.store.isWarm = false;
        var client = node.connect();
        List.of("GET a", "GET b", "GET hot", "GET", "NOSUCH x", "ZDIFF 9 y", "MGET c d")
                .forEach(client::say);
        node.settle();
        assertThat(expected(node.store)).containsExactly("0:b", "0:c", "0:d");
        assertThat(client.heard()).hasSize(7);
    }

    @Test
    void aLongPipelineIsLookedAtInPortions() {
        Node node = Node.serving();
        node.store.isWarm = false;
        var client = node.connect();
        for (int i = 0; i < 200; i++) client.say("GET k" + i);

        assertThat(node.store.expected).hasSize(LookAhead.REQUESTS_MAX);
        node.settle();
        assertThat(expected(node.store)).hasSize(199).doesNotHaveDuplicates();
    }

    @Test
    void theLeaderLooksAtRequestsThatAnotherNodeHasForwarded() {
        var cluster = new ShardCluster(Rules.ALL).lead(1, 1);
        cluster.node(1).store.isWarm = false;
        cluster.node(1).store.holdBack("fetch");
        var client = cluster.node(2).connectPlain();
        client.connection.select(3);
        client.say("GET {t}a", "GET {t}b", "GET {t}c");
        cluster.settle();
        cluster.node(1).store.letGo();
        cluster.rest();
        assertThat(expected(cluster.node(1).store)).containsExactly("3:{t}b", "3:{t}c");
        assertThat(client.heard()).containsExactly("nil", "nil", "nil");
    }
}
