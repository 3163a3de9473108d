package io.quorate.verify.serializability;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.quorate.verify.history.History;
import io.quorate.verify.history.Invocation;
import io.quorate.verify.serializability.Anomaly.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Each known anomaly is found and named.
///
/// `x+1` appends 1 to x, and `x=12` reads the elements 1 and 2. Transactions are concurrent if `;` separates them,
/// and follow each other behind `>`. One that ends with `!` is refused, and with `?` its outcome is unknown.
class AnomaliesTest {
    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            dirty write                | x+1 y+1; x+2 y+2; x=12 y=21      | WRITE_CYCLE
            aborted read               | x+1 !; x=1                       | ABORTED_READ
            garbage                    | x=7                              | ABORTED_READ
            intermediate read          | x+1 x+2; x=1                     | INTERMEDIATE_READ
            lost first append          | x+1 x+2; x=2                     | INTERMEDIATE_READ
            append between two others  | x+1 x+3; x+2; x=123              | WRITE_CYCLE
            circular information flow  | x+1 y=1; y+1 x=1                 | CIRCULAR_FLOW
            half a transaction         | x+1 y+1; x=1 y=                  | READ_SKEW
            half an uncertain one      | x+1 y+1 ?; x=1 y=                | READ_SKEW
            lost update                | x= x+1; x= x+2; x=12             | READ_SKEW
            lost update, never read    | x= x+1; x= x+2                   | WRITE_SKEW
            write skew                 | x= y+1; y= x+1                   | WRITE_SKEW
            long fork                  | x+1; y+1; x=1 y=; x= y=1         | WRITE_SKEW
            read-only anomaly          | x= y= x+1; y= y+1; x= y=1        | WRITE_SKEW
            non-repeatable read        | x+1; x= x=1                      | INTERNAL
            own append is missing      | x+1 x=                           | INTERNAL
            read of the future         | x=1 x+1                          | INTERNAL
            retry that applies twice   | x+1; x=11                        | DUPLICATE
            split brain                | x+1; x+2; x=1; x=2               | INCOMPATIBLE_ORDER
            stale read                 | x+1 > x=                         | REAL_TIME
            immortal write             | x+1 > x+2 > x=21                 | REAL_TIME
            causal reverse             | x+1 > y+1 > x=1 y=1 > x= y=1     | REAL_TIME
            uncertain write that fades | x+1 ? > x=1 > x=                 | REAL_TIME
            """)
    void anAnomalyIsFound(String name, String history, Kind kind) {
        assertThat(check(history).map(Anomaly::kind)).as(name).contains(kind);
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            serial                          | x+1 y+1 > x=1 y+2 y=12 > x=1 y=12
            concurrent, in the other order  | x+1; x+2; x=21; x=2; x=
            read, then an unread append     | x+1 > x=1 x+2; x=1; x+3
            uncertain, and never applied    | x+1 y+1 ? > x= y=
            uncertain, and applied late     | x+1 ? > x= > x+2 > x=21
            refused                         | x+1 ! > x=
            """)
    void aCorrectHistoryPasses(String name, String history) {
        assertThat(check(history)).as(name).isEmpty();
    }

    @Test
    void anExplanationListsTheCycleAndNothingElse() {
        assertThat(check("x+1 > y+1 > y=1 > x=").orElseThrow()).hasToString("""
                REAL_TIME: these transactions form a cycle
                  client 0  [0, 1]  [append(x, 1)] -> []
                    ends before the start of
                  client 0  [6, 7]  [read(x)] -> [[]]
                    reads x without the append of the first""");
    }

    @Test
    void anElementThatIsAppendedTwiceIsRefused() {
        assertThatIllegalArgumentException().isThrownBy(() -> check("x+1; x+1")).withMessageContaining("twice");
    }

    private static Optional<Anomaly> check(String text) {
        var history = new History<List<Access>, List<List<Long>>>();
        long now = 0;
        for (String concurrent : text.split(">", -1)) {
            int client = 0;
            for (String transaction : concurrent.split(";", -1)) add(history, client++, transaction.strip(), now);
            now += 2;
        }
        return StrictSerializability.check(history);
    }

    private static void add(History<List<Access>, List<List<Long>>> history, int client, String text, long now) {
        List<Access> accesses = new ArrayList<>();
        List<List<Long>> lists = new ArrayList<>();
        for (String word : text.split(" +", -1)) {
            if (word.length() < 2) continue;
            String key = word.substring(0, 1);
            List<Long> elements =
                    word.substring(2).chars().mapToObj(it -> (long) it - '0').toList();
            if (word.charAt(1) == '=') lists.add(elements);
            accesses.add(word.charAt(1) == '=' ? new Access.Read(key) : new Access.Append(key, elements.getFirst()));
        }
        Invocation<List<Access>> call = history.invoke(client, "", accesses, now);
        if (text.endsWith("!")) history.fail(call);
        else if (text.endsWith("?")) history.unknown(call);
        else history.complete(call, lists, now + 1);
    }
}
