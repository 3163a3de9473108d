package io.quorate.sim.cluster.all;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.command.Reply;
import io.quorate.core.control.metadata.PartitionId;
import io.quorate.core.identity.NodeId;
import io.quorate.core.node.metadata.NodeConfig;
import io.quorate.core.rule.Rules;
import io.quorate.core.shard.request.Connection;
import io.quorate.sim.cluster.harness.Draws;
import io.quorate.sim.cluster.node.OpenConnection;
import io.quorate.sim.cluster.story.Story;
import io.quorate.sim.workload.Replies;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Commands about many keys see or change one moment, while eight clients move keys between partitions.
@Tag("slow")
class MomentStoryTest {
    private static final int CLIENTS = 8;
    private static final int ROUNDS = 25;
    private static final long MILLI = Story.SECOND / 1_000;

    private final Story story = new Story(
            Rules.ALL,
            run -> {
                run.useShards(4, 4);
                return Draws.founding(run.chance(), 3, 8);
            },
            NodeConfig.DEFAULT);

    private final List<StoryClient> clients = StoryClient.atEachShard(story);
    private final StoryClient reader = clients.getLast();

    /// Has a client send one request after the other, each made from the reply before.
    private void loop(int client, int step, String last, BiFunction<Integer, String, String> request) {
        clients.get(client)
                .connection
                .send(request.apply(step, last), reply -> loop(client, step + 1, Replies.toString(reply), request));
    }

    /// Has each client rename its key for ever. A client whose key is deleted goes on in vain.
    private void rename(BiFunction<Integer, Integer, String> name) {
        for (int i = 0; i < CLIENTS; i++) {
            int client = i;
            story.ask("SET " + name.apply(client, 0) + " v");
            int[] done = {0};
            loop(client, 0, "", (_, last) -> {
                if (last.equals("+OK")) done[0]++;
                return "RENAME " + name.apply(client, done[0]) + " " + name.apply(client, done[0] + 1);
            });
        }
    }

    private void renameByHash() {
        rename((client, step) -> "k" + client + "-" + step);
    }

    /// The number that each reply is, or the number of its elements.
    private List<Long> sizes(String line) {
        List<Long> sizes = new ArrayList<>();
        for (int round = 0; round < ROUNDS; round++) {
            Reply reply = reader.call(List.of(line.split(" ", -1)));
            assertThat(reply).isNotInstanceOf(Reply.Error.class);
            sizes.add(reply instanceof Reply.Array(List<Reply> all) ? (long) all.size() : Replies.number(reply));
        }
        return sizes;
    }

    private static String words(int count, IntFunction<String> word) {
        return IntStream.range(0, count).mapToObj(word).collect(Collectors.joining(" "));
    }

    @Test
    void dbsizeAndKeysFindEachRenamedKeyOnce() {
        renameByHash();
        assertThat(sizes("DBSIZE")).containsOnly(8L);
        assertThat(sizes("KEYS k*")).containsOnly(8L);
    }

    @Test
    void leaderlessAndSaltedTablesLeaveTheOtherKeysTheirMoment() {
        story.ask("TABLE CREATE free replication=quorum");
        story.ask("TABLE CREATE hot salt=4");
        story.awaitRest();
        story.ask("SET free:1 v");
        for (int i = 0; i < 8; i++) story.ask("SADD hot:1 " + i);
        renameByHash();
        assertThat(sizes("DBSIZE")).containsOnly(10L);
        assertThat(sizes("KEYS *")).containsOnly(10L);
    }

    @Test
    void randomkeyFindsTheOnlyKey() {
        story.ask("SET k0 v");
        loop(0, 0, "", (step, _) -> "RENAME k" + step + " k" + (step + 1));
        for (int round = 0; round < 4 * ROUNDS; round++)
            assertThat(reader.ask("RANDOMKEY")).startsWith("k");
    }

    @Test
    void noKeySurvivesAFlush() {
        for (int i = 0; i < CLIENTS; i++) {
            String name = "k" + i + "-";
            loop(i, 0, "", (step, _) -> "RENAME " + name + step % 2 + " " + name + (step + 1) % 2);
        }
        for (int round = 0; round < ROUNDS; round++) {
            reader.ask("MSET " + words(CLIENTS, i -> "k" + i + "-0 v"));
            story.passNanos(20 * MILLI);
            assertThat(reader.ask(round % 2 == 0 ? "FLUSHALL" : "FLUSHDB")).isEqualTo("+OK");
            assertThat(reader.ask("EXISTS " + words(2 * CLIENTS, i -> "k" + i / 2 + "-" + i % 2)))
                    .isEqualTo(":0");
        }
    }

