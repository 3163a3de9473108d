package io.quorate.core.shard.idle;

import static io.quorate.core.shard.request.Verdict.Signal.CONTINUE;

import io.quorate.core.command.Execution;
import io.quorate.core.identity.NodeId;
import io.quorate.core.identity.ProcessId;
import io.quorate.core.identity.ShardId;
import io.quorate.core.rpc.MessageKind;
import io.quorate.core.rpc.PeerCalls;
import io.quorate.core.rpc.PeerChannel;
import io.quorate.core.rpc.PeerService;
import io.quorate.core.rpc.RequestId;
import io.quorate.core.shard.request.Attachments.Tag;
import io.quorate.core.shard.request.Request;
import io.quorate.core.shard.request.ShardContext;
import io.quorate.core.shard.request.Verdict;
import io.quorate.core.shard.request.WaitReason;
import io.quorate.core.store.GivenUse;
import io.quorate.core.store.Transaction;
import io.quorate.core.wire.ByteSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntConsumer;
import java.util.function.Predicate;
import java.util.function.Supplier;

/// Notes the uses of keys, and finds the idle times that a run has missed. That run is dropped and repeated, as one
/// that has missed rows.
///
/// ```
/// question: | 1 u8 | request id | key u32 ... |
/// answer:   | 2 u8 | request id | seconds ... |
/// given:    | 3 u8 | request id, unused | given use ... |
/// ```
public final class IdleTimes implements PeerService {
    private static final int QUESTION = 1;
    private static final int ANSWER = 2;
    private static final int GIVEN = 3;
    private static final long SECOND = 1_000_000_000;
    private static final int QUESTION_KEYS_MAX = 100_000;
    private static final int GIVEN_KEYS_MAX = 20_000;

    /// Older nodes read a request id before they ignore a message of an unknown kind.
    private static final RequestId NO_REQUEST = new RequestId(0, 0);

    /// Most questions for one request. A script that lists keys may find new ones in each run; these then have 0.
    private static final int QUESTIONS_MAX = 16;

    /// The uses that a shard remembers: at most 2 MiB, and a sixteenth of the bytes that a command may read. Restored
    /// idle times take half as much again.
    private static final int SLOTS_MAX = 1 << 18;

    private static final int READ_BYTES_OF_SLOT = 16 * Long.BYTES;
    private static final Tag<Found> FOUND = new Tag<>();

    /// The answers to a request's questions.
    private static final class Found {
        final Map<Integer, Long> seconds = new TreeMap<>();
        int questionCount;
    }

    private final ShardContext shard;
    private final LastUses uses;
    private final IntConsumer use;
    private final Consumer<GivenUse> eviction;

    /// The shards that cannot be asked, each with the time since when.
    private final Map<ShardId, Long> awayNanos = new TreeMap<>();

    private Supplier<List<ShardId>> others = List::of;
    private List<ShardId> known = List.of();
    private Predicate<NodeId> isAlive = _ -> true;
    private PeerChannel channel = (_, _) -> {};
    private PeerCalls<ByteSource> calls;
    private long lookedNanos;

    /// @param eviction takes the uses that `RESTORE` has given on any shard, once their keys are written
    public IdleTimes(ShardContext shard, long readBytesMax, Consumer<GivenUse> eviction) {
        this.shard = shard;
        this.eviction = eviction;
        lookedNanos = shard.env().monotonicNanos();
        uses = new LastUses(lookedNanos, (int) Math.min(SLOTS_MAX, readBytesMax / READ_BYTES_OF_SLOT));
        use = uses::use;
        calls = new PeerCalls<>(0, shard.env(), SECOND);
    }

    /// Connects this shard to the others.
    public void join(
            ProcessId self,
            Supplier<List<ShardId>> peers,
            Predicate<NodeId> living,
            Function<PeerService, PeerChannel> carry) {
        others = peers;
        isAlive = node -> node.equals(self.node()) || living.test(node);
        channel = carry.apply(this);
        calls = new PeerCalls<>(self.start(), shard.env(), SECOND, SECOND / 4);
    }

    /// Gives a run the idle times that the request's earlier runs have missed. A shard without peers answers a
    /// plain `OBJECT IDLETIME` at once.
    public void prepare(Request request, Transaction run) {
        Found found = request.find(FOUND);
        if (found != null) run.keyUses().know(found.seconds);
        if (!request.command().name().equals("object|idletime")) return;
        if (!others.get().isEmpty() || !known.isEmpty() || !awayNanos.isEmpty()) return;
        uses.advance(shard.env().monotonicNanos());
        run.keyUses().knowFrom(key -> uses.idleSeconds(key, Long.MAX_VALUE));
    }

