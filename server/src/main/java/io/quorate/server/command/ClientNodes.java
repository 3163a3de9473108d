package io.quorate.server.command;

import io.quorate.core.command.Caller;
import io.quorate.core.command.Execution;
import io.quorate.core.command.Reply;
import io.quorate.core.runtime.WholeCluster;
import io.quorate.core.runtime.WholeCluster.Others;
import io.quorate.core.shard.request.Connection;
import io.quorate.server.net.ClientConnection;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

/// The way of a command about clients to the nodes of these clients.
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
    static Optional<Reply> passOn(Host host, Execution execution, long client) {
        if (otherNodeOf(host, client).isEmpty() || own(execution.caller()).isEmpty()) return Optional.empty();
        WholeCluster cluster = host.wholeCluster().orElseThrow();
        return Optional.of(
                later(execution, Reply.ZERO, then -> cluster.askNodeOf(client, execution.arguments(), then)));
    }

    /// True if a command covers the clients of other nodes too. On the direct port it does not, as in Redis Cluster.
    private static boolean coversOthers(Host host, Execution execution, Others which) {
        return own(execution.caller()).isPresent()
                && !execution.caller().seesCluster()
                && host.wholeCluster()
                        .filter(cluster -> cluster.hasOthers(which))
                        .isPresent();
    }

    /// Has the other nodes carry out a request too, if the command [covers them][#coversOthers].
    ///
    /// @param merge makes the reply from those of the other nodes, which may be none
    static Reply withOthers(
            Host host, Execution execution, Others which, byte[][] request, Function<List<Reply>, Reply> merge) {
        Reply alone = merge.apply(List.of());
        if (!coversOthers(host, execution, which)) return alone;
        WholeCluster cluster = host.wholeCluster().orElseThrow();
        return later(execution, alone, then -> cluster.askOthers(which, request, all -> then.accept(merge.apply(all))));
    }

    /// A reply that needs other nodes. They are asked once the run counts, and its writes are acknowledged.
    ///
    /// @param standIn see [Reply.Later#deferred]
    static Reply later(Execution execution, Reply standIn, Consumer<Consumer<Reply>> ask) {
        if (execution.partition() < 0 && !execution.transaction().spansPartitions()) {
            var reply = new Reply.Later();
            execution.effect(() -> ask.accept(reply::complete));
            return reply;
        }
        var answer = new Reply.Later();
        Reply.Later reply = Reply.Later.deferred(() -> ask.accept(answer::complete), standIn);
        answer.whenComplete(() -> reply.complete(answer.reply()));
        return reply;
    }
}
