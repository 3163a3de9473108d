package io.quorate.core.shard.blocking;

import io.quorate.core.command.Reply;
import io.quorate.core.identity.ShardId;
import io.quorate.core.shard.multi.MultiState;
import io.quorate.core.shard.partition.Partition;
import io.quorate.core.shard.request.Request;
import io.quorate.core.shard.request.ShardContext;
import io.quorate.core.store.Fetched;
import io.quorate.core.store.Head;
import io.quorate.core.store.Key;
import io.quorate.core.store.NotResidentException;
import io.quorate.core.store.RowKey;
import io.quorate.core.store.Transaction;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// The leader's side of [Turns]. A guest is the place of a pop over several partitions in the lines of one of them.
final class Guests {
    /// Time in which a shard has to accept an offer. Other requests for the keys wait no longer.
    private static final long ACCEPT_NANOS = 300_000_000;

    /// Time for which a line waits for a run. A slower one probably needs a partition that has no leader.
    private static final long RUN_NANOS = 1_000_000_000;

    /// Time after which a place is forgotten that was not renewed.
    private static final long KEPT_NANOS = 30_000_000_000L;

    private record Name(ShardId shard, TurnMessage.Waiter waiter, int partition) {}

    private static final Comparator<Name> ORDER = Comparator.comparing(Name::shard)
            .thenComparingLong(name -> name.waiter().start())
            .thenComparingLong(name -> name.waiter().number())
            .thenComparingInt(Name::partition);

    private final class Guest {
        private final Name name;
        private final long keysHash;
        private final KeyWaits.Wait wait;
        /// The reign in which the guest has been in its lines since its keys were looked at; 0 if it is out of them.
        private long epoch;
        private long heardNanos;
        /// The offer that its lines wait for; 0 if there is none.
        private long turn;
        private long offeredNanos;
        private boolean hasAccepted;

        Guest(Name name, TurnMessage.Join join) {
            this.name = name;
            keysHash = join.keysHash();
            wait = keyWaits.guest(join.rows(), join.type(), () -> offer(this));
        }
    }

    private final ShardContext shard;
    private final BlockingRequests blocking;
    private final KeyWaits keyWaits;
    private final BiConsumer<ShardId, TurnMessage> sender;
    private final NavigableMap<Name, Guest> all = new TreeMap<>(ORDER);

    /// The guests that have an offer, by its turn.
    private final Map<Long, Guest> offered = new LinkedHashMap<>();

    /// Holds up other requests for the keys of offers.
    private final PresenceChecks holds = new PresenceChecks();

    private long lastTurn;
    private long sweptNanos;

    Guests(ShardContext shard, BlockingRequests blocking, KeyWaits keyWaits, BiConsumer<ShardId, TurnMessage> sender) {
        this.shard = shard;
        this.blocking = blocking;
        this.keyWaits = keyWaits;
        this.sender = sender;
        sweptNanos = shard.env().monotonicNanos();
    }

    // ---- Places ----

    void onJoin(ShardId from, TurnMessage.Join join) {
        Partition partition = shard.partitions().copyOf(join.partition());
        long epoch = partition.log().epoch();
        if (epoch == 0) return; // the place is renewed at the next leader
        var name = new Name(from, join.waiter(), join.partition());
        Guest known = all.get(name);
        if (known != null && !known.wait.rows().equals(join.rows())) remove(known); // keys have moved
        Guest guest = all.computeIfAbsent(name, _ -> new Guest(name, join));
        guest.heardNanos = shard.env().monotonicNanos();
        if (guest.epoch != epoch) {
            guest.epoch = epoch;
            keyWaits.stepBack(guest.wait);
            if (!findData(partition, join)) sender.accept(from, new TurnMessage.Offer(join.waiter(), 0));
        }
        serve();
    }

    /// Makes the lines ready whose keys have got data since the pop has run.
    ///
    /// @return false if only another run can tell
    private boolean findData(Partition partition, TurnMessage.Join join) {
        if (join.type() == Reply.Blocked.ANY_CHANGE) return false;
        Transaction newest = partition.beginReading(Fetched.NOTHING, Long.MAX_VALUE);
        try {
            for (RowKey row : join.rows()) {
                Head head = newest.headPrefix(Key.ofHead(row));
                if (head != null && head.type() == join.type()) keyWaits.hasData(row, join.type());
            }
            return true;
        } catch (NotResidentException _) {
            return false;
        }
    }

