package io.quorate.core.shard;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.command.Command;
import io.quorate.core.command.Reply;
import io.quorate.core.command.ReplySize;
import io.quorate.core.identity.User;
import io.quorate.core.rule.Rules;
import io.quorate.core.shard.env.ReplyMemory;
import io.quorate.core.shard.request.Client;
import io.quorate.core.shard.request.Connection;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Many clients ask for large replies at once, and read them only when the test says so.
class ReplyMemoryTest {
    private static final int CLIENTS = 30;
    private static final String VALUE = "v".repeat(500);
    /// A reply with so many values is not small.
    private static final int VALUES = 200;

    private static final long REPLY_BYTES_MAX = VALUES * 1_400L;
    private static final long LIMIT_BYTES = 300_000;
    private static final String MGET = "MGET" + " a".repeat(VALUES);

    /// Clients whose replies count as unread, as on a server.
    private static final class Readers {
        final List<Reply> heard = new ArrayList<>();
        private final Shard shard;
        private final ReplyMemory memory;
        private long unreadBytes;

        Readers(Shard shard) {
            this.shard = shard;
            memory = shard.replyMemory();
            memory.limit(LIMIT_BYTES);
        }

        Connection say(String... lines) {
            Connection connection = shard.connect(new Reader(), Connection.Kind.PLAIN);
            for (String line : lines) shard.receive(connection, Talker.words(line));
            return connection;
        }

        void read() {
            memory.unread(-unreadBytes);
            unreadBytes = 0;
        }

        /// Lets the clients read until all have their replies, and checks the memory on the way.
        void readAll(Runnable work) {
            for (int i = 0; i < 2 * CLIENTS; i++) {
                work.run();
                assertThat(memory.bytes()).isLessThan(LIMIT_BYTES + REPLY_BYTES_MAX);
                read();
            }
            assertThat(heard).filteredOn(Readers::isLarge).hasSize(CLIENTS);
            assertThat(memory.bytes()).isZero();
            assertThat(memory.isCrowded()).isFalse();
        }

        static boolean isLarge(Reply reply) {
            return ReplySize.of(reply) > ReplyMemory.SMALL_BYTES;
        }

        private final class Reader implements Client {
            @Override
            public void reply(Reply reply) {
                heard.add(reply);
                unreadBytes += ReplySize.of(reply);
                memory.unread(ReplySize.of(reply));
            }

            @Override
            public User user() {
                return User.DEFAULT;
            }
        }
    }

    @Test
    void aCommandAboutTheNodeWaitsAheadOfItsOnlyRunOnceItsReplyWasLarge() {
        var runs = new AtomicInteger();
        Command listing = Command.named("listing").arity(1).does(_ -> {
            runs.incrementAndGet();
            return Reply.bulk(VALUE.repeat(VALUES));
        });
        Node node = Node.serving(Node.CONFIG, listing);
        var readers = new Readers(node.shard);
        for (int i = 0; i < CLIENTS; i++) readers.say("LISTING");
        readers.readAll(node::tick);
        assertThat(runs).hasValue(CLIENTS);
    }

    private static Node withData() {
        Node node = Node.serving();
        node.given("SET a " + VALUE, "SADD set " + VALUE);
        for (int i = 0; i < VALUES; i++) node.given("RPUSH list " + VALUE);
        return node;
    }

    @ParameterizedTest
    @CsvSource({
        "MGET,true",
        "MGET,false",
        "LRANGE list 0 -1,true",
        "LRANGE list 0 -1,false",
        "SRANDMEMBER set -200,true"
    })
    void largeRepliesAreMadeInTurn(String request, boolean isWarm) {
        Node node = withData();
        node.store.isWarm = isWarm;
        var readers = new Readers(node.shard);
        for (int i = 0; i < CLIENTS; i++) readers.say(request.equals("MGET") ? MGET : request);
        readers.readAll(node::tick);
    }

    @Test
    void aWriteWhoseReplyWaitsIsAppliedOnce() {
        Node node = withData();
        var readers = new Readers(node.shard);
        for (int i = 0; i < CLIENTS; i++) readers.say("MULTI", "INCR count", MGET, "EXEC");
        readers.readAll(node::tick);
        assertThat(node.connect().say("GET count").lastHeard()).isEqualTo(String.valueOf(CLIENTS));
    }

