package io.quorate.sim.cluster.admin;

import io.quorate.core.identity.ShardId;
import io.quorate.core.log.Reception;
import io.quorate.core.node.transport.ControlCodec;
import io.quorate.core.node.transport.ControlMessage;
import io.quorate.core.node.transport.ShardNumber;
import io.quorate.core.table.TableName;
import io.quorate.core.wire.ByteSink;
import io.quorate.sim.cluster.harness.ClusterRun;
import io.quorate.sim.cluster.harness.ClusterWorkload;
import io.quorate.sim.cluster.node.NodeProcess;
import io.quorate.sim.run.Chance;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

/// Frames of a newer version: empty, for a shard that no node has, or with an unknown kind of message in front of a
/// known one. Checked: the node counts what it ignores, and answers only the messages for its own shard.
public final class ForeignFrames implements ClusterWorkload {
    private static final long THINK_NANOS_MAX = 5_000_000_000L;

    // Kind bytes in a frame. They are fixed by the released protocol.
    private static final int CONTROL = 129;
    private static final int UNKNOWN = 200;

    /// Start numbers that no process has. An answer repeats the number of its question.
    private static final long OWN_SHARD = Integer.MAX_VALUE;

    private static final long OTHER_SHARD = OWN_SHARD - 1;

    private final ClusterRun<NodeProcess> run;
    private final Console console;
    private final Chance chance;

    public ForeignFrames(ClusterRun<NodeProcess> run, Console console) {
        this.run = run;
        this.console = console;
        chance = run.chance().split();
    }

    @Override
    public void begin() {
        run.fleet().network().watch(message -> {
            if (message.inControlPlane() instanceof ControlMessage.FiguresTold told && told.start() == OTHER_SHARD) {
                run.violate(message.from() + " answers a frame for another shard");
            }
        });
        console.repeat(THINK_NANOS_MAX, process -> process.life().after(0, () -> deliver(process)));
    }

    private void deliver(NodeProcess process) {
        process.receive(run.fleet().any(chance), new byte[0]);
        boolean isOwn = chance.oneIn(2);
        var question = new ControlMessage.FiguresAsked(isOwn ? OWN_SHARD : OTHER_SHARD, 1, TableName.DEFAULT);
        var frame = new ByteSink(64);
        put(frame, ShardNumber.KIND, body -> body.putVarint(isOwn ? ShardId.FIRST : ShardId.COUNT_MAX));
        put(frame, UNKNOWN, body -> body.putLong(chance.next()));
        put(frame, CONTROL, body -> ControlCodec.encode(question, body));

        Reception reason = isOwn ? Reception.UNKNOWN_KIND : Reception.NO_SUCH_SHARD;
        Map<Reception, Long> expected = new TreeMap<>(process.node().replicas().ignored());
        expected.merge(reason, 1L, Long::sum);
        process.receive(run.fleet().any(chance), frame.toByteArray());
        Map<Reception, Long> ignored = process.node().replicas().ignored();
        if (!ignored.equals(expected)) run.violate(process.self() + " has ignored " + ignored + ", not " + expected);
    }

    /// A frame with one message of the control plane.
    static byte[] frame(ControlMessage message) {
        var frame = new ByteSink(64);
        put(frame, CONTROL, body -> ControlCodec.encode(message, body));
        return frame.toByteArray();
    }

    private static void put(ByteSink frame, int kind, Consumer<ByteSink> content) {
        var body = new ByteSink(32);
        content.accept(body);
        frame.putByte(kind);
        frame.putInt(body.size());
        frame.putBytes(body.toByteArray());
    }
}
