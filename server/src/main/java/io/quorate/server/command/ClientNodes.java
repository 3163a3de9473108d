package io.quorate.server.command;

import io.quorate.core.command.Caller;
import io.quorate.core.command.Execution;
import io.quorate.core.command.Refusal;
import io.quorate.core.command.Reply;
import io.quorate.core.runtime.WholeCluster;
import io.quorate.core.shard.request.Connection;
import io.quorate.server.net.ClientConnection;
import java.util.Optional;

/// The way of a command that names a client by its id to the node of that client.
final class ClientNodes {
    private ClientNodes() {}

    /// The client of this node that has sent a command; empty if another node has passed the command on.
    static Optional<ClientConnection> own(Caller caller) {
        return ((Connection) caller).client() instanceof ClientConnection client
                ? Optional.of(client)
                : Optional.empty();
    }

    /// The name of the other node that a client belongs to; empty if it belongs to this node, or to none.
    static Optional<String> otherNodeOf(Host host, long client) {
        if (host.clients().node().find(client) != null) return Optional.empty();
        return host.wholeCluster().flatMap(cluster -> cluster.otherNodeOf(client));
    }

    /// Passes a command on if the client that it names belongs to another node.
    ///
    /// @return the reply of that node; empty if this node has to carry out the command
    /// @throws Refusal inside a transaction, which cannot wait for another node
    static Optional<Reply> passOn(Host host, Execution execution, long client) {
        Optional<String> node = otherNodeOf(host, client);
        if (node.isEmpty() || own(execution.caller()).isEmpty()) return Optional.empty();
        if (!execution.isAlone()) {
            throw new Refusal("ERR client " + client + " belongs to node " + node.get()
                    + ", and a transaction does not wait for another node: send the command outside MULTI");
        }
        WholeCluster cluster = host.wholeCluster().orElseThrow();
        var reply = new Reply.Later();
        execution.effect(() -> cluster.askNodeOf(client, execution.arguments(), answer -> reply.complete(answer)));
        return Optional.of(reply);
    }
}