    /// Notes the uses of a run, or drops the run if it has missed idle times.
    public Verdict conclude(Request request, Execution execution, long beganNanos) {
        Transaction run = execution.transaction();
        List<Integer> unknown = run.unknownIdleTimes();
        if (!unknown.isEmpty() && request.state(FOUND, Found::new).questionCount++ < QUESTIONS_MAX) {
            request.run().release(request);
            List<Integer> keys = unknown.subList(0, Math.min(unknown.size(), QUESTION_KEYS_MAX));
            return new Verdict.Wait(WaitReason.IDLE_TIMES, () -> ask(request, keys));
        }
        if (request.connection().client().touchesKeys()
                || request.command().name().equals("touch")) {
            uses.advance(beganNanos);
            run.forEachUse(use);
        }
        List<GivenUse> given = run.givenUses();
        if (!given.isEmpty()) execution.effect(() -> announce(given));
        return CONTINUE;
    }

    /// Tells all shards, because each may know of an earlier use, and the least idle time counts.
    private void announce(List<GivenUse> given) {
        given.forEach(this::take);
        for (int from = 0; from < given.size(); from += GIVEN_KEYS_MAX) {
            List<GivenUse> some = given.subList(from, Math.min(given.size(), from + GIVEN_KEYS_MAX));
            for (ShardId other : others.get()) {
                channel.send(other, sink -> {
                    sink.putByte(GIVEN);
                    NO_REQUEST.encode(sink);
                    some.forEach(each -> each.encode(sink));
                });
            }
        }
    }

    private void take(GivenUse given) {
        uses.advance(shard.env().monotonicNanos());
        if (!given.isFrequency()) uses.restore(given.key(), given.idleSeconds());
        eviction.accept(given);
    }

    private void ask(Request request, List<Integer> keys) {
        long now = shard.env().monotonicNanos();
        uses.advance(now);
        lookAround(now);
        long secondsMax = awayNanos.isEmpty() ? Long.MAX_VALUE : (now - Collections.max(awayNanos.values())) / SECOND;
        Map<Integer, Long> seconds = request.state(FOUND, Found::new).seconds;
        for (int key : keys) seconds.put(key, uses.idleSeconds(key, secondsMax));
        List<ShardId> asked = others.get().stream()
                .filter(other -> !awayNanos.containsKey(other))
                .toList();
        calls.call(
                        asked,
                        (to, id) -> channel.send(to, sink -> {
                            sink.putByte(QUESTION);
                            id.encode(sink);
                            keys.forEach(sink::putInt);
                        }))
                .onAnswer((_, answer) -> keys.forEach(key -> seconds.merge(key, answer.getVarint(), Math::min)))
                .onEnd(silent -> {
                    if (!silent.isEmpty()) keys.forEach(key -> seconds.put(key, 0L));
                    shard.scheduler().wake(request, null);
                });
    }

    public void tick() {
        long now = shard.env().monotonicNanos();
        if (now - lookedNanos >= SECOND) lookAround(now);
    }

    /// Notes the shards that are down or removed. Any key may have been used there until then.
    private void lookAround(long now) {
        lookedNanos = now;
        List<ShardId> present = others.get();
        if (!present.equals(known)) known.forEach(former -> awayNanos.putIfAbsent(former, now));
        known = present;
        for (ShardId other : present) {
            if (isAlive.test(other.node())) awayNanos.remove(other);
            else awayNanos.putIfAbsent(other, now);
        }
    }

    @Override
    public MessageKind kind() {
        return MessageKind.IDLE_TIMES;
    }

    @Override
    public void receive(ShardId from, ByteSource message) {
        int kind = message.getByte();
        RequestId id = RequestId.decode(message);
        if (kind == ANSWER) calls.answered(from, id, message);
        while (kind == GIVEN && message.remaining() > 0) take(GivenUse.decode(message));
        if (kind != QUESTION) return;
        uses.advance(shard.env().monotonicNanos());
        List<Long> seconds = new ArrayList<>();
        while (message.remaining() > 0) seconds.add(uses.idleSeconds(message.getInt(), Long.MAX_VALUE));
        channel.send(from, sink -> {
            sink.putByte(ANSWER);
            id.encode(sink);
            seconds.forEach(sink::putVarint);
        });
    }
}
