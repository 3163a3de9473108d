package io.quorate.core.shard.load;

import io.quorate.core.command.Command;
import io.quorate.core.command.Refusal;
import io.quorate.core.control.metadata.PartitionId;
import io.quorate.core.identity.ShardId;
import io.quorate.core.partition.PrefixSet;
import io.quorate.core.rpc.Timers;
import io.quorate.core.shard.multi.MultiState;
import io.quorate.core.shard.partition.Partitions;
import io.quorate.core.shard.partition.Target;
import io.quorate.core.shard.request.Attachments.Tag;
import io.quorate.core.shard.request.Connection;
import io.quorate.core.shard.request.Invocation;
import io.quorate.core.shard.request.Request;
import io.quorate.core.store.Key;
import io.quorate.core.store.Transaction;
import io.quorate.core.table.PipelineOrder;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Samples the requests that a shard of a cluster carries out, with all their keys, undeclared ones too.
///
/// Transactions over partitions, other compound requests and plain commands are sampled apart, so that a flood of one
/// kind does not hide the others. The cost does not grow with the load.
public final class RequestSampler {
    /// Most requests of one kind, and most names of one request.
    private static final int REQUESTS_MAX = 256;

    private static final int NAMES_MAX = 24;

    /// The first write of a pair is kept after its reply, when no limit on clients counts it any more.
    private static final int LEADING_BYTES_MAX = 64 << 10;

    /// Bounds the stride while no controller takes the samples.
    private static final int STRIDE_MAX = 1 << 16;

    /// A transaction counts once for each such time that it takes. Between regions, a queue makes few a second.
    private static final long SLOW_NANOS = 100_000_000;

    private static final int SLOW_COUNT_MAX = 20;
    /// A blocking transaction counts so often: it finds no data, waits for its turn, and runs again. Its time is
    /// mostly that of the wait for data.
    private static final int BLOCKING_COUNT = 3;
    /// Sampling ends if no controller takes the samples for so long.
    private static final long UNASKED_NANOS = 60_000_000_000L;
    private static final Tag<Long> BEGAN = new Tag<>();

    private final Timers timers;
    private final Partitions partitions;
    private final SplittableRandom random = new SplittableRandom(0);
    private final Kind spanning = new Kind();
    private final Kind compound = new Kind();
    private final Kind plain = new Kind();
    private final Kind pairs = new Kind();
    private long sinceNanos;

    /// The last request, if it is a write whose successor is to be sampled with it; else null.
    private @Nullable Request leading;

    /// True while a controller takes the samples; never on a single node.
    private boolean isOn;

    /// The sample of one kind of requests, each of which stands for `stride`.
    private final class Kind {
        private final List<SampledRequests.Entry> entries = new ArrayList<>();
        private int stride = 1;
        private int skipCount;

        boolean isDue() {
            if (skipCount-- > 0) return false;
            skipCount = random.nextInt(2 * stride - 1);
            return true;
        }

        void add(SampledRequests.Entry entry) {
            entries.add(entry);
            if (entries.size() < REQUESTS_MAX) return;
            entries.removeIf(_ -> random.nextBoolean());
            stride = Math.min(2 * stride, STRIDE_MAX);
        }

        void moveTo(SampledRequests all, Predicate<SampledRequests.Entry> counts) {
            for (SampledRequests.Entry entry : entries) if (counts.test(entry)) all.add(entry, stride);
            stride = Math.max(1, entries.size() * stride / REQUESTS_MAX);
            skipCount = Math.min(skipCount, stride - 1);
            entries.clear();
        }
    }

    /// The keys of a sampled run, one for each slot.
    private record Used(Kind kind, Map<Integer, byte[]> bySlot) implements Consumer<Key> {
        @Override
        public void accept(Key key) {
            if (bySlot.size() < NAMES_MAX) bySlot.computeIfAbsent(key.slot(), _ -> key.bytes());
        }

        void addDeclared(List<Invocation> parts) {
            parts.stream()
                    .flatMap(part -> part.command().keysOf(part.arguments()).stream())
                    .limit(NAMES_MAX)
                    .map(Key::of)
                    .forEach(this);
        }
    }

    public RequestSampler(Timers timers, Partitions partitions) {
        this.timers = timers;
        this.partitions = partitions;
    }

