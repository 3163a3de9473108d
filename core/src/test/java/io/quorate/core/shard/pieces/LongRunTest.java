package io.quorate.core.shard.pieces;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.command.Continuation;
import io.quorate.core.command.Execution;
import io.quorate.core.command.Reply;
import io.quorate.core.rule.Rules;
import io.quorate.core.shard.Node;
import io.quorate.core.shard.request.Connection;
import io.quorate.core.store.Key;
import io.quorate.core.store.WriteSet;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class LongRunTest {
    private static final WriteSet WRITE = new WriteSet(1, 0, 0, List.of());

    private final LongRun longRun = new LongRun(Rules.ALL);
    private final Node node = Node.serving();
    private final Connection first = node.connect().connection;
    private final Connection second = node.connect().connection;
    private final Connection third = node.connect().connection;

    @Test
    void thePlaceGoesToThoseWhoWaitInTheOrderInWhichTheyCame() {
        assertThat(longRun.take(first)).isTrue();
        assertThat(longRun.take(second)).isFalse();
        assertThat(longRun.take(third)).isFalse();
        assertThat(longRun.take(first)).isTrue();
        assertThat(longRun.leave(first)).containsExactly(second);
        assertThat(longRun.leave(second)).containsExactly(third);
        assertThat(longRun.leave(third)).isEmpty();
    }

    @Test
    void whoHasGoneDoesNotGetThePlace() {
        longRun.take(first);
        longRun.take(second);
        longRun.take(third);
        assertThat(longRun.forget(second)).isEmpty();
        assertThat(longRun.forget(first)).containsExactly(third);
    }

    @Test
    void whoNeverHadThePlaceTakesItFromNobody() {
        longRun.take(first);
        assertThat(longRun.leave(second)).isEmpty();
        assertThat(longRun.take(second)).isFalse();
    }

    @Test
    void aWriteIsToldToTheOneUnderWayUntilItLeaves() {
        var pieces = new Recorded();
        longRun.wrote(WRITE, null);
        longRun.take(first);
        longRun.wrote(WRITE, null);
        longRun.goOn(pieces, 1);
        longRun.wrote(WRITE, null);
        assertThat(pieces.told).hasSize(1);
        assertThat(longRun.restOf(first, 1)).isSameAs(pieces);
        assertThat(longRun.restOf(second, 1)).isNull();
        longRun.leave(first);
        longRun.wrote(WRITE, null);
        assertThat(pieces.told).hasSize(1);
        assertThat(longRun.restOf(first, 1)).isNull();
    }

    @Test
    void whatWasDoneInAnotherReignIsNotGoneOnWith() {
        longRun.take(first);
        longRun.goOn(new Recorded(), 1);
        assertThat(longRun.restOf(first, 2)).isNull();
    }

    @Test
    void whoWritesToAHeldKeyWaitsUntilTheHolderLeaves() {
        longRun.take(first);
        longRun.goOn(new Recorded("held"), 1);
        assertThat(longRun.holdsUp(first, () -> List.of(Key.of(ascii("held"))))).isFalse();
        assertThat(longRun.holdsUp(second, () -> List.of(Key.of(ascii("free")))))
                .isFalse();
        assertThat(longRun.holdsUp(second, () -> List.of(Key.of(ascii("free")), Key.of(ascii("held")))))
                .isTrue();
        longRun.take(third);
        assertThat(longRun.leave(first)).containsExactly(second);
        assertThat(longRun.take(first)).isFalse(); // the requests that were held up come first
        assertThat(longRun.resume()).containsExactly(third);
        assertThat(longRun.leave(third)).containsExactly(first);
        assertThat(longRun.holdsUp(second, () -> List.of(Key.of(ascii("held")))))
                .isFalse();
    }

    @Test
    void whoIsHeldUpAndGoesIsNotAskedToGoOn() {
        longRun.take(first);
        longRun.goOn(new Recorded("held"), 1);
        longRun.holdsUp(second, () -> List.of(Key.of(ascii("held"))));
        longRun.forget(second);
        assertThat(longRun.leave(first)).isEmpty();
    }

    private static byte[] ascii(String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }

    private static final class Recorded implements Continuation {
        final List<WriteSet> told = new ArrayList<>();
        private final List<String> held;

        Recorded(String... held) {
            this.held = List.of(held);
        }

        @Override
        public boolean holdsKeys() {
            return !held.isEmpty();
        }

        @Override
        public boolean holds(Key key) {
            return held.contains(new String(key.bytes(), StandardCharsets.US_ASCII));
        }

        @Override
        public Reply run(Execution execution) {
            return Reply.OK;
        }

        @Override
        public void wrote(WriteSet writeSet) {
            told.add(writeSet);
        }
    }
}
