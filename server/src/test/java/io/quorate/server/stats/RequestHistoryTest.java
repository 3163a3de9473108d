package io.quorate.server.stats;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.wire.ByteSink;
import io.quorate.core.wire.ByteSource;
import java.util.function.IntToLongFunction;
import org.junit.jupiter.api.Test;

class RequestHistoryTest {
    private final RequestHistory history = new RequestHistory();
    private long millis = 1_000_000_000;

    private void second(int requests, IntToLongFunction nanos) {
        history.tick(millis);
        millis += 1_000;
        for (int i = 0; i < requests; i++) {
            if (history.wantsTime()) history.took(nanos.applyAsLong(i));
            history.answered(i % 10 == 0);
        }
    }

    @Test
    void aStepCountsAllRequestsAndTimesASample() {
        for (int i = 0; i <= 10; i++) second(50_000, request -> request % 20 == 0 ? 50_000_000 : 700_000);

        var sink = new ByteSink(64);
        history.after(0).lastEntry().getValue().encode(sink);
        RequestHistory.Step step = RequestHistory.Step.decode(new ByteSource(sink.toByteArray()));
        assertThat(step.requestCount()).isEqualTo(250_000);
        assertThat(step.errorCount()).isEqualTo(25_000);
        assertThat(step.quantileMillis(0.5).orElseThrow()).isBetween(0.512, 1.024);
        assertThat(step.quantileMillis(0.99).orElseThrow()).isBetween(32.768, 65.536);
    }

    @Test
    void anHourIsKeptAndNothingOfTheFuture() {
        for (int i = 0; i < 2 * 3_600; i++) second(0, _ -> 0);
        assertThat(history.after(0)).hasSize(RequestHistory.STEPS_MAX);
        assertThat(history.after(0).lastEntry().getValue().quantileMillis(0.5)).isEmpty();

        millis -= 600_000;
        second(0, _ -> 0);
        assertThat(history.after(millis / RequestHistory.STEP_MILLIS)).isEmpty();
    }
}
