package io.quorate.core.node.diagnostics;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.store.Head;
import io.quorate.core.store.Key;
import io.quorate.core.store.RowKey;
import io.quorate.core.store.WriteSet;
import io.quorate.core.store.WriteSet.Change;
import io.quorate.core.wire.ByteSource;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;

/// The digest of a lost write.
class LossDigestTest {
    private static final long TIME = 1L << 40;

    private static Key key(String text) {
        return Key.of(text.getBytes(StandardCharsets.UTF_8));
    }

    private static byte[] string(int bytes) {
        return Head.string(new byte[bytes]).row();
    }

    private static List<Change> digest(int valueBytesMax, Change... changes) {
        WriteSet kept = WriteSet.decode(
                new ByteSource(LossDigest.of(new WriteSet(TIME, 5, 5, List.of(changes)).toByteArray(), valueBytesMax)));
        assertThat(kept.time()).isEqualTo(TIME);
        return kept.changes();
    }

    private static byte[] rowOf(Change change) {
        return ((Change.OfRow) change).newValue();
    }

    @Test
    void keysAreRememberedAndTheirElementsAreNot() {
        RowKey head = key("h").head();
        RowKey gone = key("gone").head();
        byte[] hash =
                Head.collection(Head.HASH, Head.NO_DEADLINE, 7, new byte[100]).row();
        List<Change> kept = digest(
                1_000,
                new Change.Put(head, hash),
                new Change.Put(key("h").element(7, new byte[] {1}), new byte[10]),
                new Change.Delete(gone),
                new Change.DeleteRange(head, gone));
        assertThat(kept).extracting(change -> ((Change.OfRow) change).key()).containsExactly(head, gone);
        assertThat(rowOf(kept.getFirst())).isEqualTo(hash);
        assertThat(kept.getLast()).isInstanceOf(Change.Delete.class);
    }

    @Test
    void valuesAreKeptAsLongAsThereIsRoom() {
        byte[] small = string(10);
        List<Change> kept = digest(
                2 * small.length,
                new Change.Put(key("a").head(), small),
                new Change.Put(key("large").head(), string(100)),
                new Change.Put(key("b").head(), small),
                new Change.Put(key("c").head(), string(1)));
        assertThat(kept).map(change -> rowOf(change).length).containsExactly(small.length, 0, small.length, 0);
    }

    @Test
    void ofACollectionWithoutRoomTheTypeIsKept() {
        byte[] hash =
                Head.collection(Head.HASH, Head.NO_DEADLINE, 7, new byte[100]).row();
        byte[] kept = rowOf(digest(0, new Change.Put(key("h").head(), hash)).getFirst());
        assertThat(kept).hasSize(Head.PREFIX_BYTES_MAX).startsWith(hash[0]);
        assertThat(LossDigest.isWholeString(kept)).isFalse();
        assertThat(rowOf(digest(0, new Change.Put(key("h").head(), kept)).getFirst()))
                .as("shortened again it stays as it is")
                .isEqualTo(kept);
    }

    @Test
    void aStringWithoutItsValueIsStillAString() {
        byte[] kept =
                rowOf(digest(0, new Change.Put(key("s").head(), string(5))).getFirst());
        assertThat(LossDigest.isWholeString(kept)).isTrue();
        assertThat(rowOf(digest(0, new Change.Put(key("s").head(), kept)).getFirst()))
                .isEmpty();
    }
}
