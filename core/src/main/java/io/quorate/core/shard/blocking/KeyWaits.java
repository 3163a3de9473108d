package io.quorate.core.shard.blocking;

import io.quorate.core.command.Caller;
import io.quorate.core.command.Reply;
import io.quorate.core.lock.LockRow;
import io.quorate.core.shard.multi.Watches;
import io.quorate.core.shard.request.Connection;
import io.quorate.core.shard.request.Request;
import io.quorate.core.store.Head;
import io.quorate.core.store.KeptRows;
import io.quorate.core.store.Key;
import io.quorate.core.store.RowKey;
import io.quorate.core.store.WriteSet;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiPredicate;
import java.util.function.IntToLongFunction;
import org.jspecify.annotations.Nullable;

/// The requests that wait for data in their keys, such as `BLPOP`: first come, first served.
///
/// Each key has a line of waiting requests. A write to the key makes the line ready; the requests in it then run again,
/// the oldest first, until the key has no more data. A request that finds nothing keeps its place. Lines are served in
/// the order in which they became ready, as in Redis.
public final class KeyWaits {
    /// Orders requests by their places.
    static final Comparator<Wait> FIRST_COME = Comparator.comparingLong(Wait::place);

    private static final long NANOS_PER_MILLI = 1_000_000;
    /// Another node ends the waits of its own clients. This node does so if it has not heard of that for so long.
    private static final long ELSEWHERE_MORE_NANOS = 10_000_000_000L;

    /// A waiting request with its place in the lines of its keys, or the place of a guest ([Guests]).
    static final class Wait {
        private final long place;
        /// Null for a guest.
        private @Nullable Request request;
        /// Has a guest run; null for a request.
        private @Nullable Runnable offer;
        private final Reply.Blocked blocked;
        private int partition;
        private final long deadlineNanos;
        private final List<Line> lines = new ArrayList<>(1);
        /// Lines that go on only when this request has ended or waits here again.
        private final List<Line> heldUp = new ArrayList<>(0);
        /// True while the request runs again, or waits for another reason.
        private boolean isRunning;

        /// True if the request has been running since the last poll.
        private boolean isStalled;
        /// True while the request has data, and reads rows before it can take them.
        private boolean isReading;
        /// The reply if the request finds nothing once more; null to go on waiting.
        private @Nullable Reply answer;
        /// The moment of the data for which the request runs again: see `Client#isPresent`.
        private long moment;

        private Wait(long place, Request request, Reply.Blocked blocked, long nowNanos) {
            this.place = place;
            this.request = request;
            this.blocked = blocked;
            partition = request.target().number();
            long more = request.connection().kind() == Connection.Kind.REMOTE ? ELSEWHERE_MORE_NANOS : 0;
            long nanosMax = Long.MAX_VALUE - Math.max(0, nowNanos) - more;
            boolean isForEver = blocked.timeoutMillis() == 0 || blocked.timeoutMillis() >= nanosMax / NANOS_PER_MILLI;
            deadlineNanos = isForEver ? Long.MAX_VALUE : nowNanos + blocked.timeoutMillis() * NANOS_PER_MILLI + more;
        }

        private Wait(long place, Reply.Blocked blocked, Runnable offer) {
            this.place = place;
            this.blocked = blocked;
            this.offer = offer;
            deadlineNanos = Long.MAX_VALUE;
        }

        Connection connection() {
            return request().connection();
        }

        Request request() {
            return Objects.requireNonNull(request);
        }

        /// False once the request has ended.
        boolean isCurrent() {
            return equals(BlockingState.waitOf(request));
        }

        boolean isRunning() {
            return isRunning;
        }

        int type() {
            return blocked.type();
        }

        /// Learns that the request runs again now.
        void runs() {
            isRunning = true;
        }

        long moment() {
            return moment;
        }

        /// The rows for which the request waits.
        List<RowKey> rows() {
            return blocked.rows().stream().map(RowKey::new).toList();
        }

        /// The reply when the time is over.
        Reply nothing() {
            return blocked.nothing();
        }

        /// The reply to give instead of another wait; null if there is none.
        @Nullable
        Reply answer() {
            return answer;
        }

