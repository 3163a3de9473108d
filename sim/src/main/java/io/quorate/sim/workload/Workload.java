package io.quorate.sim.workload;

import io.quorate.sim.run.Chance;
import io.quorate.sim.run.Trace;
import io.quorate.sim.run.VirtualTime;
import io.quorate.verify.linearizability.Linearizability;
import io.quorate.verify.linearizability.Verdict;
import io.quorate.verify.model.AppendList;
import io.quorate.verify.model.Counter;
import io.quorate.verify.model.NamedElements;
import io.quorate.verify.model.Register;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The requests of a run's clients, drawn from a mix of kinds, and the verdict on the replies.
///
/// Every value is written at most once in a run, so a value identifies its write.
public final class Workload {
    /// The client that reads all keys at the end.
    private static final int LAST_CLIENT = -1;
    /// Most states that the checker visits for one key: sixty times its own bound. If nodes forward requests, writes
    /// keep an unknown outcome for longer, and about one run in two hundred needs more than ten times that bound.
    private static final int CHECKED_STATES_MAX = 60 * Linearizability.STATES_MAX;

    private final Chance chance;
    private final Requests requests;
    private final Expiries expiries;
    private final Registers registers;
    private final Moves moves;
    private final Deletions deletions;
    private final WatchedWrites watchedWrites;
    private final WatchedExpiries watchedExpiries;
    private final Swaps swaps;
    private final Counters counters;
    private final Lists lists;
    private final LargeCollections collections;
    private final Accounts accounts;
    private final Sessions sessions;
    private final Leases leases;
    private final TimedFields timedFields;
    private final Queues queues;
    private final Jobs jobs;
    private final KeySpace keySpace;
    private final Token token;
    private final KeysApart keysApart;
    /// True if there are transactions and requests about all keys.
    private final boolean hasTransactions;
    /// True if there are requests about all keys; a part of a cluster does not know all keys.
    private final boolean hasKeySpace;
    /// True if all keys are deleted now and then; then there are no counters and lists, which nobody may delete.
    private final boolean hasFlushes;
    /// The requests of the first client; null if it does as the others do.
    private final @Nullable Script script;

    private long operationCount;
    private boolean isOpen = true;

    public Workload(Chance chance, Trace trace, VirtualTime time) {
        this(chance, trace, time, true, null);
    }

    private Workload(Chance chance, Trace trace, VirtualTime time, boolean hasKeySpace, @Nullable Script script) {
        this.script = script;
        this.chance = chance;
        this.hasKeySpace = hasKeySpace;
        hasTransactions = !chance.oneIn(4);
        hasFlushes = hasTransactions && chance.oneIn(4) && hasKeySpace;
        requests = new Requests(chance, trace, chance.oneOf(List.of(20, 200, 3_000)));
        expiries = new Expiries(time);
        var standing = new StandingKeys();
        var expiring = new ExpiringKeys(chance, requests, expiries);
        registers = new Registers(chance, requests);
        counters = new Counters(chance, requests, standing);
        lists = new Lists(chance, requests, standing);
        collections = new LargeCollections(chance, requests, hasFlushes);
        moves = new Moves(chance, requests, registers, hasFlushes);
        deletions = new Deletions(requests, registers, collections);
        watchedWrites = new WatchedWrites(requests, registers, hasKeySpace);
        watchedExpiries = new WatchedExpiries(chance, requests);
        swaps = new Swaps(requests, registers, counters);
        accounts = new Accounts(chance, requests);
        sessions = new Sessions(chance, requests, expiring);
        leases = new Leases(chance, requests, expiring);
        timedFields = new TimedFields(chance, requests, expiring, expiries);
        queues = new Queues(chance, requests, time, hasKeySpace);
        jobs = new Jobs(chance, requests);
        keySpace = new KeySpace(chance, requests, standing);
        token = new Token(chance, requests, hasFlushes);
        keysApart = new KeysApart(chance, requests, registers);
    }

    /// A workload whose keys lie in one slot of a cluster, without requests about all keys; or in all slots, for
    /// [#nextOverSlots].
    public static Workload ofCluster(Chance chance, Trace trace, VirtualTime time) {
        return new Workload(chance, trace, time, false, null);
    }

    /// A workload whose first client follows a script, on keys that no other client writes.
    public static Workload withScript(Chance chance, Trace trace, VirtualTime time, Script script) {
        return new Workload(chance, trace, time, false, script);
    }

    // ---- The mix ----