    void onLeave(ShardId from, TurnMessage.Leave leave) {
        var first = new Name(from, leave.waiter(), Integer.MIN_VALUE);
        var last = new Name(from, leave.waiter(), Integer.MAX_VALUE);
        List.copyOf(all.subMap(first, last).values()).forEach(this::remove);
        serve();
    }

    private void remove(Guest guest) {
        all.remove(guest.name);
        stepAside(guest);
    }

    /// Takes a guest out of its lines. It returns to its place with its next renewal.
    private void stepAside(Guest guest) {
        endOffer(guest);
        guest.epoch = 0;
        keyWaits.stepAside(guest.wait);
    }

    // ---- Offers ----

    private void offer(Guest guest) {
        guest.turn = ++lastTurn;
        guest.offeredNanos = shard.env().monotonicNanos();
        guest.hasAccepted = false;
        offered.put(guest.turn, guest);
        // Each change of a stream is offered to all its readers, so others might wait without end.
        if (guest.wait.type() != Reply.Blocked.ANY_CHANGE) holds.begin(guest.wait);
        sender.accept(guest.name.shard(), new TurnMessage.Offer(guest.name.waiter(), guest.turn));
    }

    private @Nullable Guest withOffer(ShardId from, TurnMessage.Waiter waiter, long turn) {
        Guest guest = offered.get(turn);
        return guest != null
                        && guest.name.shard().equals(from)
                        && guest.name.waiter().equals(waiter)
                ? guest
                : null;
    }

    void onAccept(ShardId from, TurnMessage.Accept accept) {
        Guest guest = withOffer(from, accept.waiter(), accept.turn());
        if (guest != null) guest.hasAccepted = true;
    }

    void onPass(ShardId from, TurnMessage.Pass pass) {
        Guest guest = withOffer(from, pass.waiter(), pass.turn());
        if (guest == null) return;
        endOffer(guest);
        keyWaits.passOver(guest.wait);
        serve();
    }

    private void endOffer(Guest guest) {
        offered.remove(guest.turn);
        guest.turn = 0;
        var _ = holds.end(guest.wait);
    }

    private void serve() {
        blocking.serveKeys();
        shard.scheduler().wakeSoon(holds.released());
    }

    // ---- Other requests ----

    /// True while data are offered, which other requests must not see meanwhile.
    boolean isAnyTaking() {
        return !holds.isEmpty();
    }

    /// Holds a request up if it would see or take data that are offered. Producers go on, and so do scripts, which may
    /// be producers: else each of their elements would wait for the commit of the pop before it.
    boolean holdsUp(Request request) {
        if (holds.isEmpty()) return false;
        List<Key> keys = MultiState.partsOf(request).stream()
                .filter(part -> !PresenceChecks.onlyAdds(part.command())
                        && !part.command().runsScript())
                .flatMap(part -> part.keys().stream())
                .toList();
        return holds.holdsUp(request, keys);
    }

    // ---- Silence ----

    /// Lets lines go on without the guests of a silent node, or without those that need the keys of a slow run.
    void tick(long nowNanos) {
        if (all.isEmpty()) return;
        for (Guest late : List.copyOf(offered.values())) {
            long waitedNanos = nowNanos - late.offeredNanos;
            if (late.turn == 0 || waitedNanos < ACCEPT_NANOS) continue;
            var _ = holds.end(late.wait);
            if (!late.hasAccepted)
                passOver(guest ->
                        guest.name.shard().node().equals(late.name.shard().node()));
            else if (waitedNanos >= RUN_NANOS) passOver(guest -> guest.keysHash == late.keysHash);
        }
        if (nowNanos - sweptNanos >= KEPT_NANOS) {
            sweptNanos = nowNanos;
            for (Guest guest : List.copyOf(all.values())) if (nowNanos - guest.heardNanos > KEPT_NANOS) remove(guest);
        }
        serve();
    }

    private void passOver(Predicate<Guest> which) {
        all.values().stream().filter(which).forEach(this::stepAside);
    }
}
