package io.quorate.core.shard;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.rule.Rules;
import io.quorate.core.shard.multi.MultiState;
import io.quorate.core.shard.partition.RowStats;
import io.quorate.core.shard.request.Connection;
import io.quorate.core.shard.session.SessionState;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/// The figures of connections and keys in `CLIENT LIST` and `INFO`.
class ConnectionFiguresTest {
    private final Node node = Node.serving();

    @Test
    void aTransactionIsCountedUntilItEnds() {
        Node.Session client = node.connect();
        Connection connection = client.connection;
        assertThat(MultiState.of(connection).queuedCount()).isEqualTo(-1);
        client.say("WATCH a b").say("MULTI");
        assertThat(MultiState.isOpen(connection)).isTrue();
        assertThat(MultiState.of(connection).queuedCount()).isZero();
        assertThat(MultiState.of(connection).watchedCount()).isEqualTo(2);
        client.say("GET a");
        assertThat(MultiState.of(connection).queued())
                .noneMatch(part -> part.command().mayWrite());
        client.say("SET a 1");
        assertThat(MultiState.of(connection).queuedCount()).isEqualTo(2);
        assertThat(MultiState.of(connection).queued())
                .anyMatch(part -> part.command().mayWrite());
        node.shard.reset(connection);
        assertThat(MultiState.isOpen(connection)).isFalse();
        assertThat(MultiState.of(connection).queued())
                .noneMatch(part -> part.command().mayWrite());
        assertThat(MultiState.of(connection).watchedCount()).isZero();
    }

    @Test
    void requestsWithoutAReplyAreCounted() {
        Node.Session client = node.connect().say("SET a 1").say("GET a");
        assertThat(client.connection.unansweredCount()).isEqualTo(2);
        node.settle();
        assertThat(client.connection.unansweredCount()).isZero();
    }

    @Test
    void eachConnectionHasItsOwnNumberAndKind() {
        var talker = new Talker();
        Connection plain = node.shard.connect(talker, Connection.Kind.PLAIN);
        Connection remote = node.shard.connect(talker, Connection.Kind.REMOTE);
        assertThat(plain.id()).isPositive().isNotEqualTo(remote.id());
        assertThat(plain.kind()).isEqualTo(Connection.Kind.PLAIN);
        assertThat(plain.client()).isSameAs(talker);
        assertThat(plain.isNode()).isFalse();
        assertThat(remote.isNode()).isTrue();
    }

    @Test
    void aResetForgetsTheLevelAndTheReceipt() {
        var cluster = new ShardCluster(Rules.ALL).lead(1, 1);
        ClusterNode.Session client = cluster.node(1).connect().say("CONSISTENCY eventual", "SET k v");
        cluster.settle();
        SessionState.of(client.connection).readCopies(true);
        assertThat(SessionState.of(client.connection).readsCopies()).isTrue();
        assertThat(SessionState.of(client.connection).receipt()).isPresent();
        cluster.node(1).shard.reset(client.connection);
        assertThat(SessionState.of(client.connection).readsCopies()).isFalse();
        assertThat(SessionState.of(client.connection).receipt()).isEmpty();
        assertThat(client.say("CONSISTENCY").lastHeard()).isEqualTo("table");
    }

    @Test
    void keysAreCountedWithAndWithoutADeadline() {
        Node cached = Node.serving(
                new ShardConfig(ShardConfig.Durability.FSYNC, 1 << 20, 1 << 20, 1 << 20, Duration.ofSeconds(1)));
        Node.Session client =
                cached.connect().say("SET a 1").say("SET b 2 EX 100").say("SET c 3 EX 100");
        cached.settle();
        assertThat(cached.shard.rows().overlayBytes()).isPositive();
        cached.rest();
        client.say("GET a");
        cached.settle();
        RowStats rows = cached.shard.rows();
        assertThat(rows.keyCount()).isEqualTo(3);
        assertThat(rows.expiringCount()).isEqualTo(2);
        assertThat(rows.ledKeyCount()).isEqualTo(3);
        assertThat(rows.ledExpiringCount()).isEqualTo(2);
        assertThat(rows.overlayBytes()).isZero();
        assertThat(rows.cachedRowCount()).isPositive();
        assertThat(rows.cacheBytes()).isPositive();
    }

    @Test
    void eachKeyOfAClusterIsLedOnOneNode() {
        var cluster = new ShardCluster(Rules.ALL).lead(1, 1);
        cluster.node(1).connect().say("SET k v", "SET l v EX 100");
        cluster.rest();
        RowStats leader = cluster.node(1).shard.rows();
        RowStats follower = cluster.node(2).shard.rows();
        assertThat(leader.ledKeyCount()).isEqualTo(2);
        assertThat(leader.ledExpiringCount()).isEqualTo(1);
        assertThat(follower.keyCount()).isEqualTo(2);
        assertThat(follower.expiringCount()).isEqualTo(1);
        assertThat(follower.ledKeyCount()).isZero();
        assertThat(follower.ledExpiringCount()).isZero();
    }
}
