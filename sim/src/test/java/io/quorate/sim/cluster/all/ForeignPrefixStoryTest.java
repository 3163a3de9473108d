package io.quorate.sim.cluster.all;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.acl.Account;
import io.quorate.core.acl.Accounts;
import io.quorate.core.command.Reply;
import io.quorate.core.control.metadata.LayoutPolicy;
import io.quorate.core.identity.User;
import io.quorate.core.partition.KeySpan;
import io.quorate.core.rule.Rules;
import io.quorate.core.wire.ByteSource;
import io.quorate.sim.cluster.story.Story;
import io.quorate.sim.workload.Replies;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A user who may read only the keys `mine*` does not learn the gathered prefixes of other users.
class ForeignPrefixStoryTest {
    private static final String SECRET = "hush";

    /// Half of these keys are gathered.
    private static final List<String> KEYS = Stream.of("mine-a", "mine-b")
            .flatMap(prefix -> IntStream.range(0, 12).mapToObj(i -> prefix + i))
            .toList();

    private final Story story = Story.of(Rules.ALL, LayoutPolicy.SPREAD, 2);
    private final List<StoryClient> clients = StoryClient.atEachShard(story);
    private final StoryClient admin = StoryClient.atEachShard(story).getFirst();
    private int requestCount;

    ForeignPrefixStoryTest() {
        List<byte[]> rules = Stream.of("~mine*", "+@all").map(KeySpan::bytes).toList();
        Accounts accounts = Accounts.OPEN.with(Account.restore("few", rules));
        for (StoryClient client : clients) {
            client.shard.shard().rights().follow(() -> accounts);
            client.connection.logIn(new User("few"));
        }
        admin.ask("MSET" + KEYS.stream().map(key -> " " + key + " v").collect(Collectors.joining()));
        gather("ADD default mine-a " + SECRET + "-key");
    }

    private void gather(String change) {
        assertThat(admin.ask("GATHER " + change)).isEqualTo("+OK");
        story.awaitRest();
    }

    /// Sends a request of the user to the next shard.
    private Reply ask(String... words) {
        Reply reply = clients.get(requestCount++ % clients.size()).call(List.of(words));
        assertThat(Replies.toString(reply)).doesNotContain(SECRET);
        return reply;
    }

    private List<String> tokens(String options) {
        return Replies.elements(ask(("BULK PLAN MATCH mine*" + options).split(" ", -1))).stream()
                .map(partition -> Replies.toString(Replies.elements(partition).getLast()))
                .toList();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", " SNAPSHOT"})
    void aBulkReadHasEachKeyOnceAndNamesNoPrefix(String options) {
        List<String> keys = new ArrayList<>();
        for (String token : tokens(options)) {
            assertThat(KeySpan.bound(Base64.getUrlDecoder().decode(token.replace("@", ""))))
                    .doesNotContain(SECRET);
            String cursor = "0";
            do {
                List<Reply> page = Replies.elements(ask("BULK", "READ", token, cursor, "COUNT", "2"));
                var rows = new ByteSource(KeySpan.bytes(Replies.toString(page.get(1))));
                while (rows.remaining() > 0) {
                    rows.getByte(); // the type: a string
                    keys.add(KeySpan.bound(rows.getSized()));
                    rows.getSized();
                }
                cursor = Replies.toString(page.getFirst());
            } while (!cursor.equals("0"));
        }
        assertThat(keys).containsExactlyInAnyOrderElementsOf(KEYS);
    }

    @Test
    void aBulkReadIsRefusedOnceThePrefixesHaveChanged() {
        List<String> snapshot = tokens(" SNAPSHOT");
        assertThat(snapshot.stream().map(token -> Replies.toString(ask("ASOF", token, "GET", "mine-a0"))))
                .containsOnlyOnce("v");
        String token = tokens("").getFirst();
        String cursor = Replies.toString(
                Replies.elements(ask("BULK", "READ", token, "0", "COUNT", "1")).getFirst());

        gather("ADD default mine-b");

        assertThat(Stream.of(
                        ask("BULK", "READ", token, cursor),
                        ask("BULK", "READ", snapshot.getFirst(), "0"),
                        ask("ASOF", snapshot.getFirst(), "GET", "mine-a0")))
                .allSatisfy(reply -> assertThat(Replies.toString(reply)).contains("plan again", "%R~*"));
    }

    @Test
    void aFeedEndsInFrontOfAFlushThatNamesPrefixes() {
        assertThat(admin.ask("TABLE ALTER default changes=1h")).isEqualTo("+OK");
        story.awaitRest();
        String start = cursorOf(ask("CHANGES", "default", "NOW", "MATCH", "mine*"));
        admin.ask("SET mine-before 1", "FLUSHALL", "SET mine-after 1");
        story.pass(1);

        Reply before = ask("CHANGES", "default", start, "MATCH", "mine*");
        assertThat(Replies.toString(before)).contains("mine-before").doesNotContain("flush", "mine-after");
        assertThat(Replies.toString(ask("CHANGES", "default", cursorOf(before), "MATCH", "mine*")))
                .startsWith("-NOPERM")
                .contains("%R~*");
        assertThat(admin.ask("CHANGES default " + cursorOf(before)))
                .contains("flush", SECRET, "mine-after")
                .doesNotContain("mine-before");
    }

    private static String cursorOf(Reply changes) {
        return Replies.toString(Replies.elements(changes).getFirst());
    }
}
