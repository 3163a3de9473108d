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
import io.quorate.core.store.RowMemory;
import io.quorate.core.store.Rows;
import io.quorate.core.store.Transaction;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

class SpanCopyTest {
    @Test
    void aRenamedCollectionTakesItsElementsAlong() {
        Key former = Key.of(new byte[] {'a'});
        Key key = Key.of(new byte[] {'b'});
        byte[] element = {1};
        Fetched fetched = Fetched.ofHeldRows(1 << 20);
        var source = new Transaction(new Rows(new HandStore(), 0, new RowMemory(0), Rules.ALL), fetched, 9, Rules.ALL);
        source.putElement(former.element(7, element), element);
        source.put(key, former.valueFor(key, Head.collection(Head.HASH, Head.NO_DEADLINE, 7, new byte[3])));

        var all = new MovedRows(KeySpan.ALL, "", new TreeSet<>(), GatheredKeys.Side.ALL, new TreeSet<>(), 0);
        var copy = new SpanCopy(all, false, 9, Rules.ALL);
        for (int step = 0; step < 20 && !copy.isRead(); step++) {
            try {
                copy.readPage(source, 1 << 20, _ -> false);
            } catch (NotResidentException missing) {
                missing.scans().forEach(scan -> fetched.add(scan, Page.NOTHING)); // the store is empty
            }
        }

        assertThat(copy.isRead()).isTrue();
        assertThat(copy.take(1 << 20))
                .extracting(row -> row.change().key())
                .containsExactly(key.head(), former.element(1, element));
    }
}
