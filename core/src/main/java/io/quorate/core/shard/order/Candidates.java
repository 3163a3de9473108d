package io.quorate.core.shard.order;

import io.quorate.core.command.Command;
import io.quorate.core.command.Refusal;
import io.quorate.core.shard.partition.Target;
import io.quorate.core.shard.request.Connection;
import io.quorate.core.shard.request.Request;
import io.quorate.core.shard.request.ShardContext;
import io.quorate.core.shard.request.WaitReason;
import io.quorate.core.store.RowKey;
import io.quorate.core.table.Table;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Takes the requests from the front of a pipeline that may share a transaction, and estimates what that would save.
///
/// The first request that may not ends the search: a script, a watch, a blocking command, one with a prefix or
/// without keys, one that would be refused, or one for a table with other terms.
final class Candidates {
    /// Most bytes of arguments. Larger values gain little, because their bytes cost more than their round trips.
    private static final long BYTES_MAX = 256 << 10;

    /// A table's `max-bytes` is checked once for a transaction, which may therefore bring only this part of it.
    private static final int QUOTA_SHARE = 128;

    /// Round trips of a transaction that writes, and of one that only reads.
    private static final int WRITE_TRIPS = 4;

    private static final int READ_TRIPS = 2;

    /// Requests whose messages and records in a transaction cost as much as another round trip.
    private static final int REQUESTS_A_TRIP = 8;

    /// Queued requests from which salted keys take part. A transaction holds all their parts, so other writers wait.
    private static final int SALTED_QUEUE_MIN = 128;

    /// Beside so many waiting connections of a shard, the processor bounds the rate, and round trips do not. Writes
    /// to single partitions are then cheaper one by one, unless there are enough to share each partition's records.
    private static final int CROWD = 6;

    private static final int CROWDED_REQUESTS_MIN = 128;

    /// The groups of Redis's commands on keys.
    private static final List<String> GROUPS =
            List.of("string", "hash", "generic", "list", "set", "sorted-set", "stream", "bitmap", "hyperloglog", "geo");

    private final ShardContext shard;
    private final SharedTransactions.Stages stages;
    private final Connection connection;
    private final Iterator<Connection.Incoming> queued;
    private final List<Member> members = new ArrayList<>();

    /// The written keys that have a change feed. A transaction has one event for each, so none may be written
    /// twice.
    private final Set<RowKey> fedKeys = new LinkedHashSet<>();

    /// The requests that would be under way if all ran singly.
    private final Away away = new Away();

    /// The tables and the demand of all members; null until one has a key.
    private @Nullable Target terms;

    private int requestCount;
    private long bytes;
    private long bytesMax = BYTES_MAX;

    /// Round trips in sequence that the members would take singly.
    private int tripCount;

    /// @param first has been admitted and routed; the others are its connection's queued requests
    /// @param countMax most requests to look at
    Candidates(ShardContext shard, SharedTransactions.Stages stages, Request first, int countMax) {
        this.shard = shard;
        this.stages = stages;
        connection = first.connection();
        queued = connection.incoming().stream().limit(countMax - 1).iterator();
        try {
            Request next = first;
            while (next != null && take(next)) next = next();
        } catch (Refusal _) {
            // The request is refused in its turn.
        }
    }

    List<Member> members() {
        return members;
    }

    /// Number of requests of all members.
    int requestCount() {
        return requestCount;
    }

    int tripCount() {
        return tripCount;
    }

    /// The terms of a shared transaction; null if the members are faster without one.
    @Nullable
    Target termsIfItPays() {
        if (terms == null || members.size() < 2) return null;
        if (terms.mayWrite() && tripCount <= members.size() && isCrowded(shard, members.size())) return null;
        int own = (terms.mayWrite() ? WRITE_TRIPS : READ_TRIPS) + members.size() / REQUESTS_A_TRIP;
        return tripCount >= own ? terms : null;
    }

