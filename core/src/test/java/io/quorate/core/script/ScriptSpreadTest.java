package io.quorate.core.script;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.identity.NodeId;
import io.quorate.core.node.HandNetwork;
import io.quorate.core.rdb.FunctionDump;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Libraries of functions that the log does not have yet reach a node that asks for them.
class ScriptSpreadTest {
    private static final NodeId A = new NodeId(1);
    private static final NodeId B = new NodeId(2);
    /// Libraries travel as dumps, which nobody runs.
    private static final Interpreter UNUSED = (Interpreter) Proxy.newProxyInstance(
            Interpreter.class.getClassLoader(), new Class<?>[] {Interpreter.class}, (_, method, _) -> {
                throw new AssertionError(method);
            });

    private final HandNetwork network = new HandNetwork();
    private final Libraries ofA = new Libraries(UNUSED, (_, _) -> true);
    private final Libraries ofB = new Libraries(UNUSED, (_, _) -> true);

    private ScriptSpread join(NodeId self, Libraries libraries) {
        var spread = new ScriptSpread(new ScriptCache(), () -> {}, () -> libraries, () -> {
            throw new AssertionError("no script runs");
        });
        spread.join(network, () -> network.others(self), network.at(self));
        return spread;
    }

    /// Starts both nodes while they are cut off from each other; only the first has a library.
    private ScriptSpread second() {
        ofA.recover(7, FunctionDump.of(List.of("#!lua name=l\n".getBytes(UTF_8))));
        join(A, ofA);
        ScriptSpread spread = join(B, ofB);
        network.isolate(B);
        network.run(Duration.ofSeconds(5));
        network.heal();
        assertThat(ofB.version()).isZero();
        return spread;
    }

    @Test
    void aNodeHasTheLibrariesWhenItHasCaughtUp() {
        List<Long> versions = new ArrayList<>();
        second().catchUp(() -> versions.add(ofB.version()));
        network.run(Duration.ofMillis(1));
        assertThat(versions).containsExactly(7L);
    }
}
