package io.quorate.verify.feed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The checker notices each kind of broken promise.
class FeedCheckTest {
    private final FeedCheck check = new FeedCheck("t", List.of(0L), _ -> 0);

    @BeforeEach
    void begin() {
        check.beginEmpty();
    }

    private static List<Object> put(int millis, String key, int value) {
        return List.of(
                "stamp",
                millis + "-0",
                "kind",
                "put",
                "database",
                0L,
                "key",
                key,
                "type",
                "string",
                "value",
                Integer.toString(value));
    }

    private void take(int completeMillis, Object... events) {
        check.take(List.of("cursor", completeMillis + "-0", List.of(events)));
    }

    @Test
    void aTransferInTwoPagesPasses() {
        take(4, put(5, check.account(0), 3));
        take(5, put(5, check.account(1), -3));
        assertThat(check.summary()).startsWith("2 events in order");
    }

    @Test
    void halfATransferAtACompleteTimeIsFound() {
        assertThatThrownBy(() -> take(5, put(5, check.account(0), 3))).hasMessageContaining("the sum 3");
    }

    @Test
    void anEventBelowTheCompleteTimeIsFound() {
        take(5);
        assertThatThrownBy(() -> take(6, put(5, check.counter(0), 1))).hasMessageContaining("complete time 5-0");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void aRepeatedOrMissingEventIsFound(int next) {
        take(1, put(1, check.counter(0), 1));
        assertThatThrownBy(() -> take(2, put(2, check.counter(0), next))).hasMessageContaining("was 1");
    }

    @Test
    void aKeyThatTheTableLacksIsFound() {
        take(1, put(1, check.counter(0), 1));
        assertThatThrownBy(() -> check.compare(
                        (_, request) -> request.startsWith("TYPE") ? "none" : List.of("cursor", "1-0", List.of())))
                .hasMessageContaining("but its events give");
    }
}
