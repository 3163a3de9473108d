package io.quorate.core.txn;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.identity.NodeId;
import io.quorate.core.identity.ProcessId;
import io.quorate.core.identity.ShardId;
import io.quorate.core.rpc.Timers;
import io.quorate.core.wire.ByteSink;
import io.quorate.core.wire.ByteSource;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class TxnNetworkTest {
    private static final ShardId SELF = ShardId.first(new NodeId(1));
    private static final ShardId OTHER = ShardId.first(new NodeId(2));

    /// The only partition whose leader is known.
    private static final int LED = 1;

    private record Received(ShardId from, TxnMessage message) {}

    private record Sent(ShardId to, byte[] bytes) {}

    private final List<Runnable> tasks = new ArrayList<>();
    private final List<Received> received = new ArrayList<>();
    private final List<Sent> sent = new ArrayList<>();
    private final TxnNetwork network = new TxnNetwork(new Timers() {
        @Override
        public long monotonicNanos() {
            return 0;
        }

        @Override
        public void schedule(long delayNanos, Runnable task) {
            tasks.add(task);
        }
    });

    @BeforeEach
    void join() {
        network.deliverTo((from, message) -> received.add(new Received(from, message)));
        network.join(
                new ProcessId(SELF.node(), 1),
                SELF,
                partition -> partition == LED ? new TxnNetwork.Leader(OTHER, 1) : null,
                _ -> (to, message) -> {
                    var sink = new ByteSink(64);
                    message.accept(sink);
                    sent.add(new Sent(to, sink.toByteArray()));
                });
    }

    private static TxnMessage.Abort abort(int partition) {
        return new TxnMessage.Abort(TxnMessage.Header.of(new TxnId(SELF.node(), 1, 1), partition));
    }

    private void runTasks() {
        while (!tasks.isEmpty()) tasks.removeFirst().run();
    }

    @Test
    void messagesToTheSameShardArriveAfterTheCallOnceAndInOrder() {
        network.send(SELF, abort(1));
        network.send(SELF, abort(2));
        assertThat(received).isEmpty();
        runTasks();
        network.send(SELF, abort(3));
        runTasks();
        assertThat(received).extracting(Received::message).containsExactly(abort(1), abort(2), abort(3));
        assertThat(sent).isEmpty();
    }

    @Test
    void aMessageThatIsSentDuringADeliveryArrivesToo() {
        network.deliverTo((from, message) -> {
            received.add(new Received(from, message));
            if (received.size() == 1) network.send(SELF, abort(2));
        });
        network.send(SELF, abort(1));
        runTasks();
        assertThat(received).containsExactly(new Received(SELF, abort(1)), new Received(SELF, abort(2)));
    }

    @Test
    void aMessageForALeaderIsSentOnlyIfOneIsKnown() {
        network.send(abort(LED + 1));
        network.send(abort(LED));
        assertThat(sent).extracting(Sent::to).containsExactly(OTHER);
        network.receive(OTHER, new ByteSource(sent.getFirst().bytes()));
        assertThat(received).containsExactly(new Received(OTHER, abort(LED)));
    }
}
