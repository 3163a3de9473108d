package io.quorate.core.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MessageKindTest {
    @ParameterizedTest
    @CsvSource({
        "FORWARDING, 130",
        "BACKUP, 131",
        "PUBLISHING, 132",
        "TRACKING, 133",
        "SCRIPTS, 134",
        "KEY_COUNTS, 135",
        "EVENT_SETTING, 136",
        "CLIENTS, 137",
        "CLOCKS, 138"
    })
    void aReleasedKindKeepsItsNumber(MessageKind kind, int code) {
        assertThat(kind.code()).isEqualTo(code);
    }

    @Test
    void eachKindHasAByteOfItsOwn() {
        assertThat(Arrays.stream(MessageKind.values()).map(MessageKind::code))
                .doesNotHaveDuplicates()
                .allMatch(code -> MessageKind.FIRST_CODE <= code && code <= 255);
    }
}
