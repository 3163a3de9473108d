package io.quorate.sim.cluster.all;

import static io.quorate.sim.workload.LuaCode.script;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.core.command.Reply;
import io.quorate.core.control.placement.Rearrangement;
import io.quorate.core.node.metadata.NodeConfig;
import io.quorate.core.publish.Kind;
import io.quorate.core.publish.Subscriber;
import io.quorate.core.rule.Rule;
import io.quorate.core.rule.Rules;
import io.quorate.core.table.PipelineOrder;
import io.quorate.sim.cluster.harness.Draws;
import io.quorate.sim.cluster.story.Story;
import io.quorate.sim.fault.WireMessage;
import io.quorate.sim.workload.Replies;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.function.IntSupplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// Stories of pipelines over several partitions.
class OrderStoryTest {
    private static final int KEYS = 12;
    private static final long LOOK_NANOS = 20_000;
    private static final String MGET = "MGET " + String.join(" ", each(KEYS, i -> "k" + i));

    private static Story story(Rules rules, PipelineOrder order) {
        var story = new Story(
                rules,
                run -> {
                    run.useShards(2, 2);
                    return Draws.founding(run.chance(), 3, 8);
                },
                NodeConfig.DEFAULT);
        story.request(new Rearrangement.OrderPipelines(order));
        story.awaitRest();
        return story;
    }

    private static String[] each(int count, IntFunction<String> line) {
        return IntStream.range(0, count).mapToObj(line).toArray(String[]::new);
    }

    /// The replies to a pipeline.
    private static List<String> askAll(StoryClient client, String... lines) {
        client.replies.clear();
        client.ask(lines);
        return List.copyOf(client.replies);
    }

    private static void needs(Rule rule, Consumer<Rules> story) {
        story.accept(Rules.ALL);
        assertThatThrownBy(() -> story.accept(Rules.without(rule))).isInstanceOf(AssertionError.class);
    }

    @Test
    void nobodySeesALaterWriteWithoutAnEarlierOne() {
        needs(Rule.CONNECTION_KEEPS_ORDER, rules -> countInOrder(story(rules, PipelineOrder.CONNECTION)));
    }

    @Test
    void withTheOrderKeyWritesOvertakeEachOther() {
        assertThatThrownBy(() -> countInOrder(story(Rules.ALL, PipelineOrder.KEY)))
                .hasMessageContaining("not sorted");
    }

    /// Short pipelines wait, and long ones share transactions.
    private static void countInOrder(Story story) {
        List<StoryClient> clients = StoryClient.atEachShard(story);
        for (int round = 0; round < 30; round++) {
            StoryClient writer = clients.get(round % clients.size());
            writer.replies.clear();
            int count = 2 + round % (KEYS - 1);
            for (String line : each(count, i -> "INCR k" + i)) writer.send(line);
            while (writer.replies.size() < count) {
                String seen =
                        clients.get((round + 1 + round / 7) % clients.size()).ask(MGET);
                assertThat(numbers(seen)).isSortedAccordingTo(Comparator.reverseOrder());
            }
        }
    }

    private static List<Integer> numbers(String array) {
        return Arrays.stream(array.split(",", -1))
                .map(value -> Integer.parseInt("0" + value.replaceAll("\\D", "")))
                .toList();
    }

    @Test
    void aScriptWithAnUndeclaredKeyKeepsItsPlaceHoweverOftenItHasStayedHome() {
        needs(Rule.SCRIPT_KEEPS_ORDER, rules -> {
            for (StoryClient client : StoryClient.atEachShard(story(rules, PipelineOrder.KEY))) {
                client.ask(each(20, _ -> "EVAL " + script("SET A1 script") + " 1 home home"));
                for (int i = 0; i < KEYS; i++) {
                    String key = "k" + i;
                    client.ask("EVAL " + script("SET A1 script") + " 1 home " + key, "SET " + key + " later");
                    assertThat(client.ask("GET " + key)).contains("later");
                }
            }
        });
    }

