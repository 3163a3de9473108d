package io.quorate.core.shard.move;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.partition.GatheredKeys;
import io.quorate.core.partition.KeySpan;
import io.quorate.core.rule.Rules;
import io.quorate.core.store.Fetched;
import io.quorate.core.store.HandStore;
import io.quorate.core.store.Head;
import io.quorate.core.store.Key;
import io.quorate.core.store.NotResidentException;
import io.quorate.core.store.Page;
import io.quorate.core.store.RowKey;
import io.quorate.core.store.RowMemory;
import io.quorate.core.store.Rows;
import io.quorate.core.store.Transaction;
import io.quorate.core.store.WriteSet;
import java.util.List;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

class SpanCopyTest {

    private static final MovedRows ALL =
            new MovedRows(KeySpan.ALL, "", new TreeSet<>(), GatheredKeys.Side.ALL, new TreeSet<>(), 0);

    private final Fetched fetched = Fetched.ofHeldRows(1 << 20);
    private final Transaction source =
            new Transaction(new Rows(new HandStore(), 0, new RowMemory(0), Rules.ALL), fetched, 9, Rules.ALL);

    @Test
    void aRenamedCollectionTakesItsElementsAlong() {
        Key former = Key.of(new byte[] {'a'});
        Key key = Key.of(new byte[] {'b'});
        byte[] element = {1};

        source.putElement(former.element(7, element), element);
        source.put(key, former.valueFor(key, Head.collection(Head.HASH, Head.NO_DEADLINE, 7, new byte[3])));

        var copy = new SpanCopy(ALL, false, 9, Rules.ALL);

        assertThat(rest(copy)).containsExactly(key.head(), former.element(1, element));
    }

    @Test
    void aCollectionThatLosesARangeOfRowsIsCopiedAnew() {
        Key key = Key.of(new byte[] {'a'});
        byte[] kept = {1};
        byte[] lost = {2};
        Head head = Head.collection(Head.SORTED_SET, Head.NO_DEADLINE, 7, new byte[3]);
        source.putElement(key.element(7, kept), kept);
        source.putElement(key.element(7, lost), lost);
        source.put(key, head);
        var copy = new SpanCopy(ALL, false, 9, Rules.ALL);
        assertThat(rest(copy)).hasSize(3);

        source.deleteRow(key.element(7, lost));
        var range = new WriteSet.Change.DeleteRange(key.element(7, lost), key.element(7, new byte[] {3}));
        var _ = copy.wrote(new WriteSet(10, 0, 0, List.of(range, new WriteSet.Change.Put(key.head(), head.row()))));

        assertThat(rest(copy)).containsExactly(key.head(), key.element(2, kept));
    }

    private List<RowKey> rest(SpanCopy copy) {
        for (int step = 0; step < 20 && !copy.isRead(); step++) {
            try {
                copy.readPage(source, 1 << 20, _ -> false);
            } catch (NotResidentException missing) {
                missing.scans().forEach(scan -> fetched.add(scan, Page.NOTHING)); // the store is empty
            }
        }
        assertThat(copy.isRead()).isTrue();
        return copy.take(1 << 20).stream().map(row -> row.change().key()).toList();
    }
}
