package io.quorate.core.txn;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.core.command.Glob;
import io.quorate.core.command.keyspace.HeadFilter;
import io.quorate.core.identity.NodeId;
import io.quorate.core.log.Position;
import io.quorate.core.shard.hold.Hold;
import io.quorate.core.store.DatabaseCounts;
import io.quorate.core.store.Head;
import io.quorate.core.store.Page;
import io.quorate.core.store.RowKey;
import io.quorate.core.store.Scan;
import io.quorate.core.store.SpanRow;
import io.quorate.core.store.WriteSet;
import io.quorate.core.table.Ack;
import io.quorate.core.table.Demand;
import io.quorate.core.txn.TxnMessage.Header;
import io.quorate.core.wire.ByteSink;
import io.quorate.core.wire.ByteSource;
import io.quorate.core.wire.MalformedException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Neighbouring fields of the examples differ, so that a swap shows.
class TxnCodecTest {
    private static final Header HEADER = new Header(new TxnId(new NodeId(1), 2, 3), 4, 5);
    private static final String ENCODED_ID = "0000000000000001" + "02" + "03";
    private static final Grant GRANT = new Grant(6, 7);
    private static final RowKey FIRST = new RowKey(new byte[] {1, 'a'});
    private static final RowKey SECOND = new RowKey(new byte[] {1, 'b'});
    private static final DatabaseCounts COUNTS = DatabaseCounts.NONE.plus(3, null, Head.string(new byte[0]));

    private static Share share(long feeds) {
        List<WriteSet.Change> changes =
                List.of(new WriteSet.Change.Put(FIRST, new byte[] {8}), new WriteSet.Change.Delete(SECOND));
        return new Share(new WriteSet(0, 1, -1, changes), 2, COUNTS, feeds);
    }

    private static Needs needs(Optional<Whole> whole) {
        return new Needs(
                List.of(FIRST),
                List.of(SECOND, FIRST),
                List.of(new Scan(FIRST, SECOND, Scan.UNBOUNDED, Scan.ALL)),
                List.of(new Needs.Watch(FIRST, -9)),
                List.of(new Needs.Seen(new Position(10, 11), true), new Needs.Seen(new Position(12, 13), false)),
                whole);
    }

    private static TxnMessage read(Hold.Kind kind, boolean mayWait, Optional<Whole> whole, boolean isShared) {
        return new TxnMessage.Read(HEADER, GRANT, kind, mayWait, 300, 1L << 40, needs(whole), isShared);
    }

    private static TxnMessage shown(boolean isWatchBroken, Optional<SpanRow.Counts> counts, long latest) {
        var row = new Page.Row(FIRST, new byte[] {8}, 9);
        List<Page.@Nullable Row> rows = new ArrayList<>();
        rows.add(null);
        rows.add(row);
        List<Page> pages = List.of(new Page(List.of(row), Optional.of(SECOND)), Page.NOTHING);
        return new TxnMessage.Shown(HEADER, GRANT, 10, rows, pages, isWatchBroken, counts, latest);
    }

    private static List<TxnMessage> examples() {
        var listing = new Scan(FIRST, SECOND, 8, new HeadFilter(new Glob(new byte[] {'a', '*'}), -1, 9));
        return List.of(
                read(Hold.Kind.READ, true, Optional.empty(), false),
                read(Hold.Kind.WRITE, false, Optional.empty(), true),
                read(Hold.Kind.PAUSE, true, Optional.of(new Whole(-7, Optional.empty())), false),
                read(Hold.Kind.READ, false, Optional.of(new Whole(7, Optional.of(listing))), false),
                new TxnMessage.Release(HEADER, GRANT, new Demand(Ack.MAJORITY, true, true, false), List.of(FIRST)),
                new TxnMessage.Release(HEADER, GRANT, new Demand(Ack.MAJORITY, false, true, true), List.of()),
                new TxnMessage.Prepare(HEADER, GRANT, 0, 9, share(0)),
                new TxnMessage.Decide(HEADER, GRANT, Ack.ALL, List.of(0, 300), share(-5)),
                new TxnMessage.Finish(HEADER, 8, Ack.LEADER),
                new TxnMessage.Finish(HEADER, 8, Ack.MAJORITY),
                new TxnMessage.Mark(HEADER, GRANT, -8),
                new TxnMessage.Reserve(HEADER, GRANT, -8),
                new TxnMessage.Piece(HEADER, GRANT, share(0)),
                new TxnMessage.Abort(HEADER),
                new TxnMessage.Renew(HEADER),
                new TxnMessage.Ask(HEADER, 8, 9),
                new TxnMessage.Doubt(HEADER),
                new TxnMessage.Finished(HEADER, 8),
                new TxnMessage.Forget(HEADER),
                shown(true, Optional.empty(), 0),
                shown(false, Optional.of(new SpanRow.Counts(11, 12, COUNTS)), 13),
                new TxnMessage.Sized(HEADER, 1L << 40),
                new TxnMessage.Done(HEADER, new Position(8, 9), List.of(new NodeId(2), new NodeId(3))),
                new TxnMessage.Refused(HEADER, TxnMessage.Why.UNDECIDED, "ERR no"),
                new TxnMessage.Changed(HEADER, FIRST));
    }

