package io.quorate.core.node.diagnostics;

import io.quorate.core.control.metadata.Metadata;
import io.quorate.core.identity.ProcessId;
import io.quorate.core.identity.ShardId;
import io.quorate.core.node.host.Replicas;
import io.quorate.core.node.transport.ControlMessage;
import io.quorate.core.node.transport.NodeEnv;
import io.quorate.core.rpc.PeerCalls;
import java.util.List;
import java.util.SortedSet;
import java.util.function.BiConsumer;
import java.util.function.Supplier;

/// The parts of a node with which every survey asks and answers.
///
/// @param newest gives the node's metadata
public record SurveyPorts(
        ProcessId self,
        NodeEnv env,
        Replicas replicas,
        Supplier<Metadata> newest,
        BiConsumer<ShardId, ControlMessage> messenger) {
    Metadata metadata() {
        return newest.get();
    }

    void send(ShardId to, ControlMessage message) {
        messenger.accept(to, message);
    }

    <T> PeerCalls<T> calls(long patienceNanos) {
        return new PeerCalls<>(self.start(), env, patienceNanos);
    }

    /// The names of the shards' nodes, each once.
    List<String> names(SortedSet<ShardId> shards) {
        return shards.stream()
                .map(ShardId::node)
                .distinct()
                .map(metadata().members()::nameOf)
                .toList();
    }
}
