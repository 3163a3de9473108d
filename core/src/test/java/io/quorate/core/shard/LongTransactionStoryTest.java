package io.quorate.core.shard;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.rule.Rules;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Transactions of many commands on a large collection of another node. `#` stands for a number.
class LongTransactionStoryTest {
    private static final int ELEMENTS = 1_000;
    private static final int COMMANDS = 400;

    /// Passes of all frames. A fetch takes two, and a commit about a dozen.
    private static final int PASSES_MAX = 50;

    private record Outcome(String replies, List<String> contents, int passCount) {}

    /// @param other a key that each second command writes: in the partition of `a`, or in the other one
    private static Outcome run(String fill, String command, String read, String other) {
        ShardCluster cluster = new ShardCluster(Rules.ALL, _ -> SpanningMap.with())
                .lead(1, 1, 2)
                .lead(2, 1, 3);
        ClusterNode.Session session = cluster.node(1).connectPlain();
        String[] parts = fill.split(" a ", 2);
        session.say(parts[0] + " a "
                + IntStream.range(0, ELEMENTS)
                        .mapToObj(i -> parts[1].replace("#", Integer.toString(2 * i)))
                        .collect(Collectors.joining(" ")));
        session.say("MULTI");
        for (int i = 0; i < COMMANDS; i++)
            session.say("INCR " + other, command.replace("#", Integer.toString(i * 37 % ELEMENTS)));
        cluster.rest();
        int heard = session.heard().size();
        session.say("EXEC");
        int passCount = 0;
        for (; session.heard().size() == heard; passCount++) {
            assertThat(passCount).isLessThan(10 * COMMANDS);
            for (long id = 1; id <= 3; id++) cluster.work(id);
            cluster.node(1).env.aside.go();
            cluster.deliver();
        }
        String replies = session.lastHeard();
        session.say(read);
        cluster.rest();
        List<String> contents = new ArrayList<>(List.of(session.lastHeard().split("[\\[\\], ]+", -1)));
        contents.sort(null);
        return new Outcome(replies, contents, passCount);
    }

    @ParameterizedTest
    @CsvSource({
        "SADD a m#, SADD a m#, SORT a ALPHA",
        "SADD a m#, SREM a m#, SORT a ALPHA",
        "HSET a f# #, HINCRBY a f# 1, HGETALL a",
        "ZADD a # m#, ZINCRBY a 501 m#, ZRANGE a 0 -1",
        "ZADD a # m#, ZRANK a m#, ZCARD a",
        "ZADD a # m#, ZPOPMIN a, ZRANGE a 0 -1",
        "RPUSH a e#, LPOP a, LRANGE a 0 -1",
        "RPUSH a e#, RPOP a, LRANGE a 0 -1",
        "RPUSH a e#, LSET a # new, LRANGE a 0 -1"
    })
    void manyCommandsTakeFewRoundTripsAndDoAsInOnePartition(String fill, String command, String read) {
        Outcome together = run(fill, command, read, "{a}n");
        Outcome apart = run(fill, command, read, "b");
        assertThat(apart.replies()).doesNotContain("ERR").isEqualTo(together.replies());
        assertThat(apart.contents()).isEqualTo(together.contents());
        assertThat(apart.passCount()).isLessThan(PASSES_MAX);
    }
}
