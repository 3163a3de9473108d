package io.quorate.bench.costs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("batch")
class CommandCostsTest {
    @TempDir
    private Path folder;

    @Test
    void findingOneElementReadsFewRowsInCollectionsOfAnySize() throws Exception {
        List<String> table = table();
        for (String command : List.of("HGET h #", "SISMEMBER s #", "LINDEX l @", "ZSCORE z #", "ZADD z 7 %")) {
            assertThat(rowsRead(table, command)).as(command).isBetween(1L, 10L);
        }
        assertThat(rowsRead(table, "ZINTER 2 z none")).isBetween(1L, 20L);
        assertThat(rowsRead(table, "ZRANGEBYSCORE z @ +inf LIMIT 0 10")).isBetween(10L, 20L);
        assertThat(rowsRead(table, "HGETALL h")).isGreaterThanOrEqualTo(1_000);
    }

    @Test
    void everyCommandOfTheTableDoesWhatItShould() throws Exception {
        assertThat(table()).hasSizeGreaterThan(40).noneMatch(line -> line.contains("refused"));
        assertThat(folder).isEmptyDirectory();
    }

    private List<String> table() throws Exception {
        var out = new ByteArrayOutputStream();
        CommandCosts.run(1_000, folder, new PrintStream(out, true, StandardCharsets.UTF_8));
        return out.toString(StandardCharsets.UTF_8).lines().toList();
    }

    /// Rows read for a collection of 1,000 elements, which is the last column.
    private static long rowsRead(List<String> table, String command) {
        String line = table.stream()
                .filter(one -> one.contains("`" + command + "`"))
                .findFirst()
                .orElseThrow();
        var last = Pattern.compile("([0-9,]+) \\+ [0-9,]+, [0-9,]+ \\|$").matcher(line);
        assertThat(last.find()).as(line).isTrue();
        return Long.parseLong(last.group(1).replace(",", ""));
    }
}