    /// True if so many writes to single partitions are cheaper one by one now.
    static boolean isCrowded(ShardContext shard, int requestCount) {
        return requestCount < CROWDED_REQUESTS_MIN
                && shard.scheduler().count(WaitReason.ORDER) + shard.scheduler().count(WaitReason.TRANSACTION) >= CROWD;
    }

    private @Nullable Request next() {
        if (!queued.hasNext()) return null;
        Request next = stages.parse(connection, queued.next());
        return stages.allows(next) ? next : null;
    }

    /// @return false if the request, or the `MULTI` that it begins, is no member
    private boolean take(Request first) {
        List<Request> requests = isMulti(first.command()) ? multi(first) : List.of(first);
        if (requests.isEmpty()) return false;
        Step.Kind kind = Step.Kind.KEYS;
        Target target = null;
        for (Request each : requests.size() > 1 ? requests.subList(1, requests.size() - 1) : requests) {
            if (!mayShare(each)) return false;
            kind = Step.wider(kind, Step.kindOf(each.command()));
            if (each.command().keys().isEmpty()) continue;
            Target its = stages.targetOf(each);
            if (!hasTerms(its)) return false;
            target = target == null ? its : together(target, its);
        }
        if (bytes > bytesMax) return false;
        members.add(new Member(requests, kind, target));
        requestCount += requests.size();
        if (target != null) terms = terms == null ? target : together(terms, target);
        countTrips(kind, target);
        return true;
    }

    static boolean isMulti(Command command) {
        return command.name().equals("multi");
    }

    /// The requests up to the `EXEC`; none if that has not arrived.
    private List<Request> multi(Request first) {
        List<Request> requests = new ArrayList<>(List.of(first));
        for (Request next; (next = next()) != null; ) {
            requests.add(next);
            if (next.isExec()) return next.options().prefixes().isEmpty() ? requests : List.of();
            if (!isShareable(next)) break;
        }
        return List.of();
    }

    /// True for a command on keys that never waits, and for a message.
    static boolean isShareable(Request request) {
        Command command = request.command();
        if (!request.options().prefixes().isEmpty() || command.is(Command.Flag.BLOCKING)) return false;
        if (Step.kindOf(command) == Step.Kind.MESSAGE || command.name().equals("counter|add")) return true;
        return !command.keys().isEmpty() && GROUPS.contains(command.docs().group());
    }

    private boolean mayShare(Request request) {
        if (!isShareable(request)) return false;
        for (byte[] argument : request.arguments()) bytes += argument.length;
        for (byte[] key : request.command().keysOf(request.arguments())) {
            Table table = shard.partitions().tableOf(key);
            if (!table.changes().isOff() && request.command().mayWrite() && !fedKeys.add(RowKey.ofName(key)))
                return false;
            if (table.spread().isSalted() && connection.incoming().size() < SALTED_QUEUE_MIN) return false;
            if (table.capacity().isBounded())
                bytesMax = Math.min(bytesMax, table.capacity().bytesMax() / QUOTA_SHARE);
        }
        return true;
    }

    private boolean hasTerms(Target target) {
        return (target.number() >= 0 || target.spans())
                && Step.isOrdered(target)
                && !target.isCausal()
                && (terms == null || terms.demand().equals(target.demand()));
    }

    private Target together(Target one, Target other) {
        Target both = one.and(other);
        if (other.mayWrite() && !both.mayWrite()) both = both.with(both.demand(), true, false);
        return both.spans() || one.number() == other.number()
                ? both
                : shard.partitions().several(both);
    }

    private void countTrips(Step.Kind kind, @Nullable Target target) {
        if (target != null && target.spans()) {
            tripCount += target.mayWrite() ? WRITE_TRIPS : READ_TRIPS;
            away.clear();
            return;
        }
        Step step = target == null ? new Step(kind, -1, true, false) : Step.of(kind, target, target.mayWrite());
        if (away.holdsUp(step, connection.keepsOrder(), shard.rules())) away.clear();
        if (target == null || target.partition().log().isServing()) return;
        if (away.isEmpty()) tripCount++;
        away.add(step);
    }
}
