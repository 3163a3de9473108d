package io.quorate.server.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.server.stats.RequestHistory;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class HistorySumsTest {
    private static final int HOUR_SECONDS = 3_600;

    /// Each of two shards answers one request a second. The clock jumps after each hour.
    @ParameterizedTest
    @ValueSource(longs = {0, 7_000, -7_000, 1_800_000, -1_800_000, 86_400_000, -86_400_000})
    void aConsoleThatAsksEveryTwoSecondsSeesCurrentFiguresForHours(long jumpMillis) {
        List<RequestHistory> shards = List.of(new RequestHistory(), new RequestHistory());
        var sums = new HistorySums();
        var last = HistorySums.LastStep.NONE;
        long now = 1_800_000_000_000L;
        for (int second = 1; second < 4 * HOUR_SECONDS; second++) {
            now += 1_000 + (second % HOUR_SECONDS == 0 ? jumpMillis : 0);
            shards.forEach(shard -> shard.answered(false));
            shards.getFirst().tick(now);
            shards.getLast().tick(now - 400);
            if (second % 2 != 0) continue;

            last = sums.add(last, RequestHistory.after(last.number(), shards), now, now);
            sums.surveyed(now);

            if (second % HOUR_SECONDS < 20) continue;
            var newest = sums.closed().lastEntry();
            assertThat(now / RequestHistory.STEP_MILLIS - newest.getKey()).isBetween(1L, 2L);
            assertThat(newest.getValue().requestCount()).isEqualTo(10);
            assertThat(last.rate()).isEqualTo(2);
        }
        assertThat(sums.closed()).hasSizeLessThanOrEqualTo(RequestHistory.STEPS_MAX);
    }
}
