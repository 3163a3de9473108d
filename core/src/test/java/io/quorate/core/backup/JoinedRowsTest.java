package io.quorate.core.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.command.Layout;
import io.quorate.core.store.Head;
import io.quorate.core.store.Key;
import io.quorate.core.store.RowKey;
import io.quorate.core.store.WriteSet.Change.Put;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/// After a split, the rows of a renamed collection may lie in slots that another partition has now.
class JoinedRowsTest {
    private static final long GENERATION = 7;
    private static final byte[] ELEMENT = {1};
    private static final Key OWN = Key.of(new byte[] {'b'});
    private static final Key FOREIGN = Key.of(new byte[] {'a'});
    private static final Head HEAD = Head.collection(Head.STREAM, Head.NO_DEADLINE, GENERATION, new byte[3]);

    private static List<Put> taken(Put... rows) {
        var joined = new JoinedRows();
        joined.generations.witness(GENERATION);
        Section section = Section.of(List.of(new Layout.Area(0, 0, 8_192))).getFirst();
        assertThat(List.of(section.has(OWN.slot()), section.has(FOREIGN.slot())))
                .containsExactly(true, false);
        return joined.take(0, List.of(rows), new Strays(Optional.empty(), 0), section);
    }

    private static Put empty(RowKey row) {
        return new Put(row, new byte[0]);
    }

    @Test
    void aRenamedCollectionComesToTheSlotOfItsKeyUnderANewGeneration() {
        List<Put> rows = taken(
                new Put(OWN.head(), FOREIGN.valueFor(OWN, HEAD).row()),
                empty(OWN.element(GENERATION, ELEMENT)),
                empty(FOREIGN.element(GENERATION, ELEMENT)),
                empty(FOREIGN.buried(GENERATION, ELEMENT)));

        assertThat(rows.getFirst().value())
                .isEqualTo(HEAD.withGeneration(GENERATION + 1).row());
        assertThat(rows)
                .extracting(Put::key)
                .containsExactly(
                        OWN.head(),
                        OWN.element(GENERATION, ELEMENT),
                        OWN.element(GENERATION + 1, ELEMENT),
                        OWN.buried(GENERATION + 1, ELEMENT));
    }

    /// The sweep would delete a collection of the other partition that has the same generation.
    @Test
    void aDeletedCollectionOutsideTheSectionIsLeftOut() {
        assertThat(taken(empty(FOREIGN.element(GENERATION, ELEMENT)), empty(FOREIGN.buried(GENERATION))))
                .isEmpty();
    }
}