        boolean isOver(long nowNanos) {
            return deadlineNanos <= nowNanos;
        }

        long place() {
            return place;
        }

        private long deadlineNanos() {
            return deadlineNanos;
        }
    }

    /// The requests that wait for one type of data in one key, by their places.
    private static final class Line {
        private final RowKey head;
        private final int type;
        private final NavigableMap<Long, Wait> waits = new TreeMap<>();
        /// True if the key may have data for the requests.
        private boolean hasData;
        /// The last place when the key was written: later requests have seen the data.
        private long end;
        /// The moment at which the key last got data.
        private long moment;

        private boolean isReady;
        /// The request that ran last; null if the first one is next.
        private @Nullable Wait last;

        Line(RowKey head, int type) {
            this.head = head;
            this.type = type;
        }

        private @Nullable Wait next() {
            if (!hasData) return null;
            var next = last == null ? waits.firstEntry() : waits.higherEntry(last.place);
            return next == null || next.getKey() > end ? null : next.getValue();
        }
    }

    /// The requests that wait in one partition, and the reign and the tables under which they last ran.
    private static final class Group {
        private final NavigableMap<Long, Wait> waits = new TreeMap<>();
        private long epoch;
        private long version;
    }

    /// Lines with at least one request, by the head rows of their keys.
    private final NavigableMap<RowKey, List<Line>> lines = new TreeMap<>();
    /// Lines to be served, in the order in which they became ready.
    private final ArrayDeque<Line> ready = new ArrayDeque<>();
    /// Requests with a timeout.
    private final TreeSet<Wait> deadlines =
            new TreeSet<>(Comparator.comparingLong(Wait::deadlineNanos).thenComparingLong(Wait::place));

    /// Number of requests that read rows.
    private int readingCount;
    /// Connections whose requests wait for those that read rows.
    private final Map<Connection, Wait> heldUp = new LinkedHashMap<>();
    /// True if a request has read its rows since the last call of [#released].
    private boolean isAnyRead;

    /// Requests that [#passStalled] has taken out of their lines.
    private final List<Wait> passed = new ArrayList<>();

    private final SortedMap<Integer, Group> groups = new TreeMap<>();
    private final IntToLongFunction epochs;
    private final BiPredicate<Request, RowKey> isElsewhere;
    private long lastPlace;
    /// Memory of the places in all lines.
    private long bytes;
    /// Counts the times that keys got data.
    private long lastMoment;
    /// True while waiting requests run.
    private boolean isServing;

    /// @param epochs the newest epoch of each partition: `RemoteLeaders#epochOf`
    /// @param isElsewhere see [Turns#isAtLeader]
    KeyWaits(IntToLongFunction epochs, BiPredicate<Request, RowKey> isElsewhere) {
        this.isElsewhere = isElsewhere;
        this.epochs = epochs;
    }

    // ---- One request ----

    /// Takes a request that has found nothing. It keeps the place that it may have.
    Wait await(Request request, Reply.Blocked blocked, long nowNanos) {
        Wait wait = BlockingState.of(request).keyWait;
        if (wait == null) {
            wait = new Wait(++lastPlace, request, blocked, nowNanos);
            BlockingState.of(request).keyWait = wait;
            stepBack(wait);
            if (wait.deadlineNanos < Long.MAX_VALUE) deadlines.add(wait);
            enter(wait);
        } else if (wait.partition != request.target().number()) {
            // The keys have moved to another partition meanwhile.
            exit(wait);
            wait.partition = request.target().number();
            if (request.target().spans() && !wait.lines.isEmpty()) {
                leaveLines(wait);
                stepBack(wait);
            }
            enter(wait);
        }
        goOnBehind(wait);
        return wait;
    }

    /// The next place, for a guest. It enters its lines with [#stepBack].
    ///
    /// @param offer runs when its turn has come; the lines then wait for [#passOver] or [#stepAside]
    Wait guest(List<RowKey> rows, int type, Runnable offer) {
        List<byte[]> heads = rows.stream().map(RowKey::bytes).toList();
        return new Wait(++lastPlace, new Reply.Blocked(heads, type, 0, Reply.NULL, new byte[0][]), offer);
    }

