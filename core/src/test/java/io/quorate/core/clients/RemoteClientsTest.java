package io.quorate.core.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.command.Reply;
import io.quorate.core.identity.NodeId;
import io.quorate.core.identity.ProcessId;
import io.quorate.core.identity.ShardId;
import io.quorate.core.node.HandNetwork;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class RemoteClientsTest {
    private static final NodeId A = new NodeId(1);
    private static final NodeId B = new NodeId(2);
    private static final NodeId C = new NodeId(3);
    private static final byte[][] REQUEST = {{'a'}, {}, {'b'}};

    private final HandNetwork network = new HandNetwork();
    private final List<NodeId> carriedOut = new ArrayList<>();
    private final List<Reply> replies = new ArrayList<>();

    private RemoteClients start(NodeId node, long start, Reply reply) {
        return new RemoteClients(
                new ProcessId(node, start),
                network,
                ShardId::toString,
                (request, then) -> {
                    assertThat(request).isDeepEqualTo(REQUEST);
                    carriedOut.add(node);
                    then.accept(reply);
                },
                network.at(node));
    }

    private void ask(RemoteClients through, NodeId... nodes) {
        through.ask(Stream.of(nodes).map(ShardId::first).toList(), REQUEST, replies::add);
        network.run(Duration.ofSeconds(5));
    }

    @Test
    void aRepeatedRequestIsCarriedOutOnce() {
        start(B, 1, Reply.ONE);
        network.repeat();
        ask(start(A, 1, Reply.ZERO), B);
        assertThat(carriedOut).containsExactly(B);
        assertThat(replies).containsExactly(Reply.ONE);
    }

    @Test
    void theRequestsOfARestartedNodeAreCarriedOut() {
        start(B, 1, Reply.ONE);
        ask(start(A, 1, Reply.ZERO), B);
        ask(start(A, 2, Reply.ZERO), B);
        assertThat(replies).containsExactly(Reply.ONE, Reply.ONE);
    }

    @Test
    void theNodeThatHasTheClientDecides() {
        start(B, 1, Reply.ZERO);
        start(C, 1, Reply.ONE);
        ask(start(A, 1, Reply.ZERO), B, C);
        assertThat(replies).containsExactly(Reply.ONE);
    }

    @Test
    void aNodeThatDoesNotAnswerIsNamed() {
        start(B, 1, Reply.ZERO);
        ask(start(A, 1, Reply.ZERO), B, C);
        assertThat(replies)
                .containsExactly(Reply.error("UNCERTAIN the client belongs to node n3, which does not answer"));
    }
}
