package io.quorate.core.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.identity.NodeId;
import io.quorate.core.identity.ShardId;
import io.quorate.core.node.HandNetwork;
import io.quorate.core.wire.ByteSink;
import io.quorate.core.wire.ByteSource;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class PeerCallsTest {
    private static final ShardId A = ShardId.first(new NodeId(1));
    private static final ShardId B = ShardId.first(new NodeId(2));
    private static final long START = 7;
    private static final long SECOND = 1_000_000_000;

    private final HandNetwork timers = new HandNetwork();
    private final List<String> sent = new ArrayList<>();
    private final List<String> heard = new ArrayList<>();
    private PeerCalls<String> calls = new PeerCalls<>(START, timers, SECOND);

    private PeerCalls<String>.Call call(ShardId... nodes) {
        return calls.call(List.of(nodes), (node, id) -> sent.add(id.number() + " to " + node))
                .onAnswer((node, answer) -> heard.add(node + " " + answer))
                .onEnd(silent -> heard.add("silent " + silent));
    }

    private void answer(ShardId from, long number, String text) {
        calls.answered(from, new RequestId(START, number), text);
    }

    private void pass(long millis) {
        timers.run(Duration.ofMillis(millis));
    }

    @Test
    void aCallEndsOnceWhenAllHaveAnswered() {
        call(A, B);
        answer(B, 1, "first");
        answer(B, 1, "again");
        assertThat(List.of(A, B)).filteredOn(calls::awaits).containsExactly(A);
        answer(A, 1, "last");
        assertThat(heard).containsExactly("n2 first", "n1 last", "silent []");
        pass(5_000);
        assertThat(heard).hasSize(3);
    }

    @Test
    void answersOfOtherNodesCallsAndProcessesAreDropped() {
        call(A);
        answer(B, 1, "unasked");
        answer(A, 2, "unknown");
        calls.answered(A, new RequestId(START - 1, 1), "stale");
        pass(1_000);
        answer(A, 1, "late");
        assertThat(heard).containsExactly("silent [n1]");
        assertThat(sent).containsExactly("1 to n1");
    }

    @Test
    void eachCallHasItsOwnTimeOutWhichCanBeRestarted() {
        var first = call(A);
        pass(300);
        call(B);
        pass(300);
        first.prolong();
        pass(699);
        assertThat(heard).isEmpty();
        pass(1);
        assertThat(heard).containsExactly("silent [n2]");
        pass(300);
        assertThat(heard).containsExactly("silent [n2]", "silent [n1]");
    }

    @Test
    void requestsAreResentInTheirOrderToSilentNodesUntilTheEnd() {
        calls = new PeerCalls<>(START, timers, SECOND, SECOND * 4 / 10);
        call(A, B);
        pass(100);
        call(B);
        answer(A, 1, "yes");
        sent.clear();
        pass(5_000);
        assertThat(sent).containsExactly("1 to n2", "2 to n2", "1 to n2", "2 to n2");
    }

    @Test
    void aListenerMayEndItsCallAndBeginAnother() {
        var first = call(A);
        first.onAnswer((_, _) -> first.end()).onEnd(_ -> call(A).onEnd(_ -> call(B)));
        answer(A, 1, "enough");
        pass(2_000);
        assertThat(sent).containsExactly("1 to n1", "2 to n1", "3 to n2");
        assertThat(heard).containsExactly("silent [n2]");
    }

    @Test
    void aCallToNoNodeEndsWithTheTurn() {
        call();
        assertThat(heard).isEmpty();
        pass(0);
        assertThat(heard).containsExactly("silent []");
    }

    @Test
    void anIdIsTwoVarintsOnTheWire() {
        var sink = new ByteSink(8);
        new RequestId(7, 9).encode(sink);
        assertThat(sink.toByteArray()).containsExactly(7, 9);
        assertThat(RequestId.decode(new ByteSource(sink.toByteArray()))).isEqualTo(new RequestId(7, 9));
    }
}