    private void enter(Wait wait) {
        Group group = groups.get(wait.partition);
        if (group == null) {
            group = new Group();
            group.epoch = epochs.applyAsLong(wait.partition);
            group.version = wait.request().target().version();
            groups.put(wait.partition, group);
        }
        group.waits.put(wait.place, wait);
    }

    private void exit(Wait wait) {
        Group group = groups.get(wait.partition);
        if (group == null) return;
        group.waits.remove(wait.place);
        if (group.waits.isEmpty()) groups.remove(wait.partition);
    }

    private void join(Wait wait, RowKey head, int type) {
        List<Line> all = lines.computeIfAbsent(head, _ -> new ArrayList<>(1));
        Line line = null;
        for (Line each : all) if (each.type == type) line = each;
        if (line == null) {
            line = new Line(head, type);
            all.add(line);
        }
        if (line.waits.put(wait.place, wait) != null) return;
        wait.lines.add(line);
        bytes += Watches.bytesOf(head);
    }

    long bytes() {
        return bytes;
    }

    /// Continues a wait with the same request, which another node has sent again.
    void resume(Wait wait, Request request) {
        BlockingState.of(wait.request()).keyWait = null;
        wait.request = request;
        BlockingState.of(request).keyWait = wait;
        wait.runs();
    }

    /// Lets others go on although a request has not run. It keeps its place.
    void passOver(Wait wait) {
        goOnBehind(wait);
    }

    /// Takes a request out of its lines until [#stepBack]. It keeps its place.
    void stepAside(Wait wait) {
        leaveLines(wait);
        goOnBehind(wait);
    }

    /// As [#stepAside], for a request whose run goes on.
    void stepAsideRunning(Wait wait) {
        for (Line line : wait.lines) if (wait.equals(line.last)) line.last = null;
        leaveLines(wait);
        wait.heldUp.forEach(this::enqueue);
        wait.heldUp.clear();
    }

    /// Returns a request to its lines, if it has left them.
    void stepBack(Wait wait) {
        if (!wait.lines.isEmpty()) return;
        for (RowKey row : wait.rows())
            if (wait.request == null || !isElsewhere.test(wait.request, row)) join(wait, row, wait.type());
    }

    /// Takes the requests of a partition out of their lines whose run has lasted since the last call, with all that
    /// wait for the same keys. One of these keys has no leader, and the lines of the others must go on. The
    /// requests return with the next call.
    void passStalled(int partition) {
        for (Wait wait : passed) if (wait.isCurrent()) stepBack(wait);
        passed.clear();
        Group group = groups.get(partition);
        if (group == null) return;
        Set<List<RowKey>> stalled = new LinkedHashSet<>();
        for (Wait wait : group.waits.values()) {
            if (wait.isStalled) stalled.add(wait.rows());
            wait.isStalled = wait.isRunning;
        }
        for (Wait wait : group.waits.values()) {
            if (stalled.isEmpty() || !stalled.contains(wait.rows())) continue;
            stepAsideRunning(wait);
            passed.add(wait);
        }
    }

    private void leaveLines(Wait wait) {
        for (Line line : wait.lines) {
            line.waits.remove(wait.place);
            bytes -= Watches.bytesOf(line.head);
            if (line.waits.isEmpty()) forget(line);
        }
        wait.lines.clear();
    }

    /// Removes a request that has ended.
    void leave(Request request) {
        Wait wait = BlockingState.of(request).keyWait;
        if (wait == null) return;
        BlockingState.of(request).keyWait = null;
        leaveLines(wait);
        deadlines.remove(wait);
        exit(wait);
        goOnBehind(wait);
    }

    private void forget(Line line) {
        line.hasData = false;
        List<Line> all = lines.get(line.head);
        if (all == null) return;
        all.remove(line);
        if (all.isEmpty()) lines.remove(line.head);
    }

    /// Continues the lines that a request has held up.
    private void goOnBehind(Wait wait) {
        wait.isRunning = false;
        wait.isStalled = false;
        reads(wait, false);
        for (Line line : wait.heldUp) enqueue(line);
        wait.heldUp.clear();
    }

