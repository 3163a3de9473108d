package io.quorate.core.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.core.commitlog.CommitLog;
import io.quorate.core.commitlog.CommitLogConfig;
import io.quorate.core.commitlog.DamagedLogException;
import io.quorate.core.commitlog.HandDisk;
import io.quorate.core.commitlog.Recovered;
import io.quorate.core.commitlog.Recovery;
import io.quorate.core.control.bootstrap.Founding;
import io.quorate.core.control.metadata.Description;
import io.quorate.core.control.metadata.Newcomer;
import io.quorate.core.identity.NodeId;
import io.quorate.core.identity.ProcessId;
import io.quorate.core.identity.ShardId;
import io.quorate.core.log.Reception;
import io.quorate.core.membership.Incarnation;
import io.quorate.core.membership.MembershipMessage.Heartbeat;
import io.quorate.core.membership.MembershipMessage.Stamps;
import io.quorate.core.membership.Row;
import io.quorate.core.node.metadata.NodeConfig;
import io.quorate.core.node.metadata.NodeSetup;
import io.quorate.core.node.transport.ControlCodec;
import io.quorate.core.node.transport.ControlMessage;
import io.quorate.core.node.transport.Detours;
import io.quorate.core.node.transport.NodeEnv;
import io.quorate.core.node.transport.ShardNumber;
import io.quorate.core.partition.Partitioning;
import io.quorate.core.rule.Rules;
import io.quorate.core.store.HandStore;
import io.quorate.core.table.Preset;
import io.quorate.core.wire.ByteSink;
import io.quorate.core.wire.ByteSource;
import io.quorate.core.wire.MalformedException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// How a node handles frames that arrive directly, and frames that a third node passes on.
class NodeFramesTest {
    private static final int CONTROL = 129;
    private static final NodeId SELF = new NodeId(1);
    private static final NodeId SENDER = new NodeId(2);
    private static final NodeId HELPER = new NodeId(3);
    private static final byte[] FRAME = {7, 7};

    private record Sent(NodeId to, boolean isUrgent, byte[] frame) {}

    /// An environment whose clock stands still. Only tasks without a delay run.
    private static final class World implements NodeEnv {
        private final List<Sent> sent = new ArrayList<>();
        private final ArrayDeque<Runnable> due = new ArrayDeque<>();

        void run() {
            while (!due.isEmpty()) due.remove().run();
        }

        @Override
        public long monotonicNanos() {
            return 1;
        }

        @Override
        public long wallMicros() {
            return 1;
        }

        @Override
        public void schedule(long delayNanos, Runnable task) {
            if (delayNanos == 0) due.add(task);
        }

        @Override
        public void send(NodeId to, byte[] frame, boolean isUrgent) {
            sent.add(new Sent(to, isUrgent, frame));
        }

        @Override
        public void failed(String why) {
            throw new AssertionError(why);
        }
    }

    private final World world = new World();
    private final Node node = node(world);

    private static Node node(NodeEnv env) {
        List<Newcomer> founders = new ArrayList<>();
        for (NodeId id : List.of(SELF, SENDER, HELPER)) {
            var description = new Description("n" + id.value(), List.of("n" + id.value() + ":7000"), "", 1);
            founders.add(new Newcomer(new ProcessId(id, 1), description));
        }
        var formed = Founding.formed(77, new Partitioning(1), founders, Preset.STRONG.table("default"));
        var disk = new HandDisk();
        Recovered recovered = recovered(disk);
        return new Node(
                new NodeSetup(founders.getFirst(), Optional.of(formed), List.of(), NodeConfig.DEFAULT),
                env,
                LocalShards.NONE,
                ports -> {
                    throw new AssertionError("no test is about partition " + ports.partition());
                },
                listener ->
                        new CommitLog(disk, new CommitLogConfig(1 << 16, 1 << 14, 2), recovered, Rules.ALL, listener),
                new HandStore(),
                new SplittableRandom(1),
                Rules.ALL);
    }

    private static Recovered recovered(HandDisk disk) {
        try {
            return Recovery.run(disk, 0, Rules.ALL);
        } catch (DamagedLogException e) {
            throw new AssertionError(e);
        }
    }

    @BeforeEach
    void begin() {
        node.recover(Collections.emptyIterator());
        world.run();
        world.sent.clear();
    }

    private static byte[] message(int kind, Consumer<ByteSink> body) {
        var content = new ByteSink(64);
        body.accept(content);
        var message = new ByteSink(64);
        message.putByte(kind);
        message.putInt(content.size());
        message.putBytes(content.toByteArray());
        return message.toByteArray();
    }

