package io.quorate.core.shard.blocking;

import io.quorate.core.command.Command;
import io.quorate.core.shard.request.Connection;
import io.quorate.core.shard.request.Request;
import io.quorate.core.store.Key;
import io.quorate.core.store.RowKey;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;

/// Waiting requests of other nodes that have data, until their node confirms that their clients are still there.
///
/// A pop is never undone, so the leader asks first (`Client#isPresent`). Other requests for the same keys wait for
/// that round trip, or they would take the data. [Guests] holds requests up in the same way, for its offers.
final class PresenceChecks {
    /// The checks under way for one key, and the connections that wait for them.
    private static final class Hold {
        /// The requests that are checked, by their places.
        private final NavigableMap<Long, KeyWaits.Wait> places = new TreeMap<>();

        private final Set<Connection> held = new LinkedHashSet<>();
    }

    private final Map<KeyWaits.Wait, List<RowKey>> checks = new LinkedHashMap<>();
    private final Map<RowKey, Hold> holds = new TreeMap<>();
    /// Keys of the checks that have ended since the last call of [#released].
    private final List<RowKey> ended = new ArrayList<>();
    /// The next step of each confirmed request that waits for an earlier check.
    private final Map<KeyWaits.Wait, Runnable> deferred = new LinkedHashMap<>();
    /// The deferred steps that may run now.
    private final List<Runnable> due = new ArrayList<>();

    boolean isEmpty() {
        return checks.isEmpty();
    }

    void begin(KeyWaits.Wait wait) {
        List<RowKey> keys = wait.rows();
        checks.put(wait, keys);
        for (RowKey key : keys)
            holds.computeIfAbsent(key, _ -> new Hold()).places.put(wait.place(), wait);
    }

    /// Keeps the check of a request until no earlier one is left, or until it is ended. Then [#due] returns a step.
    void defer(KeyWaits.Wait wait, Runnable then) {
        begin(wait);
        deferred.put(wait, then);
    }

    private void endDeferral(KeyWaits.Wait wait) {
        Runnable then = deferred.remove(wait);
        if (then != null) due.add(then);
    }

    /// Removes and returns the deferred steps that may run, as of the last call of [#released].
    List<Runnable> due() {
        if (due.isEmpty()) return List.of();
        List<Runnable> steps = List.copyOf(due);
        due.clear();
        return steps;
    }

    /// @return false if no check was under way for the request
    boolean end(KeyWaits.Wait wait) {
        List<RowKey> keys = checks.remove(wait);
        if (keys == null) return false;
        for (RowKey key : keys)
            holds.computeIfAbsent(key, _ -> new Hold()).places.remove(wait.place());
        ended.addAll(keys);
        endDeferral(wait);
        return true;
    }

    /// True if a check is under way for a request with an earlier place in one of the same keys.
    boolean isAnyBefore(KeyWaits.Wait wait) {
        if (checks.isEmpty()) return false;
        return wait.rows().stream()
                .map(holds::get)
                .anyMatch(hold -> hold != null && hold.places.lowerKey(wait.place()) != null);
    }

    /// The requests whose nodes have not answered in time.
    List<KeyWaits.Wait> overdue() {
        if (checks.isEmpty()) return List.of();
        return checks.keySet().stream().filter(wait -> !PassedOver.mayRun(wait)).toList();
    }

    /// Holds a request up if it names a key with a check under way.
    ///
    /// A request that takes nothing waits once, so that many producers share a round trip. Any other waits until
    /// the line of the key is served, which ends: nobody joins the line meanwhile.
    ///
    /// @param named the keys of the request
    /// @return whether the request has to wait, until [#released] returns its connection
    boolean holdsUp(Request request, List<Key> named) {
        BlockingState state = BlockingState.of(request);
        if (checks.isEmpty() || state.keyWait != null) return false;
        if (state.hasGivenWay && takesNothing(request.command())) return false;
        for (Key key : named) {
            Hold hold = holds.get(key.head());
            if (hold == null || hold.places.isEmpty()) continue;
            hold.held.add(request.connection());
            return true;
        }
        return false;
    }

    /// True for reads, and for quick commands that need memory, such as `LPUSH`, `ZADD` and `XADD`.
    private static boolean takesNothing(Command command) {
        return command.is(Command.Flag.READONLY) || onlyAdds(command);
    }

    static boolean onlyAdds(Command command) {
        return command.is(Command.Flag.DENYOOM) && command.is(Command.Flag.FAST);
    }

    /// Removes and returns the connections whose keys have no check under way any more.
    List<Connection> released() {
        if (ended.isEmpty()) return List.of();
        List<Connection> released = new ArrayList<>();
        for (RowKey key : ended) {
            Hold hold = holds.get(key);
            if (hold == null) continue;
            if (hold.places.isEmpty()) {
                holds.remove(key);
                released.addAll(hold.held);
            } else {
                KeyWaits.Wait first = hold.places.firstEntry().getValue();
                if (!isAnyBefore(first)) endDeferral(first);
            }
        }
        ended.clear();
        return released;
    }
}