    /// Ends a wait with a reply.
    ///
    /// @return false if the request runs now: it is answered when it finds nothing
    boolean end(Wait wait, Reply reply) {
        if (wait.isRunning) wait.answer = reply;
        return !wait.isRunning;
    }

    // ---- Others that want the same data ----

    /// Learns whether a request reads rows now: until then, nobody else may take the data that it has been given.
    void reads(Wait wait, boolean isReading) {
        if (wait.isReading == isReading) return;
        wait.isReading = isReading;
        readingCount += isReading ? 1 : -1;
        if (!isReading) isAnyRead = true;
    }

    boolean isAnyReading() {
        return readingCount > 0;
    }

    /// Holds a request up if it names a key whose data a waiting request is about to take.
    ///
    /// @param named the keys of the request
    /// @return whether the request has to wait, until [#released] returns its connection
    boolean holdsUp(Connection connection, List<Key> named) {
        if (readingCount == 0) return false;
        for (Key key : named) {
            for (Line line : lines.getOrDefault(key.head(), List.of())) {
                Wait last = line.last;
                if (!line.hasData
                        || last == null
                        || !last.isReading
                        || last.connection().equals(connection)) continue;
                heldUp.put(connection, last);
                return true;
            }
        }
        return false;
    }

    /// Removes and returns the connections whose waiters have read their rows.
    List<Connection> released() {
        if (heldUp.isEmpty() || !isAnyRead) return List.of();
        isAnyRead = false;
        List<Connection> released = new ArrayList<>(heldUp.keySet());
        released.removeIf(connection -> Objects.requireNonNull(heldUp.get(connection)).isReading);
        released.forEach(heldUp::remove);
        return released;
    }

    /// Forgets the connection of a disconnected client.
    void forget(Connection connection) {
        heldUp.remove(connection);
    }

    // ---- Writes ----

    /// Makes the lines of written keys ready.
    void wrote(WriteSet writeSet) {
        if (lines.isEmpty()) return;
        for (WriteSet.Change change : writeSet.changes()) {
            switch (change) {
                case WriteSet.Change.Put put -> wrote(put.key(), put.value());
                case WriteSet.Change.Delete delete -> wrote(delete.key(), null);
                case WriteSet.Change.DeleteRange range ->
                    lines.subMap(range.from(), true, range.to(), false)
                            .values()
                            .forEach(all -> wrote(all, Reply.Blocked.ANY_CHANGE));
            }
        }
    }

    private void wrote(RowKey row, byte @Nullable [] value) {
        List<Line> all = lines.get(row);
        if (all == null) return;
        if (KeptRows.isKept(row) && !KeptRows.isLock(row)) { // another attempt of a request under ONCE has ended
            for (Line line : all) wrote(List.of(line), line.type);
        } else if (value == null) {
            wrote(all, Reply.Blocked.ANY_CHANGE);
        } else if (KeptRows.isLock(row)) {
            wrote(all, LockRow.typeOf(value));
        } else {
            wrote(all, Head.decode(value).type());
        }
    }

    /// Makes the line of a lock ready, which has become free without a write.
    public void leaseEnded(RowKey lock) {
        wrote(lines.getOrDefault(lock, List.of()), LockRow.RELEASED);
    }

    /// Makes the lines of a row ready, which another node may have written.
    void mayHaveData(RowKey row) {
        for (Line line : lines.getOrDefault(row, List.of())) wrote(List.of(line), line.type);
    }

    /// Makes the lines of a key ready that was found to have a value of a type.
    void hasData(RowKey head, int type) {
        wrote(
                lines.getOrDefault(head, List.of()).stream()
                        .filter(line -> line.type == type)
                        .toList(),
                type);
    }

    /// Learns that a key of another node does not exist now: the rest of its line need not run.
    public void foundEmpty(RowKey head) {
        for (Line line : lines.getOrDefault(head, List.of()))
            if (line.type != Reply.Blocked.ANY_CHANGE) line.hasData = false;
    }