    @Test
    void locksShowsAChainOfLocksWithoutAGap() {
        // The client takes the next lock before it releases the last one, so it always has one or two.
        String[] tokens = {Replies.toString(story.ask("LOCK l0 600000")).substring(1), ""};
        loop(0, 0, "", (step, last) -> {
            int held = step / 2;
            if (step % 2 == 0) return "LOCK l" + (held + 1) + " 600000";
            tokens[(held + 1) % 2] = last.substring(1);
            return "UNLOCK l" + held + " " + tokens[held % 2];
        });
        for (int i = 0; i < 3; i++) assertThat(sizes("LOCKS")).isSubsetOf(1L, 2L);
    }

    @Test
    void aRangeOverPartitionsAndPagesFindsEachRenamedKeyOnce() {
        story.ask("TABLE CREATE t partition=range");
        story.awaitRest();
        story.ask("MSET " + words(1_200, i -> "t:f" + i + " v"));
        rename((client, step) -> (step % 2 == 0 ? "t:a" : "t:z") + client);
        assertThat(sizes("RANGE t - +")).containsOnly(1_208L);
        story.ask("TABLE SPLIT t t:m");
        assertThat(sizes("RANGE t - + REV WITHVALUES")).containsOnly(2 * 1_208L);
    }

    @Test
    void keysWithLeadersHaveOneMomentBesideOtherKeys() {
        story.ask("TABLE CREATE free replication=quorum");
        story.ask("TABLE CREATE lax read=eventual");
        story.awaitRest();
        rename((client, step) -> "k" + client + "-" + step % 2);
        String keys = words(2 * CLIENTS, i -> "k" + i / 2 + "-" + i % 2);
        assertThat(sizes("EXISTS free:1 " + keys)).containsOnly(8L);
        assertThat(sizes("TOUCH " + keys + " lax:1")).containsOnly(8L);
        assertThat(reader.ask("SET free:1 v", "DEL free:1 " + keys)).isEqualTo(":9");
        assertThat(reader.ask("DBSIZE")).isEqualTo(":0");
    }

    @Test
    void aPipelineKeepsItsOrderAroundCommandsAboutAllKeys() {
        reader.ask("SET a 1", "SET b 1", "DBSIZE", "SET c 1", "KEYS c", "FLUSHALL", "SET d 1", "DBSIZE", "RANDOMKEY");
        assertThat(reader.replies).containsExactly("+OK", "+OK", ":2", "+OK", "[c]", "+OK", "+OK", ":1", "d");
    }

    @Test
    void countsGoOnWhileATableMoves() {
        story.ask("TABLE CREATE t");
        story.ask("MSET " + words(500, i -> "t:f" + i + " v"));
        rename((client, step) -> "t:k" + client + "-" + step);
        StoryClient operator = clients.get(CLIENTS);
        operator.send("TABLE ALTER t partition=range");
        do assertThat(sizes("DBSIZE")).containsOnly(508L);
        while (operator.replies.isEmpty());
        assertThat(operator.replies).containsExactly("+OK");
    }

    @Test
    void listingsGoOnWhilePartitionsSplit() {
        renameByHash();
        StoryClient operator = clients.get(CLIENTS);
        for (String key : List.of("a", "b", "c", "d")) operator.send("TABLE SPLIT default " + key);
        while (operator.replies.size() < 4) {
            assertThat(reader.ask("DBSIZE")).isEqualTo(":8");
            assertThat(reader.ask("KEYS *").split(",", -1)).hasSize(8);
        }
        assertThat(operator.replies).containsOnly("+OK");
    }

