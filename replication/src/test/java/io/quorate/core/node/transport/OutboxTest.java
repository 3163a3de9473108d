package io.quorate.core.node.transport;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.identity.NodeId;
import io.quorate.core.identity.ShardId;
import io.quorate.core.rule.Rules;
import io.quorate.core.wire.ByteSource;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class OutboxTest {
    private static final NodeId ONE = new NodeId(1);
    private static final NodeId TWO = new NodeId(2);

    /// Bytes of the shard number at the start of each frame.
    private static final int NUMBER_BYTES = 6;

    private final List<String> sent = new ArrayList<>();
    private final List<Runnable> scheduled = new ArrayList<>();
    private final Outbox outbox = new Outbox(ShardId.first(new NodeId(9)), new Sent(), Rules.ALL);

    /// Records the frames, each by the size and the first byte of its messages.
    private final class Sent implements NodeEnv {
        @Override
        public long monotonicNanos() {
            return 0;
        }

        @Override
        public long wallMicros() {
            return 0;
        }

        @Override
        public void schedule(long delayNanos, Runnable task) {
            assertThat(delayNanos).isEqualTo(Outbox.PATIENCE_NANOS);
            scheduled.add(task);
        }

        @Override
        public void send(NodeId to, byte[] frame, boolean isUrgent) {
            var source = new ByteSource(frame);
            assertThat(ShardNumber.take(source)).isEqualTo(ShardNumber.FIRST);
            sent.add((isUrgent ? "urgently " : "") + to + ": " + source.remaining() + " from " + source.peekByte());
        }

        @Override
        public void failed(String why) {
            throw new AssertionError(why);
        }
    }

    private void say(NodeId to, int first, int bytes) {
        var message = new byte[bytes];
        message[0] = (byte) first;
        outbox.to(ShardId.first(to)).putBytes(message);
    }

    @Test
    void whatIsSaidToAPeerInATurnLeavesTogether() {
        say(ONE, 1, 10);
        say(TWO, 2, 20);
        say(ONE, 3, 30);
        assertThat(sent).isEmpty();
        outbox.flush();
        assertThat(sent).containsExactly("n1: 40 from 1", "n2: 20 from 2");
    }

    @Test
    void veryMuchLeavesInSeveralFramesInOrder() {
        int most = Outbox.FRAME_BYTES_MAX;
        say(ONE, 1, most - NUMBER_BYTES - 1);
        say(ONE, 2, 3 * most); // a single message is never split
        say(ONE, 3, 10);
        say(ONE, 4, 20);
        outbox.flush();
        assertThat(sent).containsExactly("n1: " + (4 * most - NUMBER_BYTES - 1) + " from 1", "n1: 30 from 3");
    }

    @Test
    void whatIsUrgentDoesNotWaitForTheRest() {
        say(ONE, 1, 10);
        outbox.urgentlyTo(ShardId.first(ONE)).putByte(2);
        say(ONE, 3, 10);
        outbox.urgentlyTo(ShardId.first(ONE)).putByte(4);
        outbox.flush();
        assertThat(sent).containsExactly("urgently n1: 2 from 2", "n1: 20 from 1");
    }

    @Test
    void aTurnInWhichNothingIsSaidSendsNothing() {
        say(ONE, 1, 2 * Outbox.FRAME_BYTES_MAX);
        outbox.flush();
        outbox.flush();
        assertThat(sent).hasSize(1);
    }

    @Test
    void whatIsPatientLeavesWithOthersOrAlone() {
        outbox.patientlyTo(ShardId.first(ONE)).putBytes(new byte[] {1});
        outbox.flush();
        outbox.patientlyTo(ShardId.first(ONE)).putBytes(new byte[] {2});
        outbox.patientlyTo(ShardId.first(TWO)).putBytes(new byte[] {3});
        say(TWO, 4, 10);
        outbox.flush();
        assertThat(sent).containsExactly("n2: 1 from 3", "n2: 10 from 4");
        sent.clear();
        assertThat(scheduled).hasSize(1);
        scheduled.removeFirst().run();
        assertThat(sent).containsExactly("n1: 2 from 1");
        outbox.patientlyTo(ShardId.first(ONE)).putBytes(new byte[] {5});
        outbox.flush();
        assertThat(scheduled).hasSize(1);
    }
}
