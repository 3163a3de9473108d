package io.quorate.core.quorum;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.core.identity.NodeId;
import io.quorate.core.identity.ProcessId;
import io.quorate.core.merge.Cell;
import io.quorate.core.merge.Dotted;
import io.quorate.core.merge.Latest;
import io.quorate.core.merge.Stamp;
import io.quorate.core.quorum.QuorumMessage.Answer;
import io.quorate.core.quorum.QuorumMessage.Ask;
import io.quorate.core.quorum.QuorumMessage.Item;
import io.quorate.core.quorum.QuorumMessage.Part;
import io.quorate.core.quorum.QuorumMessage.Question;
import io.quorate.core.quorum.QuorumMessage.Reason;
import io.quorate.core.quorum.QuorumMessage.Reply;
import io.quorate.core.store.RowKey;
import io.quorate.core.wire.ByteSink;
import io.quorate.core.wire.ByteSource;
import io.quorate.core.wire.MalformedException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class QuorumCodecTest {
    private static final Stamp STAMP = new Stamp(77, new ProcessId(new NodeId(3), 2));
    private static final RowKey A = row("a");
    private static final RowKey B = OwnRows.after(A);

    private static RowKey row(String key) {
        return CellRow.of(key.getBytes(StandardCharsets.UTF_8), 1, new byte[] {9});
    }

    private static Rowset rows() {
        SortedMap<RowKey, Cell> cells = new TreeMap<>();
        cells.put(A, Latest.value(STAMP, Optional.empty(), new byte[] {1, 2}, 0));
        cells.put(row("b"), Dotted.EMPTY.add(STAMP, 5));
        return new Rowset(cells, 66);
    }

    private static List<QuorumMessage> all() {
        return List.of(
                new Question(1, 2, new Ask.Store(Reason.WRITE, rows())),
                new Question(1, 2, new Ask.Store(Reason.FINAL, rows())),
                new Question(1, 2, new Ask.Store(Reason.REPAIR, rows())),
                new Question(1, 2, new Ask.Store(Reason.READ, rows())),
                new Question(1L << 41, 2, new Ask.Read(A, B, 10, -5)),
                new Question(1, 2, new Ask.Rows(List.of(A, B))),
                new Question(1, 2, new Ask.Few(List.of(A, B), 7)),
                new Question(1, 2, new Ask.Change(List.of(B), -7, rows())),
                new Question(1, 2, new Ask.Compare(-9)),
                new Question(1, 2, new Ask.Look(A, B)),
                new Question(1, 2, new Ask.Version()),
                new Question(1, 2, new Ask.Floor(8)),
                new Question(1, 2, new Ask.Sync(8, 3)),
                new Question(1, 2, new Ask.Forget(8)),
                new Question(1, 2, new Ask.Now()),
                new Question(1, 2, new Ask.Closed(8)),
                new Answer(1, new Reply.Time(8)),
                new Question(1, 2, new Ask.Has(A, STAMP)),
                new Answer(1, new Reply.Done(Optional.empty())),
                new Answer(1, new Reply.Done(Optional.of(STAMP))),
                new Answer(1, new Reply.Promised(4)),
                new Answer(1, new Reply.Known(new Marks(5, 4, 3, 2, 1))),
                new Answer(1, new Reply.Same()),
                new Answer(1, new Reply.Has(true)),
                new Answer(1, new Reply.Has(false)),
                new Answer(1, new Reply.Equal(new Marks(5, 4, 3, 2, 1))),
                new Answer(1, new Reply.Found(rows(), Optional.empty())),
                new Answer(1, new Reply.Found(rows(), Optional.of(B))),
                new Answer(1, new Reply.Sums(List.of(1L, -2L), new Marks(5, 4, 3, 2, 1))),
                new Answer(1, new Reply.Items(List.of(new Item(A, 4)))),
                new Answer(1, new Reply.Parts(List.of(new Part(A, 4), new Part(B, 5)))),
                new Answer(1, new Reply.Refused("why")));
    }

    private static byte[] encoded(QuorumMessage message) {
        var sink = new ByteSink(50);
        QuorumCodec.encode(message, sink);
        return sink.toByteArray();
    }

    @Test
    void everyMessageComesBackAsItWas() {
        for (QuorumMessage message : all()) {
            var source = new ByteSource(encoded(message));
            assertThat(QuorumCodec.decode(source)).isEqualTo(message);
            assertThat(source.remaining()).isZero();
        }
    }

    @Test
    void aRangeThatEndsBeforeItBeginsIsRefused() {
        byte[] turned = encoded(new Question(1, 2, new Ask.Look(B, A)));
        assertThatThrownBy(() -> QuorumCodec.decode(new ByteSource(turned))).isInstanceOf(MalformedException.class);
    }

    /// Another program may send anything: it is understood or malformed, and nothing else happens.
    @Test
    void damagedBytesAreAMessageOrMalformed() {
        var random = new SplittableRandom(3);
        int malformed = 0;
        for (int i = 0; i < 20_000; i++) {
            byte[] bytes = encoded(all().get(random.nextInt(all().size())));
            for (int damage = 0; damage <= random.nextInt(3); damage++) {
                bytes[random.nextInt(bytes.length)] = (byte) random.nextInt(256);
            }
            try {
                QuorumMessage message = QuorumCodec.decode(new ByteSource(bytes));
                assertThat(message).isNotNull();
            } catch (MalformedException e) {
                malformed++;
            }
        }
        assertThat(malformed).isGreaterThan(1_000);
    }
}