    /// The split turns the `MSET` into a transaction, so the `LPUSH` behind it is slow to run again.
    @Test
    void aBlockingPopFollowsAWriteThatAMoveHasSentBack() {
        needs(Rule.CONNECTION_TURNS_IN_ORDER, rules -> {
            Story story = story(rules, PipelineOrder.CONNECTION);
            story.ask("TABLE CREATE t partition=range");
            story.awaitRest();
            List<StoryClient> clients = StoryClient.atEachShard(story);
            for (int i = 0; i < clients.size(); i++) clients.get(i).ask("LPUSH t:" + i + " stale");
            Runnable release = holdForwarded(story, "fresh");
            for (int i = 0; i < clients.size(); i++)
                List.of("MSET t:00 fresh t:99 fresh", "LPUSH t:" + i + " fresh", "BLPOP t:" + i + " 0")
                        .forEach(clients.get(i)::send);

            assertThat(story.ask("TABLE SPLIT t t:3")).isEqualTo(Reply.OK);
            story.pass(10); // longer than a refused request is offered again
            release.run();
            story.await(() -> clients.stream().allMatch(client -> client.replies.size() == 4));

            assertThat(clients.stream().map(client -> client.replies.getLast()))
                    .allMatch(reply -> reply.contains("fresh"));
        });
    }

    /// The messages that reach a client's shard from now on.
    private static List<Reply> subscribe(StoryClient client) {
        List<Reply> messages = new ArrayList<>();
        client.shard
                .services()
                .exchange()
                .subscriptions()
                .subscribe(new Subscriber(messages::add), Kind.CHANNEL, new byte[] {'c'});
        return messages;
    }

    @Test
    void aLostTransactionPublishesNothing() {
        needs(Rule.MESSAGE_AWAITS_COMMIT, rules -> {
            Story story = story(rules, PipelineOrder.CONNECTION);
            List<Reply> messages = subscribe(StoryClient.atEachShard(story).getFirst());
            story.run.fleet().cutOff(story.node(1).id(), true, true);
            for (String script : each(KEYS, i -> "EVAL " + script("INCR K1", "PUBLISH c m") + " 1 k" + i))
                StoryClient.atEachShard(story).getFirst().send(script);
            story.pass(8);
            assertThat(numbers(StoryClient.atEachShard(story).getLast().ask(MGET)))
                    .containsOnly(0);
            assertThat(messages).isEmpty();
        });
    }

    @Test
    void theMessageOfAForwardedRequestKeepsItsPlace() {
        needs(Rule.MESSAGE_RETURNS_WITH_REPLIES, rules -> {
            Story story = story(rules, PipelineOrder.KEY);
            StoryClient client = StoryClient.atEachShard(story).getFirst();
            List<Reply> messages = subscribe(client);
            Runnable release = story.run
                    .fleet()
                    .network()
                    .hold(sent -> sent.protocol() != WireMessage.Protocol.ROUTE && has(sent, "early"));
            for (int i = 0; i < KEYS; i++)
                client.ask("MULTI", "INCR k" + i, "PUBLISH c early" + 2 * i, "EXEC", "PUBLISH c " + (2 * i + 1));
            release.run();
            story.pass(1);

            assertThat(messages.stream()
                            .map(message -> numbers(payloadOf(message)).getLast()))
                    .hasSize(2 * KEYS)
                    .isSorted();
        });
    }

    private static String payloadOf(Reply message) {
        return Replies.toString(((Reply.Push) message).elements().getLast());
    }

    /// Holds back the forwarded requests and their replies that contain a text.
    ///
    /// @return lets them arrive
    private static Runnable holdForwarded(Story story, String text) {
        return story.run
                .fleet()
                .network()
                .hold(sent -> sent.protocol() == WireMessage.Protocol.ROUTE && has(sent, text));
    }

    private static boolean has(WireMessage message, String text) {
        return new String(message.frame(), StandardCharsets.ISO_8859_1).contains(text);
    }

