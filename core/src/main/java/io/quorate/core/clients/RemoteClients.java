package io.quorate.core.clients;

import io.quorate.core.command.Reply;
import io.quorate.core.identity.ProcessId;
import io.quorate.core.identity.ShardId;
import io.quorate.core.rpc.MessageKind;
import io.quorate.core.rpc.PeerCalls;
import io.quorate.core.rpc.PeerChannel;
import io.quorate.core.rpc.PeerService;
import io.quorate.core.rpc.RequestId;
import io.quorate.core.rpc.Timers;
import io.quorate.core.wire.ByteSource;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;

/// Takes a command about clients, such as `CLIENT UNBLOCK` or `CLIENT LIST`, to the nodes of these clients.
///
/// A command is sent once, and never carried out twice: the second time it might end the client's next wait.
///
/// ```
/// request:  | 1 u8 | start of the asking process | number | count | argument, sized | ...
/// answer:   | 2 u8 | start of the asking process | number | clients found | error, or empty | [list, sized] |
/// ```
///
/// All methods are called on the shard's thread.
public final class RemoteClients implements PeerService {
    private static final int REQUEST = 1;
    private static final int ANSWER = 2;
    /// Longest wait for an answer: as long as for that of a forwarded request.
    private static final long WAIT_NANOS = 3_000_000_000L;

    private final Function<ShardId, String> names;
    private final BiConsumer<byte[][], Consumer<Reply>> here;
    private final PeerChannel channel;
    private final PeerCalls<Reply> calls;
    /// The latest request of each other node.
    private final Map<ShardId, RequestId> carriedOut = new TreeMap<>();

    /// @param names the names of nodes, for people
    /// @param here carries out a command on this node, and passes on its reply
    /// @param carry makes the sender of messages to other nodes, given their receiver:
    ///     [io.quorate.core.node.host.Replicas#carry]
    public RemoteClients(
            ProcessId self,
            Timers env,
            Function<ShardId, String> names,
            BiConsumer<byte[][], Consumer<Reply>> here,
            Function<PeerService, PeerChannel> carry) {
        calls = new PeerCalls<>(self.start(), env, WAIT_NANOS);
        this.names = names;
        this.here = here;
        channel = carry.apply(this);
    }

    /// Has other nodes carry out a command whose reply is 1 if it has found the client, and else 0.
    ///
    /// @param nodes those that may have the client; at least one
    /// @param then receives the reply, or `-UNCERTAIN` if a node does not answer; never inside the call
    public void ask(Collection<ShardId> nodes, byte[][] request, Consumer<Reply> then) {
        var call = call(nodes, request);
        call.onEnd(silent -> then.accept(silent.isEmpty() ? Reply.ZERO : uncertainty(silent)));
        call.onAnswer((_, reply) -> {
            if (!reply.equals(Reply.ZERO)) call.onEnd(_ -> then.accept(reply)).end();
        });
    }

    /// Has other nodes carry out a command about all their clients.
    ///
    /// @param then receives a number, a text or an error for each node, which is `-UNCERTAIN` if the node does not
    ///     answer; never inside the call
    public void askAll(Collection<ShardId> nodes, byte[][] request, Consumer<List<Reply>> then) {
        Map<ShardId, Reply> replies = new TreeMap<>();
        call(nodes, request).onAnswer(replies::put).onEnd(silent -> {
            for (ShardId node : silent) {
                replies.put(
                        node,
                        Reply.error("UNCERTAIN node " + names.apply(node)
                                + " does not answer: the command is carried out for the clients of the other nodes"));
            }
            then.accept(List.copyOf(replies.values()));
        });
    }

    private PeerCalls<Reply>.Call call(Collection<ShardId> nodes, byte[][] request) {
        return calls.call(
                nodes,
                (node, id) -> channel.send(node, sink -> {
                    sink.putByte(REQUEST);
                    id.encode(sink);
                    sink.putVarint(request.length);
                    for (byte[] argument : request) sink.putSized(argument);
                }));
    }

    private Reply uncertainty(Set<ShardId> silent) {
        String nodes = silent.stream().map(names).collect(Collectors.joining(" or "));
        return Reply.error("UNCERTAIN the client belongs to node " + nodes + ", which does not answer");
    }

    @Override
    public MessageKind kind() {
        return MessageKind.CLIENTS;
    }

    @Override
    public void receive(ShardId from, ByteSource message) {
        switch (message.getByte()) {
            case REQUEST -> onRequest(from, RequestId.decode(message), message);
            case ANSWER -> onAnswer(from, RequestId.decode(message), message);
            default -> {} // sent by a newer version
        }
    }

    private void onRequest(ShardId from, RequestId id, ByteSource message) {
        RequestId latest = carriedOut.get(from);
        if (latest != null && !id.isAfter(latest)) return;
        carriedOut.put(from, id);
        byte[][] request = new byte[message.getCount(1)][];
        for (int i = 0; i < request.length; i++) request[i] = message.getSized();
        here.accept(request, reply -> answer(from, id, reply));
    }

    private void answer(ShardId to, RequestId id, Reply reply) {
        channel.send(to, sink -> {
            sink.putByte(ANSWER);
            id.encode(sink);
            sink.putVarint(reply instanceof Reply.Int(long found) ? found : 0);
            sink.putText(reply instanceof Reply.Error(String text) ? text : "");
            if (reply instanceof Reply.Verbatim list) sink.putSized(list.text().getBytes(StandardCharsets.UTF_8));
        });
    }

    private void onAnswer(ShardId from, RequestId id, ByteSource message) {
        long found = message.getVarint();
        String error = message.getText();
        Reply reply = error.isEmpty() ? Reply.integer(found) : Reply.error(error);
        if (message.remaining() > 0)
            reply = new Reply.Verbatim("txt", new String(message.getSized(), StandardCharsets.UTF_8));
        calls.answered(from, id, reply);
    }
}
