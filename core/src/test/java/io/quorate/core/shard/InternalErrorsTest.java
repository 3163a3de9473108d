package io.quorate.core.shard;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.core.command.Command;
import io.quorate.core.command.Execution;
import io.quorate.core.command.KeyRange;
import io.quorate.core.command.Reply;
import io.quorate.core.shard.env.Event;
import io.quorate.core.store.Head;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// A bug in a command fails only the request that triggers it, as long as the request has not appended
/// anything.
class InternalErrorsTest {
    private static final String ERROR = "ERR internal error in '%s': the node's log says more";

    private final Node node = Node.serving(
            Node.CONFIG,
            named("reads-and-fails", execution -> fail()),
            named("writes-and-fails", execution -> {
                write(execution);
                return fail();
            }),
            named("fails-afterwards", execution -> {
                execution.effect(InternalErrorsTest::fail);
                return Reply.OK;
            }),
            named("writes-and-fails-afterwards", execution -> {
                write(execution);
                execution.effect(InternalErrorsTest::fail);
                return Reply.OK;
            }),
            named("promises-and-fails", execution -> {
                var later = new Reply.Later();
                execution.effect(() -> later.complete(InternalErrorsTest::fail));
                return later;
            }),
            named("never-ends", InternalErrorsTest::recurse));
    private final Node.Session client = node.connect();

    private static Command named(String name, Command.Body body) {
        return Command.named(name)
                .arity(2)
                .flags(Command.Flag.WRITE)
                .keys(KeyRange.one(1, KeyRange.Use.RW))
                .does(body);
    }

    private static Reply fail() {
        throw new IllegalStateException("a bug");
    }

    private static void write(Execution execution) {
        execution.transaction().put(execution.key(1), Head.string("new".getBytes(StandardCharsets.UTF_8)));
    }

    @SuppressWarnings("InfiniteRecursion") // on purpose
    private static Reply recurse(Execution execution) {
        return recurse(execution);
    }

    @BeforeEach
    void somethingIsThere() {
        node.env.toleratesBugs = true;
        node.given("SET a old");
    }

    @Test
    void whatFailsAfterItsEffectIsUncertain() {
        client.say("promises-and-fails a").say("GET a");
        node.settle();
        assertThat(client.heard())
                .endsWith(
                        "UNCERTAIN internal error in 'promises-and-fails' after it was carried out: it may have taken"
                                + " effect; the node's log says more",
                        "old");
    }

    @Test
    void theNodeServesOnAndNothingIsWritten() {
        for (String name : new String[] {"reads-and-fails", "writes-and-fails", "fails-afterwards", "never-ends"}) {
            client.say(name + " a").say("GET a");
            node.settle();
            assertThat(client.heard()).endsWith(ERROR.formatted(name), "old");
        }
        assertThat(node.env.events.stream().filter(Event.RequestFailed.class::isInstance))
                .hasSize(4);
    }

    @Test
    void aRequestThatWasParkedFailsAlone() {
        node.store.isWarm = false;
        client.say("writes-and-fails a").say("GET a");
        node.settle();
        assertThat(client.heard()).containsExactly(ERROR.formatted("writes-and-fails"), "old");
    }

    @Test
    void aTransactionFailsAsAWholeAndIsOver() {
        client.say("MULTI").say("SET a new").say("reads-and-fails a").say("EXEC");
        client.say("GET a").say("EXEC");
        node.settle();
        assertThat(client.heard()).endsWith(ERROR.formatted("exec"), "old", "ERR EXEC without MULTI");
    }

    @Test
    void whatFailsOnceItIsAppendedStopsTheShard() {
        assertThatThrownBy(() -> client.say("writes-and-fails-afterwards a")).hasMessage("a bug");
        assertThat(node.hasReported(Event.RequestFailed.class)).isFalse();
    }
}
