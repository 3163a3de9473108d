package io.quorate.core.shard;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.core.command.Reply;
import io.quorate.core.identity.NodeId;
import io.quorate.core.log.Position;
import io.quorate.core.shard.request.Receipt;
import io.quorate.core.table.LeaderlessFigures;
import io.quorate.core.table.ReadLevel;
import io.quorate.core.wire.ByteSink;
import io.quorate.core.wire.ByteSource;
import io.quorate.core.wire.MalformedException;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

/// Receipts on their way from the node that answered to the client.
class ReceiptTest {
    private static final NodeId ONE = new NodeId(1);
    private static final NodeId TWO = new NodeId(2);

    private static final Receipt WRITE =
            new Receipt("t", ReadLevel.LINEARIZABLE, new Position(3, 40), OptionalLong.of(0), ONE, List.of(ONE, TWO));
    private static final Receipt READ =
            new Receipt("a,b", ReadLevel.EVENTUAL, Position.START, OptionalLong.empty(), TWO, List.of());

    private static byte[] encoded(Receipt receipt) {
        var sink = new ByteSink(64);
        receipt.encode(sink);
        return sink.toByteArray();
    }

    @Test
    void aReceiptIsReadAsItWasWritten() {
        for (Receipt receipt : List.of(WRITE, READ)) {
            var source = new ByteSource(encoded(receipt));
            assertThat(Receipt.decode(source)).isEqualTo(receipt);
            assertThat(source.remaining()).isZero();
        }
    }

    @Test
    void aPartOfAReceiptIsMalformed() {
        byte[] whole = encoded(WRITE);
        for (int length = 0; length < whole.length; length++) {
            var part = new ByteSource(Arrays.copyOf(whole, length));
            assertThatThrownBy(() -> Receipt.decode(part)).isInstanceOf(MalformedException.class);
        }
    }

    @Test
    void aClientReadsNamesOfNodesAndNilForAnUnknownAge() {
        var client = new Talker();
        client.reply(WRITE.reply(node -> "node-" + node.value(), Optional.empty(), Reply.bulk("a")));
        client.reply(READ.reply(NodeId::toString, Optional.empty(), Reply.bulk("b")));
        assertThat(client.heard)
                .containsExactly(
                        "table=t level=linearizable version=3-40 stale-at-most-ms=0 answered-by=node-1"
                                + " acknowledged-by=[node-1, node-2] session=a",
                        "table=a,b level=eventual version=0-0 stale-at-most-ms=nil answered-by=n2 acknowledged-by=[]"
                                + " session=b");
    }

    @Test
    void theReceiptOfATableWithoutLeadersHasItsFigures() {
        var figures = new LeaderlessFigures();
        for (int i = 0; i < 4; i++) figures.predicted(i == 0 ? 3_000_000 : 0);
        figures.measured(true);
        figures.hints(new NodeId(3), 40);
        figures.hints(new NodeId(2), 2);
        figures.differ(7, 1_500_000_000);
        var client = new Talker();
        client.reply(READ.reply(NodeId::toString, Optional.of(figures), Reply.bulk("c")));
        assertThat(client.heard.getFirst())
                .endsWith("stale-reads-predicted=0.250 stale-reads-measured=1.000 usually-found-after-ms=3.001"
                        + " waiting-hints=42 differing-rows=7 equal-in-ms=1500 conflicts-per-second=0.000"
                        + " discards-per-second=0.000");
    }
}
