package io.quorate.core.table;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.core.wire.ByteSink;
import io.quorate.core.wire.ByteSource;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class OnceTimeTest {
    private static byte[] encoded(Table table) {
        var sink = new ByteSink(16);
        table.encode(sink);
        return sink.toByteArray();
    }

    @ParameterizedTest
    @CsvSource({
        "1ms, 1, 1ms",
        "1500ms, 1500, 1500ms",
        "120s, 120000, 2m",
        "5M, 300000, 5m",
        "48h, 172800000, 2d",
        "365d, 31536000000, 365d",
        "31536000000ms, 31536000000, 365d",
        "OFF, 0, off"
    })
    void aTimeIsReadShownAndStored(String given, long millis, String shown) {
        Table table = TableOptions.created("t", List.of("once=" + given));
        assertThat(table.once().millis()).isEqualTo(millis);
        assertThat(TableOptions.of(table)).contains("once=" + shown);
        assertThat(Table.decode(new ByteSource(encoded(table)))).isEqualTo(table);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "5", "0s", "-1s", "1.5h", "h", "1w", "366d", "99999999999d", "99999999999999999999ms"})
    void otherValuesAreRefused(String value) {
        assertThatThrownBy(() -> OnceTime.of(value))
                .hasMessageStartingWith("once=" + value + " (must be off, or a time");
    }

    @Test
    void theUsualTimeIsNotEncoded() {
        Table table = TableOptions.created("t", List.of("once=60m"));
        assertThat(table).isEqualTo(TableOptions.created("t", List.of()));
        assertThat(encoded(table)).doesNotContain('/');
    }

    @Test
    void otherChangesKeepTheTime() {
        Table table = TableOptions.created("t", List.of("once=5m"));
        assertThat(TableOptions.altered(table, List.of("ack=all")).once()).isEqualTo(table.once());
    }

    @Test
    void aTableWithoutLeadersHasNone() {
        assertThatThrownBy(() -> TableOptions.created("t", List.of("replication=quorum", "once=5m")))
                .hasMessageContaining("once");
    }
}