    @Test
    void aReadThatPublishesIsNotRepeatedIfItsReplyIsLost() {
        needs(Rule.MESSAGE_IS_NOT_REPEATED, rules -> {
            Story story = story(rules, PipelineOrder.CONNECTION);
            story.ask("SET k precious");
            var _ = holdForwarded(story, "precious");
            List<StoryClient> clients = StoryClient.atEachShard(story);
            List<Reply> messages = subscribe(clients.getFirst());
            story.pass(1);
            for (StoryClient client : clients)
                List.of("MULTI", "GET k", "PUBLISH c m", "EXEC").forEach(client::send);
            story.await(() -> clients.stream().allMatch(client -> client.replies.size() == 4));

            assertThat(messages).hasSameSizeAs(clients);
            assertThat(clients).anyMatch(client -> client.replies.getLast().startsWith("-UNCERTAIN"));
        });
    }

    @Test
    void aConnectionWaitsWhileManyBytesOfItsMessagesDo() {
        Story story = story(Rules.ALL, PipelineOrder.CONNECTION);
        for (StoryClient client : StoryClient.atEachShard(story)) {
            client.ask("DEL k");
            List<Reply> messages = subscribe(client);
            Runnable release = story.run.fleet().network().hold(sent -> sent.protocol() == WireMessage.Protocol.LOG);
            for (int i = 0; i < 8; i++)
                client.send("EVAL " + script("INCR K1", "PUBLISH c A1", "PUBLISH c A1", "PUBLISH c A1") + " 1 k "
                        + "x".repeat(100_000));
            story.run.runUntil(story.run.nowNanos() + Story.SECOND / 10);
            StoryClient other = StoryClient.atEachShard(story).getFirst();
            other.send("INCRBY k 0");
            story.run.runUntil(story.run.nowNanos() + Story.SECOND / 20);
            release.run();
            story.pass(1);

            assertThat(other.replies)
                    .as("scripts that ran before the first commit")
                    .containsExactly(":4");
            assertThat(client.replies).hasSize(9).noneMatch(reply -> reply.startsWith("-"));
            assertThat(messages.size()).isEqualTo(24);
        }
    }

    @Test
    void theMessageOfAScriptOutlivesItsClient() {
        Story story = story(Rules.ALL, PipelineOrder.CONNECTION);
        List<Reply> messages = subscribe(StoryClient.atEachShard(story).getFirst());
        for (StoryClient client : StoryClient.atEachShard(story)) {
            client.send("EVAL " + script("INCR K1", "PUBLISH c m") + " 1 k");
            story.run.runUntil(story.run.nowNanos() + 10 * LOOK_NANOS);
            client.connection.close();
        }
        story.pass(1);
        assertThat(messages)
                .isNotEmpty()
                .hasSize(numbers(StoryClient.atEachShard(story).getLast().ask("GET k"))
                        .getFirst());
    }

    @Test
    void theMessageOfATransactionOverPartitionsOutlivesItsClient() {
        Story story = story(Rules.ALL, PipelineOrder.CONNECTION);
        List<StoryClient> clients = StoryClient.atEachShard(story);
        List<Reply> messages = subscribe(clients.getLast());
        BooleanSupplier hasIntents = () -> clients.stream()
                .anyMatch(each -> each.shard.shard().transactions().waits().intentCount() > 0);
        List.of("MULTI", "MSET a 1 b 1 c 1", "PUBLISH c m", "EXEC").forEach(clients.getFirst()::send);
        assertThat(story.run.await(hasIntents, Story.SECOND, LOOK_NANOS)).isTrue();
        assertThat(story.run.await(() -> !hasIntents.getAsBoolean(), Story.SECOND, LOOK_NANOS))
                .isTrue();
        assertThat(messages).isEmpty();
        clients.getFirst().connection.close();
        story.pass(1);
        assertThat(messages).hasSize(1);
    }

