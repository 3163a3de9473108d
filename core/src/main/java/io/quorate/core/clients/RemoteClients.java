package io.quorate.core.clients;

import io.quorate.core.command.Reply;
import io.quorate.core.identity.NodeId;
import io.quorate.core.identity.ProcessId;
import io.quorate.core.rpc.MessageKind;
import io.quorate.core.rpc.PeerChannel;
import io.quorate.core.rpc.PeerService;
import io.quorate.core.shard.ShardEnv;
import io.quorate.core.wire.ByteSource;
import java.util.Collection;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;

/// Takes a command about one client, such as `CLIENT UNBLOCK`, to the node of that client.
///
/// A command is sent once, and never carried out twice: the second time it might end the client's next wait.
///
/// ```
/// request:  | 1 u8 | start of the asking process | number | count | argument, sized | ...
/// answer:   | 2 u8 | start of the asking process | number | clients found | error, or empty |
/// ```
///
/// All methods are called on the shard's thread.
public final class RemoteClients implements PeerService {
    private static final int REQUEST = 1;
    private static final int ANSWER = 2;
    /// Longest wait for an answer: as long as for that of a forwarded request.
    private static final long WAIT_NANOS = 3_000_000_000L;

    /// Names a request among those of its node.
    private record Stamp(long start, long number) {
        boolean isAfter(Stamp other) {
            return start != other.start ? start > other.start : number > other.number;
        }
    }

    private record Question(Set<NodeId> missing, Consumer<Reply> then) {}

    private final ProcessId self;
    private final ShardEnv env;
    private final Function<NodeId, String> names;
    private final BiConsumer<byte[][], Consumer<Reply>> here;
    private final PeerChannel carriage;
    private final Map<Long, Question> questions = new TreeMap<>();
    /// The latest request of each other node.
    private final Map<NodeId, Stamp> carriedOut = new TreeMap<>();

    private long lastNumber;

    /// @param names the names of nodes, for people
    /// @param here carries out a command on this node, and passes on its reply
    /// @param carry makes the sender of messages to other nodes, given their receiver:
    ///     [io.quorate.core.node.Replicas#carry]
    public RemoteClients(
            ProcessId self,
            ShardEnv env,
            Function<NodeId, String> names,
            BiConsumer<byte[][], Consumer<Reply>> here,
            Function<PeerService, PeerChannel> carry) {
        this.self = self;
        this.env = env;
        this.names = names;
        this.here = here;
        carriage = carry.apply(this);
    }

    /// Has other nodes carry out a command whose reply is 1 if it has found the client, and else 0.
    ///
    /// @param nodes those that may have the client; at least one
    /// @param then receives the reply, or `-UNCERTAIN` if a node does not answer; never inside the call
    public void ask(Collection<NodeId> nodes, byte[][] request, Consumer<Reply> then) {
        long number = ++lastNumber;
        questions.put(number, new Question(new TreeSet<>(nodes), then));
        for (NodeId node : nodes) {
            carriage.send(node, sink -> {
                sink.putByte(REQUEST);
                sink.putVarint(self.start());
                sink.putVarint(number);
                sink.putVarint(request.length);
                for (byte[] argument : request) sink.putSized(argument);
            });
        }
        env.schedule(WAIT_NANOS, () -> giveUp(number));
    }

    private void giveUp(long number) {
        Question question = questions.remove(number);
        if (question == null) return;
        String silent = question.missing().stream().map(names).collect(Collectors.joining(" or "));
        question.then()
                .accept(Reply.error("UNCERTAIN the client belongs to node " + silent + ", which does not answer"));
    }

    @Override
    public MessageKind kind() {
        return MessageKind.CLIENTS;
    }

    @Override
    public void receive(NodeId from, ByteSource message) {
        switch (message.getByte()) {
            case REQUEST -> onRequest(from, new Stamp(message.getVarint(), message.getVarint()), message);
            case ANSWER -> onAnswer(from, new Stamp(message.getVarint(), message.getVarint()), message);
            default -> {} // sent by a newer version
        }
    }

    private void onRequest(NodeId from, Stamp stamp, ByteSource message) {
        Stamp latest = carriedOut.get(from);
        if (latest != null && !stamp.isAfter(latest)) return;
        carriedOut.put(from, stamp);
        byte[][] request = new byte[message.getCount(1)][];
        for (int i = 0; i < request.length; i++) request[i] = message.getSized();
        here.accept(request, reply -> answer(from, stamp, reply));
    }

    private void answer(NodeId to, Stamp stamp, Reply reply) {
        carriage.send(to, sink -> {
            sink.putByte(ANSWER);
            sink.putVarint(stamp.start());
            sink.putVarint(stamp.number());
            sink.putVarint(reply instanceof Reply.Int(long found) ? found : 0);
            sink.putText(reply instanceof Reply.Error(String text) ? text : "");
        });
    }

    private void onAnswer(NodeId from, Stamp stamp, ByteSource message) {
        Question question = questions.get(stamp.number());
        if (stamp.start() != self.start() || question == null) return;
        long found = message.getVarint();
        String error = message.getText();
        question.missing().remove(from);
        if (found == 0 && error.isEmpty() && !question.missing().isEmpty()) return;
        questions.remove(stamp.number());
        question.then().accept(error.isEmpty() ? Reply.integer(found) : Reply.error(error));
    }
}
