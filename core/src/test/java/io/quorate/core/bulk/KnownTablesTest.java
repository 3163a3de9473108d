package io.quorate.core.bulk;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.command.Layout;
import io.quorate.core.command.Refusal;
import io.quorate.core.command.Reply;
import io.quorate.core.control.metadata.PartitionId;
import io.quorate.core.partition.GatheredKeys;
import io.quorate.core.partition.HashSlot;
import io.quorate.core.partition.KeySpan;
import io.quorate.core.table.Preset;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class KnownTablesTest {
    private static final int PARTITION = new PartitionId(1, 0).code();
    private static final KnownTables.Entry DEFAULT = table("default", 1);

    private static KnownTables.Entry table(String name, long version) {
        return new KnownTables.Entry(Preset.STRONG.table(name), 1, version, false);
    }

    private static KnownTables known(long index, KnownTables.Entry... tables) {
        return new KnownTables(7, index, List.of(tables), List.of(new Layout.Area(PARTITION, 0, HashSlot.COUNT)));
    }

    private static Selection keys(String pattern) {
        return new Selection("", pattern.getBytes(UTF_8));
    }

    private static Token token(long origin, Selection selection, int tableCount) {
        return Token.decode(new Token(
                        origin,
                        10,
                        PARTITION,
                        tableCount,
                        0,
                        false,
                        selection,
                        Token.Cut.NONE,
                        KeySpan.ALL,
                        0,
                        false,
                        GatheredKeys.Side.ALL)
                .encoded());
    }

    private static String refusal(Runnable check) {
        try {
            check.run();
            return "none";
        } catch (Refusal refused) {
            return ((Reply.Error) refused.reply()).text();
        }
    }

    @Test
    void aPatternReachesTheTablesWhoseKeysMayMatch() {
        KnownTables known = known(10, DEFAULT, table("a", 2), table("ab", 3), table("b", 4));
        Function<String, List<String>> names = pattern -> known.selected(keys(pattern)).stream()
                .map(KnownTables.Entry::name)
                .toList();

        assertThat(names.apply("a:*")).containsExactly("a");
        assertThat(names.apply("\\a\\:1")).containsExactly("a");
        assertThat(names.apply("a*")).containsExactly("default", "a", "ab");
        assertThat(names.apply("c:*")).containsExactly("default");
        assertThat(names.apply("[ab]:1")).containsExactly("default", "a", "ab", "b");
    }

    @Test
    void onlyAWholeHashTagInFrontOfAllWildcardsNamesASlot() {
        assertThat(keys("t:{a}*").onlySlot()).isEqualTo(HashSlot.of("a".getBytes(UTF_8)));
        assertThat(Stream.of("t:{a*}", "*{a}", "{}{a}*")
                        .map(pattern -> keys(pattern).onlySlot()))
                .containsOnly(-1);
    }

    @Test
    void aNodeThatIsBehindAsksToTryAgainAndOneThatIsAheadReportsTheChange() {
        Token token = token(7, keys("*"), 2);

        assertThat(refusal(() -> known(4, DEFAULT).check(token))).startsWith("TRYAGAIN");
        assertThat(refusal(
                        () -> known(12, DEFAULT, table("a", 5), table("b", 11)).check(token)))
                .isEqualTo("none");
        assertThat(refusal(() -> known(12, DEFAULT).check(token))).contains("dropped or altered");
        assertThat(refusal(() -> known(12, DEFAULT, table("a", 11)).check(token)))
                .contains("dropped or altered");
    }

    @Test
    void aLeaderRefusesThePlanOfANodeThatMissesATable() {
        assertThat(refusal(() -> known(12, DEFAULT, table("b", 11)).checkNew(token(7, keys("*"), 1))))
                .startsWith("TRYAGAIN");
    }

    @Test
    void theTokenOfAnotherClusterIsRefused() {
        assertThat(refusal(() -> known(10, DEFAULT).check(token(8, keys("*"), 1))))
                .startsWith("WRONGCLUSTER");
    }
}