    private static List<Class<?>> kindsOf(Class<?> type) {
        if (!type.isSealed()) return List.of(type);
        List<Class<?>> kinds = new ArrayList<>();
        for (Class<?> permitted : Objects.requireNonNull(type.getPermittedSubclasses()))
            kinds.addAll(kindsOf(permitted));
        return kinds;
    }

    @Test
    void everyKindOfMessageHasAnExample() {
        assertThat(kindsOf(TxnMessage.class))
                .allMatch(kind -> examples().stream().anyMatch(kind::isInstance));
    }

    @Test
    void everyMessageSurvivesItsEncoding() {
        for (TxnMessage message : examples()) {
            var sink = new ByteSink(64);
            TxnCodec.encode(message, sink);
            var source = new ByteSource(sink.toByteArray());
            assertThat(TxnCodec.decode(source))
                    .hasSameClassAs(message)
                    .usingRecursiveComparison()
                    .isEqualTo(message);
            assertThat(source.remaining()).as("left of %s", message).isZero();
        }
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "an unknown kind, 7f, ''",
        "an unknown acknowledgement level, 05, 0803",
        "a partition beyond the range of int, 0b, 8080808008",
        "an empty row key, 10, 00",
        "counts of a database that does not exist, 1f, 06070000000000000000000000000320010000"
    })
    void aMalformedMessageIsRefused(String why, String kind, String fields) {
        var sink = new ByteSink(64);
        TxnCodec.encode(new TxnMessage.Abort(HEADER), sink);
        String header = HexFormat.of().formatHex(sink.toByteArray()).substring(2);
        byte[] bytes = HexFormat.of().parseHex(kind + header + fields);
        assertThatThrownBy(() -> TxnCodec.decode(new ByteSource(bytes)), why).isInstanceOf(MalformedException.class);
    }

    // ---- Rows, which outlast an upgrade ----

    @Test
    void aDecisionKeepsItsFormat() {
        var decision = new Decision(HEADER.id(), List.of(0, 300));
        assertThat(HexFormat.of().formatHex(decision.encoded())).isEqualTo(ENCODED_ID + "0200ac02");
        assertThat(Decision.decode(decision.encoded())).isEqualTo(decision);
    }

    @Test
    void anIntentKeepsItsFormat() {
        var intent = new Intent(HEADER.id(), 4, 5, 6, 7, List.of(FIRST), share(9));
        String writes = HexFormat.of().formatHex(intent.share().writes().toByteArray());
        assertThat(HexFormat.of().formatHex(intent.encoded()))
                .isEqualTo(ENCODED_ID + "040506" + "0000000000000007" + "01020161" + writes + "02" + "03030100" + "00"
                        + "0000000000000009");
        assertThat(Intent.decode(intent.encoded())).usingRecursiveComparison().isEqualTo(intent);
    }

    @Test
    void theFormsOfRowsThatAnOlderReleaseNamesInAnIntentAreSkipped() {
        var intent = new Intent(HEADER.id(), 4, 5, 6, 7, List.of(FIRST), share(0));
        byte[] encoded = intent.encoded();
        String beforeForms = HexFormat.of().formatHex(Arrays.copyOf(encoded, encoded.length - 1));
        byte[] older = HexFormat.of().parseHex(beforeForms + "02" + "0161" + "0162");
        assertThat(Intent.decode(older)).usingRecursiveComparison().isEqualTo(intent);
    }
}
