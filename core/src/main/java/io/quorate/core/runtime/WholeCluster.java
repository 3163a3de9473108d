package io.quorate.core.runtime;

import io.quorate.core.clients.Redirections;
import io.quorate.core.command.Reply;
import io.quorate.core.shard.partition.KeyCounts;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/// A cluster as the one server that clients of the plain port see. Called on the shard's thread only.
public interface WholeCluster {
    /// The numbers of keys in the partitions with leaders that this shard's number has, on whichever nodes.
    KeyCounts keys();

    /// The name of the other node that has given out a client's id; empty if there is none. The client may have left.
    Optional<String> otherNodeOf(long client);

    /// Carries out a command on the node that [#otherNodeOf] has just named.
    ///
    /// @param request a command whose reply is 1 if it has found the client, and else 0
    /// @param then receives the reply, never inside the call
    void askNodeOf(long client, byte[][] request, Consumer<Reply> then);

    /// The other nodes that a command about clients must reach.
    enum Others {
        /// Those that are not known to be down.
        RUNNING,
        /// Also those that seem down, because they may be cut off and still have clients.
        ALL
    }

    /// True if [#askOthers] would ask a node.
    boolean hasOthers(Others which);

    /// Carries out a command about clients on other nodes.
    ///
    /// @param then see [io.quorate.core.clients.RemoteClients#askAll]
    void askOthers(Others which, byte[][] request, Consumer<List<Reply>> then);

    /// Lets this node's clients take the invalidations for those of other nodes. Called once, at the start.
    void receiveRedirected(Redirections.Receivers receivers);

    /// Empty before [#receiveRedirected].
    Optional<Redirections> redirections();
}
