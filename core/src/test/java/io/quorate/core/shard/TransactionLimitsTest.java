package io.quorate.core.shard;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.partition.HashSlot;
import io.quorate.core.rule.Rules;
import io.quorate.core.shard.request.Address;
import io.quorate.core.shard.request.Connection;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

/// Transactions and requests that must not be carried out.
class TransactionLimitsTest {
    private static final int VALUE_BYTES = 20 << 20;

    @Test
    void aTransactionHasABoundedSize() {
        Node node = Node.serving();
        Node.Session client = node.connect().say("MULTI");
        // The same bytes each time, so that the test needs little memory.
        byte[][] large = {ascii("SET"), ascii("k"), new byte[VALUE_BYTES]};
        for (int i = 0; i < 5; i++) node.shard.receive(client.connection, large);
        client.say("EXEC");
        assertThat(client.heard())
                .startsWith("OK", "QUEUED", "QUEUED", "QUEUED", "QUEUED")
                .hasSize(7);
        assertThat(client.heard().get(5)).isEqualTo("ERR transaction is larger than 100663296 bytes, use smaller ones");
        assertThat(client.lastHeard()).startsWith("EXECABORT");
    }

    private static byte[] ascii(String word) {
        return word.getBytes(StandardCharsets.US_ASCII);
    }

    /// Between its two reigns, the node has tried in vain to take over. What another leader wrote before that is part
    /// of its log by then.
    @Test
    void aWatchDoesNotOutliveTheReignIfATakeoverFailsMeanwhile() {
        var cluster = new ShardCluster(Rules.ALL).lead(1, 1);
        var client = cluster.node(1).connect().say("SET k v", "WATCH k");
        cluster.settle();
        cluster.lead(2, 2);
        cluster.node(2).connect().say("SET k other");
        cluster.rest();
        cluster.isolate(1);
        cluster.handToItselfAlone(3, 1);
        cluster.settle();
        cluster.heal();
        cluster.lead(4, 1);
        client.say("MULTI", "SET k mine", "EXEC", "GET k");
        cluster.settle();
        assertThat(client.heard().subList(4, 6)).containsExactly("nil", "other");
    }

    /// The other node sends the refused request again, and those behind it must not overtake it.
    @Test
    void requestsOfAnotherNodeBehindARefusedOneAreRefusedToo() {
        var cluster = new ShardCluster(Rules.ALL).lead(1, 1);
        var talker = new Talker();
        Shard shard = cluster.node(2).shard;
        Connection connection = shard.connect(talker, Connection.Kind.REMOTE);
        int partition = ShardCluster.partitionOf(HashSlot.of(ascii("k")));
        shard.receive(connection, Talker.words("SET k 1"), new Address(partition, 1, 0));
        cluster.lead(2, 2);
        shard.receive(connection, Talker.words("SET k 2"), new Address(partition, 2, 0));
        cluster.settle();
        assertThat(talker.heard).hasSize(2).doesNotContain("OK");
    }
}
