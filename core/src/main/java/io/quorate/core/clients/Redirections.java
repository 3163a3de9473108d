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
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongFunction;

/// Takes the invalidations of `CLIENT TRACKING ... REDIRECT` to a receiver on another node.
///
/// No invalidation is lost unnoticed. The messages of a stream are numbered, and one is sent each second. After a gap
/// or a silence the receiver is disconnected, which tells its application to empty its cache.
///
/// ```
/// open:        | 1 u8 | stream | id of the receiver |
/// answer:      | 2 u8 | stream | 1 if the receiver is there, else 0 |
/// invalidate:  | 3 u8 | stream | number | count, 0 for all keys | key, sized | ...
/// heartbeat:   | 4 u8 | stream | number |
/// end:         | 5 u8 | stream | number |
/// ```
public final class Redirections implements PeerService {
    /// The clients of this node, by their ids.
    public interface Receivers {
        boolean has(long id);

        /// @param keys empty for all keys
        void invalidate(long id, List<byte[]> keys);

        void disconnect(long id);
    }

    public static final String NO_RECEIVER = "ERR The client ID you want redirect to does not exist";

    private static final String SILENT =
            "TRYAGAIN the node of the client to redirect to does not answer: nothing was done";

    private static final int OPEN = 1;
    private static final int ANSWER = 2;
    private static final int INVALIDATE = 3;
    private static final int HEARTBEAT = 4;
    private static final int END = 5;

    private static final long TICK_NANOS = 1_000_000_000;
    private static final long WAIT_NANOS = 3_000_000_000L;

    /// Silence counts in ticks, so that a pause of this process disconnects nobody.
    private static final int SILENT_TICKS_MAX = 4;

    /// Most bytes of keys in a message. For more, all keys are invalidated.
    private static final long KEYS_BYTES_MAX = 1 << 20;

    private record Name(ShardId other, RequestId id) {}

    /// The sender's end of a stream.
    public final class Stream {
        private final Name name;
        private long number;

        private Stream(Name name) {
            this.name = name;
        }

        /// @param keys empty for all keys
        /// @return false if the receiver has gone
        public boolean send(List<byte[]> keys) {
            if (!outgoing.containsKey(name)) return false;
            boolean fits = keys.stream().mapToLong(key -> key.length).sum() <= KEYS_BYTES_MAX;
            say(name, INVALIDATE, ++number, fits ? keys : List.of());
            return true;
        }

        public void end() {
            if (outgoing.remove(name) != null) say(name, END, ++number, List.of());
        }
    }

    /// The receiver's end of a stream.
    private static final class Incoming {
        private final long receiver;
        private long number;
        private int silentTicks;

        Incoming(long receiver) {
            this.receiver = receiver;
        }
    }

    private final Timers timers;
    private final LongFunction<List<ShardId>> nodes;
    private final Receivers receivers;
    private final PeerChannel channel;
    private final PeerCalls<Optional<Name>> calls;
    private final Map<Name, Stream> outgoing = new LinkedHashMap<>();
    private final Map<Name, Incoming> incoming = new LinkedHashMap<>();
    private boolean isTicking;

    /// @param nodes the other nodes that may have a client
    public Redirections(
            ProcessId self,
            Timers timers,
            LongFunction<List<ShardId>> nodes,
            Receivers receivers,
            Function<PeerService, PeerChannel> carry) {
        this.timers = timers;
        this.nodes = nodes;
        this.receivers = receivers;
        calls = new PeerCalls<>(self.start(), timers, WAIT_NANOS);
        channel = carry.apply(this);
    }

    /// Opens a stream to a client of another node. One of the callbacks runs, never inside the call.
    public void open(long receiver, Consumer<Stream> opened, Consumer<Reply> refused) {
        var call = calls.call(nodes.apply(receiver), (node, id) -> say(new Name(node, id), OPEN, receiver, List.of()));
        call.onEnd(silent -> refused.accept(Reply.error(silent.isEmpty() ? NO_RECEIVER : SILENT)));
        call.onAnswer((_, found) -> found.map(Stream::new).ifPresent(stream -> {
            outgoing.put(stream.name, stream);
            tickSoon();
            call.onEnd(_ -> opened.accept(stream)).end();
        }));
    }

    private void say(Name name, int code, long number, List<byte[]> keys) {
        channel.send(name.other(), sink -> {
            sink.putByte(code);
            name.id().encode(sink);
            sink.putVarint(number);
            if (code == INVALIDATE) sink.putVarint(keys.size());
            for (byte[] key : keys) sink.putSized(key);
        });
    }

    @Override
    public MessageKind kind() {
        return MessageKind.REDIRECTIONS;
    }

    @Override
    public void receive(ShardId from, ByteSource message) {
        int code = message.getByte();
        var name = new Name(from, RequestId.decode(message));
        long number = message.getVarint();
        switch (code) {
            case OPEN -> onOpen(name, number);
            case ANSWER -> {
                if (number == 0) outgoing.remove(name);
                calls.answered(from, name.id(), number == 0 ? Optional.empty() : Optional.of(name));
            }
            case INVALIDATE, HEARTBEAT, END -> onNumbered(name, code, number, message);
            default -> {} // sent by a newer version
        }
    }

    private void onOpen(Name name, long receiver) {
        boolean isThere = receivers.has(receiver);
        if (isThere) incoming.putIfAbsent(name, new Incoming(receiver));
        say(name, ANSWER, isThere ? 1 : 0, List.of());
        tickSoon();
    }

    private void onNumbered(Name name, int code, long number, ByteSource message) {
        Incoming its = incoming.get(name);
        if (its != null && number <= its.number) return;
        if (its == null || number > its.number + 1 || !receivers.has(its.receiver)) {
            breakOff(name);
            return;
        }
        its.number = number;
        its.silentTicks = 0;
        if (code == END) incoming.remove(name);
        if (code != INVALIDATE) return;
        List<byte[]> keys = new ArrayList<>();
        for (int left = message.getCount(1); left > 0; left--) keys.add(message.getSized());
        receivers.invalidate(its.receiver, keys);
    }

    private void breakOff(Name name) {
        Incoming its = incoming.remove(name);
        if (its != null) receivers.disconnect(its.receiver);
        say(name, ANSWER, 0, List.of());
    }

    private void tickSoon() {
        if (isTicking || outgoing.isEmpty() && incoming.isEmpty()) return;
        isTicking = true;
        timers.schedule(TICK_NANOS, this::tick);
    }

    private void tick() {
        isTicking = false;
        for (Stream each : outgoing.values()) say(each.name, HEARTBEAT, ++each.number, List.of());
        List<Name> silent = new ArrayList<>();
        incoming.forEach((name, its) -> {
            if (++its.silentTicks > SILENT_TICKS_MAX) silent.add(name);
        });
        silent.forEach(this::breakOff);
        tickSoon();
    }
}
