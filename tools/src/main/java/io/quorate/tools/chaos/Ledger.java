package io.quorate.tools.chaos;

import io.quorate.cli.workload.Session;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Writes each key of a table once, and finds out after each fault whether the table has lost more than it may. The
/// keys are then deleted, and must stay so.
final class Ledger {
    /// The kinds of data that a fault may destroy.
    enum Harm {
        /// The last writes of a leader. Any load may cause a failover, so this is always possible.
        LEAD,
        UNSYNCED_WRITES,
        DISK
    }

    /// A table.
    ///
    /// @param read the words before a key that read every acknowledged write
    /// @param excuses the harms after which acknowledged writes may be missing
    record Kind(String table, String options, String read, Set<Harm> excuses) {}

    static final List<Kind> KINDS = List.of(
            new Kind("everywhere", "ack=all", "GET", Set.of()),
            new Kind("causal", "read=causal", "AT linearizable GET", Set.of()),
            new Kind("buffered", "durability=buffered", "GET", Set.of(Harm.UNSYNCED_WRITES, Harm.DISK)),
            new Kind("fast", "AS fast", "GET", Set.of(Harm.LEAD)),
            new Kind("cache", "AS cache max-bytes=4mib", "GET", Set.of(Harm.LEAD)),
            new Kind("latest", "replication=quorum conflict=lww", "GET", Set.of()),
            new Kind("carts", "AS available", "AT all GET", Set.of(Harm.DISK)));

    private static final int BATCH = 200;

    private final Kind kind;
    private long nextNumber;
    private List<String> acknowledged = new ArrayList<>();
    private List<String> uncertain = new ArrayList<>();
    private List<String> deleted = List.of();
    private long checkedCount;
    private long lostCount;

    Ledger(Kind kind) {
        this.kind = kind;
    }

    /// Writes a key; on one thread only.
    void step(Session client) throws IOException {
        String key = kind.table() + ":" + nextNumber++;
        Session.Outcome outcome = client.attempt(_ -> client.set(key, valueOf(key)));
        synchronized (this) {
            if (outcome == Session.Outcome.DONE) acknowledged.add(key);
            if (outcome == Session.Outcome.UNKNOWN) uncertain.add(key);
        }
    }

    private static String valueOf(String key) {
        return key.repeat(100);
    }

    /// Checks the keys since the last call, once the cluster is whole again.
    ///
    /// @param client a patient one
    /// @param harms those since the last call
    /// @throws IOException with the first key that is wrong
    void check(Session client, Set<Harm> harms) throws IOException {
        List<String> kept;
        List<String> doubtful;
        synchronized (this) {
            kept = acknowledged;
            doubtful = uncertain;
            acknowledged = new ArrayList<>();
            uncertain = new ArrayList<>();
        }
        boolean mayLose = kind.excuses().stream().anyMatch(harms::contains);
        List<@Nullable Object> values = ask(client, kind.read(), kept);
        for (int i = 0; i < kept.size(); i++) {
            Object value = values.get(i);
            if (value == null && mayLose) lostCount++;
            else if (!valueOf(kept.get(i)).equals(value))
                throw new IOException(kept.get(i) + (value == null ? " is lost" : " has changed"));
        }
        List<@Nullable Object> returned = ask(client, kind.read(), deleted);
        for (int i = 0; i < deleted.size() && !mayLose; i++) {
            if (returned.get(i) != null) throw new IOException(deleted.get(i) + " was deleted, and is back");
        }
        checkedCount += kept.size();

        // A deletion removes only what its node has seen.
        String delete = kind.read().startsWith("AT all") ? "AT all DEL" : "DEL";
        var _ = ask(client, delete, kept);
        var _ = ask(client, delete, doubtful);
        deleted = kept;
    }

    private static List<@Nullable Object> ask(Session client, String words, List<String> keys) throws IOException {
        List<@Nullable Object> replies = new ArrayList<>();
        for (int from = 0; from < keys.size(); from += BATCH) {
            replies.addAll(client.askAll(keys.subList(from, Math.min(keys.size(), from + BATCH)).stream()
                    .map(key -> (words + " " + key).split(" ", -1))
                    .toList()));
        }
        return replies;
    }

    /// False if the table has taken no write, or has lost more than its faults can explain.
    boolean hasKeptMost() {
        return 2 * lostCount < checkedCount;
    }

    /// The cells of a row: the table, its options, its checked writes, and those that it has lost or evicted.
    Object[] words() {
        return new Object[] {kind.table(), kind.options(), checkedCount, lostCount};
    }
}