    /// The rows for which the requests of a partition wait, each once.
    List<RowKey> rowsIn(int partition) {
        Group group = groups.get(partition);
        if (group == null) return List.of();
        return group.waits.values().stream()
                .flatMap(wait -> wait.lines.stream())
                .map(line -> line.head)
                .distinct()
                .toList();
    }

    /// Number of requests that wait for a lock.
    public int count(RowKey lock) {
        List<Line> all = lines.get(lock);
        return all == null ? 0 : all.getFirst().waits.size();
    }

    /// True if the request of a client waits for a lock.
    public boolean isInLine(RowKey lock, Caller caller) {
        return lines.getOrDefault(lock, List.of()).stream()
                .anyMatch(line -> line.waits.values().stream()
                        .anyMatch(wait -> wait.connection().equals(caller)));
    }

    /// @param type of the key's new value; `ANY_CHANGE` if it was deleted
    private void wrote(List<Line> all, int type) {
        for (Line line : all) {
            // The rest that a waiting request leaves in a key is no new data.
            if (!isServing || !line.hasData) line.moment = nextMoment();
            line.hasData = line.type == type || line.type == Reply.Blocked.ANY_CHANGE;
            if (!line.hasData) continue;
            line.last = null;
            line.end = lastPlace;
            enqueue(line);
        }
    }

    private void enqueue(Line line) {
        if (line.isReady || line.waits.isEmpty()) return;
        line.isReady = true;
        ready.add(line);
    }

    // ---- The next request to run ----

    /// Runs waiting requests, unless that is under way already.
    void serve(Runnable requests) {
        if (isServing) return;
        isServing = true;
        try {
            requests.run();
        } finally {
            isServing = false;
        }
    }

    /// Learns that requests run again for data of an unknown age.
    List<Wait> mayHaveData(List<Wait> waits) {
        long moment = nextMoment();
        for (Wait wait : waits) wait.moment = moment;
        return waits;
    }

    /// A moment after all writes so far.
    long nextMoment() {
        return ++lastMoment;
    }

    /// True if [#next] may return a request.
    boolean isAnyReady() {
        return !ready.isEmpty();
    }

    /// The next request to run again; null if none has to. The caller runs it ([Wait#runs]) before the next call.
    @Nullable
    Wait next() {
        for (Line line; (line = ready.peek()) != null; ) {
            Wait last = line.last;
            Wait next = last != null && last.isRunning ? last : line.next();
            if (next == null || next.isRunning) {
                ready.remove();
                line.isReady = false;
                // Those behind a request that still runs, because it waits for another reason, must not overtake it.
                if (next != null) next.heldUp.add(line);
                continue;
            }
            line.last = next;
            next.moment = line.moment;
            if (next.offer == null) return next;
            next.runs();
            next.offer.run();
        }
        return null;
    }

    // ---- Time and reigns ----

    /// When the first timeout ends; [Long#MAX_VALUE] if there is none.
    long firstDeadlineNanos() {
        return deadlines.isEmpty() ? Long.MAX_VALUE : deadlines.first().deadlineNanos;
    }

    /// Removes and returns the requests whose time is over.
    List<Wait> due(long nowNanos) {
        List<Wait> due = new ArrayList<>();
        while (!deadlines.isEmpty() && deadlines.first().deadlineNanos <= nowNanos) due.add(deadlines.pollFirst());
        return due;
    }

    /// The requests that must run again because another reign has begun or tables have changed: writes of another
    /// leader wake nobody here.
    ///
    /// @param version `Partitions#version()`
    List<Wait> outdated(long version) {
        List<Wait> outdated = new ArrayList<>();
        groups.forEach((partition, group) -> {
            // A partition without a known leader has no epoch. It may have ended, and then the tables have changed.
            long epoch = Math.max(group.epoch, epochs.applyAsLong(partition));
            if (group.epoch == epoch && group.version == version) return;
            group.epoch = epoch;
            group.version = version;
            for (Wait wait : group.waits.values()) if (!wait.isRunning) outdated.add(wait);
        });
        return outdated;
    }

    /// All waiting requests, the oldest first.
    List<Wait> all() {
        return groups.values().stream()
                .flatMap(group -> group.waits.values().stream())
                .sorted(Comparator.comparingLong(Wait::place))
                .toList();
    }
}
