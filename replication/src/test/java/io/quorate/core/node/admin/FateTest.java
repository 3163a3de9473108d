package io.quorate.core.node.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.control.metadata.TableEntry;
import io.quorate.core.control.metadata.TableEntry.Phase;
import io.quorate.core.control.metadata.Tables;
import io.quorate.core.table.Definition;
import io.quorate.core.table.Preset;
import io.quorate.core.table.Table;
import io.quorate.core.table.TableCatalog.Outcome;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

class FateTest {
    private static final Table TABLE = Preset.STRONG.table("b");
    private static final Table OTHER = Preset.FAST.table("b");
    /// Version of the tables under which the definition began.
    private static final long BEGUN = 10;

    private static final Definition CREATED = new Definition.Created(TABLE);
    private static final Definition ALTERED = new Definition.Altered(TABLE);
    private static final Definition DROPPED = new Definition.Dropped("b", false);
    private static final Definition ERASED = new Definition.Dropped("b", true);

    private static Tables none(long lastGone) {
        return new Tables(lastGone, Collections.emptySortedMap());
    }

    private static Tables tables(long lastGone, Table table, long version, long wish, Phase phase) {
        var open = new TreeSet<>(phase == Phase.OPEN ? List.of() : List.of(0));
        var entry = new TableEntry(table, Optional.empty(), version, wish, phase, open);
        return new Tables(lastGone, new TreeMap<>(Map.of("b", entry)));
    }

    private static Class<?> fate(Definition definition, Tables now) {
        return fate(definition, now, true);
    }

    private static Class<?> fate(Definition definition, Tables now, boolean hasMissed) {
        return Fate.of(definition, BEGUN, now, hasMissed)
                .<Class<?>>map(Object::getClass)
                .orElse(Void.class);
    }

    @Test
    void itIsUnderWayUntilItsTableIsOpen() {
        assertThat(fate(CREATED, tables(1, TABLE, BEGUN, 7, Phase.OPENING))).isEqualTo(Void.class);
        assertThat(fate(CREATED, tables(1, TABLE, BEGUN, 7, Phase.OPEN))).isEqualTo(Outcome.Done.class);
    }

    @Test
    void aTableThatHasGoneWasDropped() {
        assertThat(fate(DROPPED, none(12))).isEqualTo(Outcome.Done.class);
        assertThat(fate(CREATED, none(12))).isEqualTo(Outcome.Refused.class);
        assertThat(fate(ALTERED, none(12))).isEqualTo(Outcome.Refused.class);
    }

    @Test
    void aTableThatWasErasedAndCreatedAgainWasErased() {
        assertThat(fate(ERASED, tables(12, TABLE, 14, 8, Phase.OPENING))).isEqualTo(Outcome.Done.class);
    }

    @Test
    void aTableThatIsKeptForItsKeysWasNotDropped() {
        assertThat(fate(DROPPED, tables(1, TABLE, 12, 0, Phase.OPEN), false)).isEqualTo(Outcome.Refused.class);
        assertThat(fate(ALTERED, tables(1, OTHER, 12, 0, Phase.OPEN), false)).isEqualTo(Outcome.Refused.class);
    }

    @Test
    void whatWasBegunLaterTellsWhatMustHaveBeenBefore() {
        assertThat(fate(CREATED, tables(1, OTHER, 12, 8, Phase.ALTERING))).isEqualTo(Outcome.Done.class);
        assertThat(fate(ALTERED, tables(1, TABLE, 12, 8, Phase.ERASING))).isEqualTo(Outcome.Done.class);
    }

    @Test
    void whatCannotBeKnownIsUncertain() {
        assertThat(fate(DROPPED, tables(12, TABLE, 14, 8, Phase.OPENING))).isEqualTo(Outcome.Uncertain.class);
        assertThat(fate(CREATED, tables(12, TABLE, 14, 8, Phase.OPENING))).isEqualTo(Outcome.Uncertain.class);
        assertThat(fate(ALTERED, tables(12, OTHER, 14, 8, Phase.OPEN))).isEqualTo(Outcome.Uncertain.class);
    }
}