    /// The next requests of a client, to be sent at once.
    ///
    /// @param isLast true if the client waits for the replies before it sends more
    public List<Exchange> next(int client, boolean isLast) {
        operationCount++;
        if (script != null && client == 0) return List.of(script.next());
        List<Exchange> followUp = requests.takeFollowUp(client);
        if (followUp != null) return followUp;
        if (token.isLookedFor() && chance.oneIn(2)) return List.of(token.any(false));
        int kind = chance.below(100);
        if (kind < 26) return List.of(registers.any(client));
        if (kind < 30) return collections.any(client);
        if (kind < 34) return moves.move(client);
        if (kind < 50) return List.of(hasFlushes ? registers.any(client) : counters.any(client));
        if (kind < 56) return List.of(hasFlushes ? registers.any(client) : lists.any(client));
        // Not on a single node, whose seeds have to find each rule that is switched off.
        if (kind >= 69 && kind < 72 && !hasKeySpace) return timedFields.any();
        if (kind < 72) return sessions.any();
        if (kind < 74) return List.of(leases.any());
        if (kind < 75) return List.of(hasFlushes ? leases.any() : queues.any());
        if (kind < 77) return hasFlushes ? List.of(registers.any(client)) : jobs.several();
        if (!hasTransactions) return List.of(registers.any(client));
        if (kind < 80) return accounts.transfer();
        if (kind < 83) return List.of(accounts.balance());
        if (kind < 87) return List.of(hasKeySpace ? token.any(isLast) : registers.any(client));
        if (kind < 89) return hasFlushes ? deletions.flush(client) : swaps.swap(client);
        if (kind < 91) return deletions.deleteTwo(client);
        // Another EXEC in between would end the watch.
        if (kind < 93 && isLast) return watchedExpiries.watch(client);
        if (kind < 96 && isLast) return watchedWrites.watch(client);
        if (!hasKeySpace) return List.of(registers.any(client));
        if (kind < 98 && isLast) return List.of(keySpace.walk(client));
        return List.of(keySpace.any());
    }

    /// The next requests of a client whose keys lie in all slots of a cluster; none of them promises one moment for
    /// several keys.
    public List<Exchange> nextOverSlots(int client, boolean isLast) {
        operationCount++;
        List<Exchange> followUp = requests.takeFollowUp(client);
        if (followUp != null) return followUp;
        int kind = chance.below(100);
        if (kind < 35) return List.of(registers.any(client));
        if (kind < 65) return List.of(keysApart.any(client));
        if (kind < 85) return List.of(counters.any(client));
        return List.of(isLast && kind < 95 ? keySpace.walk(client) : keySpace.any());
    }

    /// Reads all keys once more, after the last fault.
    public List<Exchange> readAll() {
        List<Exchange> reads = new ArrayList<>();
        for (String key : registers.keys()) reads.add(registers.read(LAST_CLIENT, key));
        reads.addAll(counters.readAll(LAST_CLIENT));
        reads.addAll(lists.readAll(LAST_CLIENT));
        reads.addAll(collections.readAll(LAST_CLIENT));
        reads.addAll(queues.readAll());
        reads.addAll(jobs.readAll());
        reads.add(accounts.balance());
        return reads;
    }

    /// As [#readAll()], for keys in all slots of a cluster.
    public List<Exchange> readOverSlots() {
        List<Exchange> reads = new ArrayList<>();
        for (String key : registers.keys()) reads.add(registers.read(LAST_CLIENT, key));
        reads.addAll(counters.readAll(LAST_CLIENT));
        reads.add(keySpace.any());
        return reads;
    }

    /// Deletes every key that expires.
    public List<Exchange> deleteExpiring() {
        List<Exchange> all = new ArrayList<>(leases.delete());
        all.addAll(sessions.delete());
        if (!hasKeySpace) all.addAll(timedFields.delete());
        all.addAll(watchedExpiries.delete());
        return all;
    }

    // ---- Events ----

    /// True while clients send requests.
    public boolean isOpen() {
        return isOpen;
    }

    public void setOpen(boolean open) {
        isOpen = open;
    }

    public long operationCount() {
        return operationCount;
    }

    /// The node has started again.
    public void restarted() {
        expiries.restarted();
        queues.restarted();
        collections.servedByAnother();
    }

    /// Another node leads, with another clock.
    public void leaderChanged() {
        expiries.restarted();
        collections.servedByAnother();
    }

    /// Settles the writes whose outcome is unknown now. The caller runs it once each of them has taken effect or never
    /// will.
    public Runnable settlement() {
        BitSet inRegisters = registers.history().givenUp();
        BitSet inCounters = counters.history().givenUp();
        BitSet inLists = lists.history().givenUp();
        BitSet inCollections = collections.history().givenUp();
        return () -> {
            registers.history().settled(inRegisters);
            counters.history().settled(inCounters);
            lists.history().settled(inLists);
            collections.history().settled(inCollections);
        };
    }

    /// A client has lost its connection.
    public void disconnected(int client) {
        requests.disconnected(client);
    }

    /// Settles all writes of unknown outcome: each has taken effect by now, or never will.
    public void settled() {
        registers.history().settled();
        counters.history().settled();
        lists.history().settled();
        collections.history().settled();
    }

    // ---- The verdict ----

    /// The first violation in the replies; empty if there is none.
    public Optional<String> violation() {
        return requests.violation()
                .or(() -> violation(Linearizability.check(new Register(), registers.history(), CHECKED_STATES_MAX)))
                .or(() -> violation(Linearizability.check(new Counter(), counters.history(), CHECKED_STATES_MAX)))
                .or(() -> violation(Linearizability.check(new AppendList(), lists.history(), CHECKED_STATES_MAX)))
                .or(() -> violation(
                        Linearizability.check(new NamedElements(), collections.history(), CHECKED_STATES_MAX)));
    }

    private static Optional<String> violation(Verdict verdict) {
        return verdict instanceof Verdict.Linearizable ? Optional.empty() : Optional.of(verdict.toString());
    }
}
