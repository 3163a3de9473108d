package io.quorate.core.shard.scatter;

import io.quorate.core.command.Reply;
import io.quorate.core.identity.User;
import io.quorate.core.shard.request.Client;
import java.util.Optional;
import java.util.function.Consumer;

/// Reads from this node's copy of a partition, in place of a client.
///
/// @param user the client's user when its command was split
/// @param then receives the reply; empty if this node has no copy that may be shown
record CopyReader(User user, Consumer<Optional<Reply>> then) implements Client {
    @Override
    public void reply(Reply reply) {
        then.accept(Optional.of(reply));
    }

    @Override
    public void notDone(Reply refusal) {
        then.accept(Optional.empty());
    }
}