    @Test
    void aScanReturnsEachKeyWhileItsTableMovesAndSplits() {
        story.ask("TABLE CREATE t");
        story.ask("MSET " + words(300, i -> "t:" + i + " v"));
        StoryClient operator = clients.getFirst();
        for (String line :
                List.of("TABLE ALTER t partition=range", "TABLE SPLIT t t:2", "TABLE ALTER t partition=hash"))
            operator.send(line);
        while (operator.replies.size() < 3) {
            List<String> found = new ArrayList<>();
            String cursor = "0";
            do {
                var page = (Reply.Array) reader.call(List.of("SCAN", cursor));
                cursor = Replies.toString(page.elements().getFirst());
                for (Reply key : ((Reply.Array) page.elements().getLast()).elements()) found.add(Replies.toString(key));
            } while (!cursor.equals("0"));
            assertThat(found).hasSize(300).doesNotHaveDuplicates();
        }
        assertThat(operator.replies).noneMatch(reply -> reply.startsWith("-"));
    }

    @Test
    void aListingLeavesExpiredKeysOut() {
        story.ask("MSET " + words(40, i -> i + " v"));
        for (int i = 0; i < 20; i++) reader.send("PEXPIRE " + i + " 300");
        story.await(() -> reader.replies.size() == 20);
        while (!sizes("KEYS *").contains(20L)) story.passNanos(MILLI);
        assertThat(reader.ask("EXISTS " + words(40, Integer::toString))).isEqualTo(":20");
    }

    @Test
    void aNodeThatHasMissedANewTableLeavesNoKeyOut() {
        NodeId late = story.node(3).id();
        var network = story.run.fleet().network();
        Runnable metadata = network.hold(it -> it.to().equals(late) && it.inLog(PartitionId.SYSTEM.code()) != null);
        story.run.fleet().cutOff(late, true, true);
        story.pass(10);
        assertThat(clients.getFirst().ask("TABLE CREATE t n=1 partition=one")).isEqualTo("+OK");
        story.ask("SET t:new v");
        network.healCuts();
        story.pass(3);
        for (String line : List.of("SCAN 0 COUNT 1000", "RANDOMKEY", "KEYS *"))
            assertThat(reader.ask(line)).as(line).containsAnyOf("t:new", "nothing was done");
        story.run.after(Story.SECOND, metadata);
        assertThat(reader.ask("SCAN 0 COUNT 1000")).isEqualTo("[0, [t:new]]");
    }

    @Test
    void theDirectPortCountsAndFlushesItsNodesPartitionsAtOneMoment() {
        var direct = new OpenConnection(reader.process, reader.shard, 0, Connection.Kind.DIRECT);
        List<Reply> replies = new ArrayList<>();
        story.ask("MSET " + words(48, i -> i + " v"));
        direct.send("KEYS *", replies::add);
        story.await(() -> !replies.isEmpty());
        List<String> own = ((Reply.Array) replies.removeFirst())
                .elements().stream().map(Replies::toString).toList();
        story.ask("DEL " + String.join(" ", own.subList(1, own.size())));
        loop(0, 0, "", (step, _) -> "RENAME " + own.get(step % own.size()) + " " + own.get((step + 1) % own.size()));
        for (int i = 0; i < 4 * ROUNDS; i++) direct.send("DBSIZE", replies::add);
        story.await(() -> replies.size() == 4 * ROUNDS);
        assertThat(replies).containsOnly(Reply.integer(1));
        direct.send("FLUSHALL", replies::add);
        story.await(() -> replies.contains(Reply.OK));
        assertThat(reader.ask("DBSIZE")).isEqualTo(":" + (48 - own.size()));
    }

    @Test
    void countsThatWaitForASilentLeaderDoNotStallTheOtherPartitions() {
        story.ask("TABLE CREATE alone n=1 partition=one");
        story.awaitRest();
        var silent = story.partitions("alone").getFirst().leader().orElseThrow().node();
        int client = silent.value() == 1 ? 4 : 0;
        story.node(silent).kill();
        loop(client, 0, "", (_, _) -> "DBSIZE");
        story.pass(10);
        long waited = 0;
        for (int i = 0; i < 200; i++) {
            long before = story.run.nowNanos();
            assertThat(clients.get(client + 1).ask("SET " + i + " v")).isEqualTo("+OK");
            waited += story.run.nowNanos() - before;
            story.passNanos(30 * MILLI);
        }
        assertThat(waited / 200).isLessThan(40 * MILLI);
        assertThat(clients.get(client + 1).ask("FLUSHALL")).contains("nothing was done");
        assertThat(clients.get(client + 1).ask("EXISTS " + words(200, Integer::toString)))
                .isEqualTo(":200");
    }
}