    @Test
    void blockedReadersAreAnsweredInTurn() {
        Node node = Node.serving();
        var readers = new Readers(node.shard);
        for (int i = 0; i < CLIENTS; i++) readers.say("XREAD BLOCK 0 STREAMS s $");
        node.rest();
        node.connect().say("XADD s *" + " f v".repeat(1_200));
        readers.readAll(node::tick);
    }

    @Test
    void smallRepliesPassTheLine() {
        Node node = withData();
        var readers = new Readers(node.shard);
        for (int i = 0; i < CLIENTS; i++) readers.say(MGET);
        node.rest();
        assertThat(readers.memory.waitingCount()).isPositive();
        assertThat(node.connect().say("MGET a a a a").heard()).hasSize(1);
    }

    @Test
    void aLineThatDoesNotMoveIsRefusedWithTheNameOfTheLimit() {
        Node node = withData();
        var readers = new Readers(node.shard);
        for (int i = 0; i < CLIENTS; i++) readers.say(MGET);
        node.rest();
        Node.Session last =
                node.connect().say("MULTI").say("INCR count").say(MGET).say("EXEC");
        for (int i = 0; i < 16; i++) node.rest();
        assertThat(last.lastHeard()).startsWith("OVERLOADED").contains("limits.clients-bytes", "nothing was done");
        assertThat(last.say("GET count").lastHeard()).isEqualTo("nil");
    }

    @Test
    void clientsThatLeaveTakeNoMemory() {
        Node node = withData();
        node.store.isWarm = false;
        var readers = new Readers(node.shard);
        List<Connection> all = Stream.generate(() -> readers.say("SET b 1", "LRANGE list 0 -1"))
                .limit(CLIENTS)
                .toList();
        for (int i = 0; i < CLIENTS; i++) node.store.step();
        all.forEach(node.shard::disconnect);
        node.rest();
        readers.read();
        assertThat(readers.memory.bytes()).isZero();
        assertThat(readers.memory.isCrowded()).isFalse();
    }

    @Test
    void aReplyThatRepeatsAValueBeyondTheLimitOnReadsIsRefused() {
        Node node = Node.serving(Node.CONFIG.withReadBytesMax(16 << 20));
        node.given("SADD set " + VALUE);
        assertThat(node.connect().say("SRANDMEMBER set -50000").lastHeard()).contains("may answer at most");
    }

    @Test
    void forwardedRepliesWaitAtTheLeaderWhileTheirClientsDoNotRead() {
        var cluster = new ShardCluster(Rules.ALL).lead(1, 1);
        cluster.node(1).connect().say("SET a " + VALUE);
        cluster.rest();
        ReplyMemory leader = cluster.node(1).shard.replyMemory();
        leader.limit(LIMIT_BYTES);
        var readers = new Readers(cluster.node(2).shard);
        for (int i = 0; i < CLIENTS; i++) readers.say(MGET);
        readers.readAll(() -> {
            cluster.rest(Duration.ofMillis(100));
            assertThat(leader.bytes()).isLessThan(LIMIT_BYTES + REPLY_BYTES_MAX);
        });
        assertThat(leader.bytes()).isZero();
    }

    @ParameterizedTest
    @ValueSource(strings = {"BLPOP %s 0", "WATCH %s"})
    void aLeaderRefusesForwardedRequestsForManyKeysWhileSuchRequestsFillItsMemory(String form) {
        var cluster = new ShardCluster(Rules.ALL).lead(1, 1);
        cluster.node(1).shard.replyMemory().limit(LIMIT_BYTES);
        IntFunction<ClusterNode.Session> asking = keyCount -> {
            String keys = IntStream.range(0, keyCount).mapToObj(i -> "{a}" + i).collect(Collectors.joining(" "));
            ClusterNode.Session client = cluster.node(2).connectPlain();
            client.say(form.formatted(keys));
            cluster.rest();
            return client;
        };
        ClusterNode.Session first = asking.apply((int) (2 * LIMIT_BYTES / Connection.NAME_BYTES));
        assertThat(first.heard()).isSubsetOf("OK");
        assertThat(asking.apply(17).lastHeard()).startsWith("OVERLOADED the leader of these keys has no memory");
        assertThat(asking.apply(16).heard()).isSubsetOf("OK");

        first.leave();
        cluster.rest();
        assertThat(asking.apply(17).heard()).isSubsetOf("OK");
    }
}