    @Test
    void aLongPipelineTakesFewCommits() {
        Story story = story(Rules.ALL, PipelineOrder.CONNECTION);
        StoryClient client = StoryClient.atEachShard(story).getFirst();
        String[] writes = each(500, i -> "SET k" + i + " " + i);
        long began = story.run.nowNanos();
        for (String write : writes) client.ask(write);
        long singly = story.run.nowNanos() - began;

        began = story.run.nowNanos();
        assertThat(askAll(client, writes)).hasSize(500).containsOnly("+OK");
        assertThat(story.run.nowNanos() - began).isLessThan(singly / 10);
    }

    @Test
    void aCrowdedShardRunsShortPipelinesOfWritesSingly() {
        Story story = story(Rules.ALL, PipelineOrder.CONNECTION);

        assertThat(sharesBeside(story, 5, 60)).isTrue();
        assertThat(sharesBeside(story, 6, 60)).isFalse();
        assertThat(sharesBeside(story, 6, 200)).isTrue();
    }

    /// True if a pipeline of writes shares a transaction while other connections of its shard wait.
    private static boolean sharesBeside(Story story, int otherCount, int writeCount) {
        List<StoryClient> clients = StoryClient.atEachShard(story);
        StoryClient client = clients.getFirst();
        List<StoryClient> others = Stream.generate(() -> new StoryClient(story, client.process, client.shard))
                .limit(otherCount)
                .toList();
        // Scripts may write, so each waits for the one before. Real writes would soon wait for the log instead.
        // Reads would sometimes wait for the disk.
        for (StoryClient other : others)
            List.of(each(1000, i -> "EVAL " + script("ECHO K1") + " 1 other" + i))
                    .forEach(other::send);
        List.of(each(writeCount, i -> "INCR k" + i)).forEach(client::send);
        BooleanSupplier hasIntents = () -> clients.stream()
                .anyMatch(each -> each.shard.shard().transactions().waits().intentCount() > 0);
        assertThat(story.run.await(
                        () -> hasIntents.getAsBoolean() || client.replies.size() == writeCount,
                        10 * Story.SECOND,
                        LOOK_NANOS))
                .isTrue();
        boolean shares = hasIntents.getAsBoolean();
        others.forEach(other -> other.connection.close());
        story.pass(1);
        return shares;
    }

    @Test
    void sharedRequestsGetTheRepliesThatTheyGetSingly() {
        List<String> lines = new ArrayList<>();
        for (int i = 0; i < 40; i++) {
            String a = "{t" + i % 7 + "}%a" + i % 5;
            String b = "%b" + i % 3;
            lines.addAll(List.of("INCR " + a, "RPUSH " + b + " " + i, "LPOP " + a, "MGET " + a + " " + b));
            lines.addAll(List.of("MULTI", "INCR " + a, "INCR " + b, "SADD %s " + i, "EXEC", "LLEN " + b));
            if (i % 9 == 0) lines.addAll(List.of("SET " + a, "MULTI", "EXEC", "MULTI", "NOPE", "INCR " + a, "EXEC"));
            if (i % 11 == 0) lines.addAll(List.of("SELECT " + i % 2, "MULTI", "INCR " + a, "DISCARD", "DEL " + a));
        }
        lines.add("SELECT 0");
        for (PipelineOrder order : PipelineOrder.values()) {
            StoryClient client =
                    StoryClient.atEachShard(story(Rules.ALL, order)).getLast();
            List<String> singly = lines.stream()
                    .map(line -> client.ask(line.replace("%", "one")))
                    .toList();
            assertThat(askAll(client, each(lines.size(), i -> lines.get(i).replace("%", "all"))))
                    .isEqualTo(singly);
        }
    }

    @Test
    void aRefusedRequestDoesNotFailItsNeighbours() {
        Story story = story(Rules.ALL, PipelineOrder.CONNECTION);
        story.ask("TABLE CREATE full max-bytes=1mib");
        StoryClient client = StoryClient.atEachShard(story).getFirst();
        for (int i = 0; client.ask("SET full:" + i + " " + "x".repeat(100_000)).equals("+OK"); i++)
            assertThat(i).isLessThan(100);

        List<String> replies = askAll(client, each(41, i -> i == 20 ? "SET full:more v" : "INCR k" + i));
        assertThat(replies.get(20)).startsWith("-OOM");
        assertThat(Collections.frequency(replies, ":1")).isEqualTo(40);
    }