    /// Learns of a routed request. Two neighbouring writes of a pipeline count as one request, if they nearly always
    /// come together: in different partitions, the second waits for the first.
    public void arrives(Request request) {
        Request before = leading;
        leading = null;
        Connection connection = request.connection();
        if (!isOn
                || !request.hasTarget()
                || !request.target().mayWrite()
                || request.isExec()
                || !connection.keepsOrder()) return;
        if (before != null && before.connection().equals(connection) && connection.heldCount() > 0) {
            var used = new Used(pairs, new LinkedHashMap<>());
            used.addDeclared(List.of(before.invocation(), request.invocation()));
            add(used, request, partitions.several(request.target()));
        }
        if (pairs.isDue() && isSmall(request)) leading = request;
    }

    private static boolean isSmall(Request request) {
        long bytes = 0;
        for (byte[] argument : request.arguments()) bytes += argument.length + 16;
        return bytes <= LEADING_BYTES_MAX;
    }

    /// Learns of an attempt of a transaction over partitions.
    public void crosses(Request request) {
        if (isOn && !request.command().is(Command.Flag.BLOCKING)) request.state(BEGAN, timers::monotonicNanos);
    }

    /// Decides whether a run is sampled.
    public void prepare(Request request, Transaction transaction) {
        if (!isOn || request.sharing() != null) return;
        Command command = request.command();
        Kind kind = request.isExec() || command.isScripting() || command.is(Command.Flag.BLOCKING) ? compound : plain;
        if (request.target().spans()) kind = spanning;
        else if (request.target().number() < 0) return;
        if (!kind.isDue()) return;
        var used = new Used(kind, new LinkedHashMap<>());
        used.addDeclared(MultiState.partsOf(request));
        transaction.observeKeys(used);
    }

    /// Learns of a run that has counted.
    public void ran(Request request, Transaction transaction) {
        if (transaction.keyObserver() instanceof Used used) add(used, request, request.target());
    }

    /// Learns of a request, or of the commands of a `MULTI`, that has shared a transaction with its neighbours.
    public void shared(Target target, List<Request> commands) {
        Kind kind = target.spans() ? spanning : plain;
        if (!isOn || !kind.isDue()) return;
        var used = new Used(kind, new LinkedHashMap<>());
        used.addDeclared(commands.stream().map(Request::invocation).toList());
        add(used, commands.getFirst(), partitions.several(target));
    }

    private void add(Used used, Request request, Target target) {
        Collection<byte[]> keys = used.bySlot().values();
        if (keys.isEmpty()) return;
        Connection connection = request.connection();
        isOn = timers.monotonicNanos() - sinceNanos < UNASKED_NANOS;
        used.kind()
                .add(new SampledRequests.Entry(
                        placementOf(keys),
                        target.number(),
                        keys.stream().map(PrefixSet::nameOf).toList(),
                        costOf(request, target),
                        connection.heldCount() > 0
                                && (connection.isNode()
                                        ? partitions.pipelineOrder() == PipelineOrder.CONNECTION
                                        : connection.keepsOrder()),
                        connection.client().origin().map(ShardId::node)));
    }

    private int costOf(Request request, Target target) {
        if (request.command().is(Command.Flag.BLOCKING)) return target.spans() ? BLOCKING_COUNT : 1;
        if (!target.mayWrite()) return 0;
        Long began = request.find(BEGAN);
        return began == null ? 1 : Math.clamp((timers.monotonicNanos() - began) / SLOW_NANOS, 1, SLOW_COUNT_MAX);
    }

    /// The placement by hash that has all keys, and could gather them; 0 if there is none.
    private int placementOf(Collection<byte[]> keys) {
        int found = 0;
        try {
            for (byte[] key : keys) {
                PartitionId id = PartitionId.of(partitions.targetOf(key).number());
                if (id.isWhole() || id.isRanged() || id.isLeaderless() || found != 0 && found != id.placement())
                    return 0;
                if (keys.size() > 1 && partitions.tableOf(key).spread().isSalted()) return 0;
                found = id.placement();
            }
        } catch (Refusal _) {
            return 0; // a table comes or goes
        }
        return found;
    }

    /// The samples since the last call.
    public SampledRequests take() {
        var all = new SampledRequests(timers.monotonicNanos() - sinceNanos);
        for (Kind kind : List.of(spanning, compound, plain)) kind.moveTo(all, _ -> true);
        pairs.moveTo(all, SampledRequests.fixedPairs(pairs.entries));
        leading = null;
        sinceNanos = timers.monotonicNanos();
        isOn = true;
        return all;
    }
}