    private static byte[] detour(NodeId to, boolean isUrgent, byte[] frame) {
        return message(Detours.KIND, body -> {
            SENDER.encode(body);
            to.encode(body);
            body.putByte(isUrgent ? 1 : 0);
            body.putBytes(frame);
        });
    }

    /// A heartbeat of the sender's second process.
    private static byte[] heartbeat() {
        var row = new Row(SENDER, new Incarnation(2, 0), 1, List.of());
        return Node.frame(new Heartbeat(new Stamps(1, 1, Optional.empty()), row, List.of()));
    }

    private static byte[] question() {
        return message(CONTROL, body -> ControlCodec.encode(new ControlMessage.MetadataAwaited(0), body));
    }

    @Test
    void aFrameForAnotherNodeIsPassedOnAsItCame() {
        for (boolean isUrgent : new boolean[] {true, false}) {
            world.sent.clear();
            node.receive(SENDER, detour(HELPER, isUrgent, FRAME));
            assertThat(world.sent).singleElement().satisfies(passed -> {
                assertThat(passed.to()).isEqualTo(HELPER);
                assertThat(passed.isUrgent()).isEqualTo(isUrgent);
                assertThat(passed.frame()).isEqualTo(detour(HELPER, isUrgent, FRAME));
            });
        }
    }

    @Test
    void aHeartbeatThatMadeADetourDoesNotShowThatTheSenderIsHeard() {
        var former = new ProcessId(SENDER, 1);
        node.receive(HELPER, detour(SELF, true, heartbeat()));
        assertThat(node.hasEnded(former)).isFalse();
        node.receive(SENDER, heartbeat());
        assertThat(node.hasEnded(former)).isTrue();
        assertThat(node.hasEnded(new ProcessId(SENDER, 2))).isFalse();
    }

    private static byte[] forShard(long shard, byte[] messages) {
        byte[] number = message(ShardNumber.KIND, body -> body.putVarint(shard));
        var frame = new ByteSink(64);
        frame.putBytes(number);
        frame.putBytes(messages);
        return frame.toByteArray();
    }

    @Test
    void aFrameForAShardThatDoesNotExistIsIgnoredAndCounted() {
        var former = new ProcessId(SENDER, 1);
        node.receive(SENDER, forShard(1, heartbeat()));
        node.receive(HELPER, detour(SELF, true, forShard(Long.MAX_VALUE, question())));
        world.run();
        assertThat(node.hasEnded(former)).isFalse();
        assertThat(world.sent).isEmpty();
        assertThat(node.replicas().ignored()).isEqualTo(Map.of(Reception.NO_SUCH_SHARD, 2L));
        node.receive(SENDER, forShard(ShardId.FIRST, heartbeat()));
        assertThat(node.hasEnded(former)).isTrue();
        assertThatThrownBy(() -> node.receive(SENDER, forShard(-1, heartbeat())))
                .isInstanceOf(MalformedException.class);
    }

    /// Newer versions may add fields after the numbers.
    @Test
    void furtherFieldsOfAShardNumberAreSkipped() {
        byte[] number = message(ShardNumber.KIND, body -> body.putBytes(new byte[] {0, 0, 7, 7}));
        var source = new ByteSource(number);
        assertThat(ShardNumber.take(source)).isEqualTo(ShardNumber.FIRST);
        assertThat(source.remaining()).isZero();
    }

    @Test
    void theAnswerToAQuestionThatMadeADetourGoesToTheSender() {
        node.receive(HELPER, detour(SELF, true, question()));
        world.run();
        assertThat(world.sent).singleElement().satisfies(answer -> {
            assertThat(answer.to()).isEqualTo(SENDER);
            var source = new ByteSource(answer.frame());
            assertThat(ShardNumber.take(source)).isEqualTo(ShardNumber.FIRST);
            assertThat(source.getByte()).isEqualTo(CONTROL);
            assertThat(ControlCodec.decode(source.slice(source.getInt())))
                    .isEqualTo(new ControlMessage.MetadataKnown(0));
        });
    }

    @Test
    void aFrameMakesOneDetourAtMost() {
        node.receive(HELPER, detour(SELF, true, detour(HELPER, true, FRAME)));
        node.receive(HELPER, detour(SELF, true, detour(SELF, true, question())));
        world.run();
        assertThat(world.sent).isEmpty();
    }

    @Test
    void aDetourWithoutItsEndsIsRefused() {
        byte[] whole = detour(HELPER, true, new byte[0]);
        int head = 1 + Integer.BYTES;
        var detours = new Detours(SELF, world);
        for (int length = head; length < whole.length; length++) {
            var source = new ByteSource(whole, head, length - head);
            assertThatThrownBy(() -> detours.receive(source)).isInstanceOf(MalformedException.class);
        }
        assertThat(world.sent).isEmpty();
    }
}
