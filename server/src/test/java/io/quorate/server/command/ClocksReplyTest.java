package io.quorate.server.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.clocks.ClockTable;
import io.quorate.core.command.Reply;
import io.quorate.core.identity.NodeId;
import io.quorate.core.membership.ClockReading;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

class ClocksReplyTest {
    private final ClockTable table = new ClockTable(new TreeSet<>(), new TreeSet<>(), new TreeMap<>());

    /// Adds nodes that have all measured each other.
    private void measure(long... aheadMillis) {
        for (int from = 0; from < aheadMillis.length; from++) {
            var readings = new TreeMap<NodeId, ClockReading>();
            for (int to = 0; to < aheadMillis.length; to++) {
                long micros = 1_000 * (aheadMillis[to] - aheadMillis[from]);
                if (to != from) readings.put(new NodeId(to + 1L), new ClockReading(micros, 200, Optional.empty()));
            }
            table.nodes().add(new NodeId(from + 1L));
            table.answers().put(new NodeId(from + 1L), readings);
        }
    }

    private List<String> field(String name) {
        List<Reply> pairs = ((Reply.Pairs) new ClocksReply(table, node -> "n" + node.value(), 500).reply()).elements();
        int place = 0;
        while (!text(pairs.get(place)).equals(name)) place += 2;
        return ((Reply.Array) pairs.get(place + 1))
                .elements().stream().map(ClocksReplyTest::text).toList();
    }

    private static String text(Reply reply) {
        var bulk = (Reply.Bulk) reply;
        return new String(bulk.bytes(), bulk.offset(), bulk.length(), StandardCharsets.UTF_8);
    }

    @Test
    void oneNodeHasNothingToCompare() {
        measure(0);

        assertThat(field("findings")).containsExactly("There is one node, and no other clock to compare with.");
        assertThat(field("offsets")).isEmpty();
    }

    @Test
    void twoOutvotedNodesOfFiveAreNamed() {
        measure(0, 600_000, 3, -600_000, 0);

        assertThat(field("probably-wrong")).containsExactly("n2", "n4");
        assertThat(field("findings"))
                .containsExactly(
                        "The clock of n2 is probably wrong: it is 600000 ms ahead of a majority of the nodes.",
                        "The clock of n4 is probably wrong: it is 600000 ms behind a majority of the nodes.");
    }

    @Test
    void silentNodesAreNamedAndTheRestMayHaveNoMajority() {
        measure(0, 900);
        table.nodes().add(new NodeId(3));

        assertThat(field("probably-wrong")).isEmpty();
        assertThat(field("silent")).containsExactly("n3");
        assertThat(field("older")).isEmpty();
        assertThat(field("findings"))
                .containsExactly(
                        "The clock of n1 is 900 ms behind n2, and no majority says which is wrong.",
                        "n3 does not answer: its measurements are missing.");
    }
}
