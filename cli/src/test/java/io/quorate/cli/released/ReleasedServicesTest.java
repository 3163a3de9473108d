package io.quorate.cli.released;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.rpc.MessageKind;
import io.quorate.core.rpc.RequestId;
import io.quorate.core.rule.Rules;
import io.quorate.core.wire.ByteSource;
import io.quorate.sim.cluster.harness.ClusterRun;
import io.quorate.sim.cluster.moves.RangeWorkload;
import io.quorate.sim.cluster.moves.Reshaping;
import io.quorate.sim.cluster.node.NodeCluster;
import io.quorate.sim.cluster.node.NodeProcess;
import io.quorate.sim.cluster.transactions.BankWorkload;
import io.quorate.sim.fault.WireMessage;
import java.net.URLClassLoader;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The newest release reads the messages of today's transactions and moves, and the other way round. The samples are
/// the traffic of a simulated cluster.
@Tag("slow")
class ReleasedServicesTest {
    private static final String CORE = "io.quorate.core.";
    private static final long STORM_NANOS = 20_000_000_000L;
    private static final long HEAD_START_NANOS = 8_000_000_000L;

    /// Bytes of kind and length in front of each message.
    private static final int HEADER_BYTES = 5;

    /// First byte of the messages in which a report of loads follows the id of a request.
    private static final int LOAD_ANSWER = 2;

    private static final List<WireMessage> TRAFFIC = new ArrayList<>();

    @BeforeAll
    static void simulate() {
        var storm = new ClusterRun<NodeProcess>(
                1,
                run -> new NodeCluster(run, run.faults().in(Rules.ALL))
                        .with(() -> run.fleet().network().watch(message -> {
                            if (message.protocol() == WireMessage.Protocol.OTHER) TRAFFIC.add(message);
                        }))
                        .with(new Reshaping(run))
                        .with(new RangeWorkload(run))
                        .with(new BankWorkload(run, true))
                        .with(() -> run.runUntil(HEAD_START_NANOS)));
        assertThat(storm.run(STORM_NANOS, 0).violation()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"TRANSACTIONS, txn.TxnCodec", "MOVES, shard.move.MoveMessage", "LOADS, table.LoadReport"})
    void messagesAreReadByBoth(MessageKind kind, String codec) throws Exception {
        ClassLoader today = getClass().getClassLoader();
        int compared = 0;
        try (URLClassLoader old = Released.program()) {
            for (WireMessage message : TRAFFIC) {
                if (message.kind() != kind.code()) continue;
                var body = new ByteSource(message.frame(), HEADER_BYTES, message.frame().length - HEADER_BYTES);
                if (kind == MessageKind.LOADS) {
                    if (body.getByte() != LOAD_ANSWER) continue;
                    var _ = RequestId.decode(body);
                }
                byte[] here = body.getBytes(body.remaining());
                Object sent = decode(today, codec, here);
                byte[] there = encode(old, codec, decode(old, codec, here));
                // Newer fields follow at the end.
                assertThat(here).as("%s", sent).startsWith(there);
                assertThat(decode(today, codec, there)).hasSameClassAs(sent);
                compared++;
            }
        }
        assertThat(compared).isPositive();
    }

    private static Object decode(ClassLoader program, String codec, byte[] bytes) throws ReflectiveOperationException {
        Class<?> source = program.loadClass(CORE + "wire.ByteSource");
        return program.loadClass(CORE + codec)
                .getMethod("decode", source)
                .invoke(null, source.getConstructor(byte[].class).newInstance((Object) bytes));
    }

    /// A message either encodes itself, or has a codec beside it.
    private static byte[] encode(ClassLoader program, String codec, Object message)
            throws ReflectiveOperationException {
        Class<?> type = program.loadClass(CORE + codec);
        Class<?> sinkType = program.loadClass(CORE + "wire.ByteSink");
        Object sink = sinkType.getConstructor(int.class).newInstance(64);
        if (type.isInstance(message)) type.getMethod("encode", sinkType).invoke(message, sink);
        else
            type.getMethod("encode", program.loadClass(CORE + codec.replace("Codec", "Message")), sinkType)
                    .invoke(null, message, sink);
        return (byte[]) sinkType.getMethod("toByteArray").invoke(sink);
    }
}