    @Test
    void aWaiterGetsTheElementBeforeALaterPopOfThePipeline() {
        needs(Rule.SHARING_SPARES_WAITERS, rules -> {
            Story story = story(rules, PipelineOrder.CONNECTION);
            List<StoryClient> clients = StoryClient.atEachShard(story);
            StoryClient waiter = clients.getLast();
            waiter.send("BLPOP queue 0");
            story.pass(1);
            List<String> lines = new ArrayList<>(List.of(each(30, i -> "INCR k" + i)));
            lines.addAll(List.of("RPUSH queue job", "LPOP queue"));

            assertThat(clients.getFirst().ask(lines.toArray(String[]::new))).doesNotContain("job");
            story.await(() -> !waiter.replies.isEmpty());
            assertThat(waiter.replies.getFirst()).contains("job");
        });
    }

    @Test
    void noRequestRunsTwiceIfTheNetworkFailsDuringItsSharedTransaction() {
        needs(Rule.SHARED_DOUBT_IS_UNCERTAIN, rules -> {
            Story story = story(rules, PipelineOrder.CONNECTION);
            List<StoryClient> clients = StoryClient.atEachShard(story);
            StoryClient client = clients.getFirst();
            IntSupplier intentCount = () -> clients.stream()
                    .mapToInt(each -> each.shard.shard().transactions().waits().intentCount())
                    .sum();
            for (String line : each(KEYS, i -> "INCR k" + i)) client.send(line);
            assertThat(story.run.await(() -> intentCount.getAsInt() > 0, Story.SECOND, LOOK_NANOS))
                    .isTrue();
            assertThat(story.run.await(() -> intentCount.getAsInt() == 0, Story.SECOND, LOOK_NANOS))
                    .isTrue();
            story.run.fleet().cutOff(story.node(1).id(), true, true);
            story.pass(6);
            story.run.fleet().network().healCuts();
            story.await(() -> client.replies.size() == KEYS);
            List<String> replies = List.copyOf(client.replies);
            story.awaitRest();

            assertThat(numbers(client.ask(MGET))).containsOnly(1);
            assertThat(replies.getLast()).startsWith("-UNCERTAIN");
        });
    }

    @Test
    void theRequestsToASaltedKeyStayInOrderWithTheOrderKey() {
        Story story = story(Rules.ALL, PipelineOrder.KEY);
        story.ask("TABLE CREATE s salt=5");
        story.awaitRest();
        StoryClient client = StoryClient.atEachShard(story).getFirst();
        for (String key : each(KEYS, i -> "s:" + i)) {
            assertThat(client.ask("SADD " + key + " a", "EXISTS " + key)).isEqualTo(":1");
            assertThat(client.ask("MULTI", "SREM " + key + " a", "EXEC", "SISMEMBER " + key + " a"))
                    .isEqualTo(":0");
        }
    }

    @Test
    void aLongPipelineOnASaltedKeyTakesFewCommits() {
        Story story = story(Rules.ALL, PipelineOrder.CONNECTION);
        story.ask("TABLE CREATE s salt=5");
        story.awaitRest();
        StoryClient client = StoryClient.atEachShard(story).getFirst();
        for (String write : List.of("COUNTER ADD s:counter ", "SADD s:set ")) {
            long began = story.run.nowNanos();
            for (int i = 1; i <= 50; i++) client.ask(write + -i);
            long singly = story.run.nowNanos() - began;

            began = story.run.nowNanos();
            client.ask(each(500, i -> write + i));
            assertThat(story.run.nowNanos() - began).as(write).isLessThan(singly);
        }
        assertThat(askAll(client, "GET s:counter", "SCARD s:set")).containsExactly("123475", ":550");
    }
}
