package io.quorate.core.log;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The snapshot has the chunks 0 to 99.
class ChunkWindowTest {
    private static final int ROUND_TRIP_TICKS = 8;
    private static final int LAST = 99;

    private final ChunkWindow window = new ChunkWindow(ChunkWindow.SIZE_MAX);

    private static byte[] place(int number) {
        return new byte[] {(byte) number};
    }

    private static SnapshotChunk chunk(int number) {
        return new SnapshotChunk(place(number), number == LAST ? new byte[0] : place(number + 1), new byte[0]);
    }

    /// Asks for a chunk, and returns the chunks that are sent for it.
    private List<Integer> ask(int number, long tick) {
        window.asked(place(number), tick, ROUND_TRIP_TICKS);
        List<Integer> sent = new ArrayList<>();
        for (byte[] due = window.due(); due != null; due = window.due()) {
            assertThat(window.sends(chunk(due[0]), tick)).isTrue();
            sent.add((int) due[0]);
        }
        return sent;
    }

    @ParameterizedTest
    @CsvSource({"8, 2", "12, 2", "13, 0"})
    void theWindowGrowsUnlessAChunkTakesMuchLongerThanTheRoundTrip(int tookTicks, int sentCount) {
        assertThat(ask(0, 100)).containsExactly(0, 1);
        assertThat(ask(1, 100 + tookTicks)).hasSize(sentCount);
    }

    @Test
    void aQuickReceiverGetsEachChunkOnceAndAtMostAWindowAhead() {
        List<Integer> sent = new ArrayList<>();
        int mostAhead = 0;
        for (int number = 0; number <= LAST; number++) {
            sent.addAll(ask(number, 0));
            mostAhead = Math.max(mostAhead, sent.size() - number);
        }
        assertThat(sent).hasSize(LAST + 1).isSorted().doesNotHaveDuplicates();
        assertThat(mostAhead).isEqualTo(ChunkWindow.SIZE_MAX);
    }

    @Test
    void aSlowReceiverStillGetsOneChunkAtATime() {
        ask(0, 0);
        ask(1, 50);
        for (int number = 2; number < 5; number++)
            assertThat(ask(number, 50L * number)).containsExactly(number);
    }

    @Test
    void aLostChunkIsSentAgainAfterAWaitThatDoublesUpToABound() {
        ask(0, 100);
        List<Long> sentAt = new ArrayList<>();
        for (long tick = 101; tick <= 300; tick++) {
            List<Integer> sent = ask(0, tick);
            if (sent.isEmpty()) continue;
            assertThat(sent).containsExactly(0);
            sentAt.add(tick);
        }
        assertThat(sentAt).containsExactly(117L, 150L, 215L, 280L);
    }

    @Test
    void aLostLastChunkIsSentAgain() {
        assertThat(ask(LAST, 0)).containsExactly(LAST);
        assertThat(ask(LAST, 100)).containsExactly(LAST);
    }

    @Test
    void aReceiverThatAsksForAnotherPlaceIsServedFromThereAtOnce() {
        ask(5, 0);
        assertThat(ask(0, 1)).containsExactly(0);
    }

    @Test
    void aChunkIsNotSentIfAnotherWasAskedForWhileItWasRead() {
        window.asked(place(5), 0, ROUND_TRIP_TICKS);
        window.asked(place(0), 0, ROUND_TRIP_TICKS);
        assertThat(window.sends(chunk(5), 0)).isFalse();
        assertThat(window.due()).isEqualTo(place(0));
    }
}
