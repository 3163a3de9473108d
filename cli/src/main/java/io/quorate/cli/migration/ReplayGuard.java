package io.quorate.cli.migration;

import io.quorate.cli.rdb.CommandReader.Step;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Keeps a [Replay] from writing keys that clients have changed at the target, and the [Ledger] up to date.
///
/// The keys of a batch are watched, read and checked before its transaction, and read again at the end of it. A
/// key that is too large for that is left in an unknown state, in which only a job that overwrites may write
/// it.
final class ReplayGuard {
    /// Largest key that a transaction reads back. Reading it twice takes a second or two.
    private static final long VALUE_BYTES_MAX = 32 << 20;

    /// The same for a job that overwrites, which need not let large keys slow it down.
    private static final long OVERWRITTEN_BYTES_MAX = 1 << 20;

    /// Most bytes that a transaction of several logged commands reads back.
    private static final long READ_BYTES_MAX = 64 << 20;

    /// Far below a node's limit for one connection.
    private static final int WATCHED_MAX = 4_000;

    /// The keys of a batch in one database of the source.
    ///
    /// @param receipt the name of their receipt
    /// @param small those that the transaction reads back
    /// @param large those of which it only asks whether they exist
    private record Part(int database, String receipt, List<String> small, List<String> large) {
        List<String> all() {
            return Stream.concat(small.stream(), large.stream()).toList();
        }
    }

    private final Targets targets;
    private final Ledger ledger;
    private final Steps.KeyReader onOverwritten;
    private final List<Part> parts = new ArrayList<>();
    private long readBytes;

    /// @param onOverwritten takes each key of a client to which commands are applied, so that it is copied
    ///     again
    ReplayGuard(Targets targets, Ledger ledger, Steps.KeyReader onOverwritten) {
        this.targets = targets;
        this.ledger = ledger;
        this.onOverwritten = onOverwritten;
    }

    /// Begins a batch.
    ///
    /// @param position that of the log after it. All attempts use the same receipts, because one may be applied
    ///     late
    /// @return the requests that watch its keys; they select other databases
    List<String[]> begin(List<Step> steps, String position) throws IOException {
        SortedMap<Integer, Set<String>> keys = new TreeMap<>();
        for (Step step : steps) {
            if (Steps.isUnknown(step)) continue;
            Steps.forEachKey(
                    step,
                    targets,
                    (database, key) -> keys.computeIfAbsent(database, _ -> new LinkedHashSet<>())
                            .add(key));
        }
        parts.clear();
        readBytes = 0;
        for (var each : keys.entrySet()) parts.add(bySize(each.getKey(), List.copyOf(each.getValue()), position));
        List<String[]> requests = new ArrayList<>();
        if (ledger.isOverwriting()) return requests;
        for (Part part : parts) {
            requests.add(selecting(part));
            requests.add(Stream.concat(Stream.of("WATCH"), part.all().stream()).toArray(String[]::new));
        }
        return requests;
    }

    private Part bySize(int database, List<String> keys, String position) throws IOException {
        var part = new Part(
                database, ledger.receipts().nameOf(position + " " + database), new ArrayList<>(), new ArrayList<>());
        List<@Nullable Object> sizes = targets.of(database).askEach(keys, "MEMORY", "USAGE");
        for (int i = 0; i < keys.size(); i++) {
            long bytes = sizes.get(i) instanceof Long known ? known : 0;
            boolean isSmall = bytes <= (ledger.isOverwriting() ? OVERWRITTEN_BYTES_MAX : VALUE_BYTES_MAX);
            (isSmall ? part.small : part.large).add(keys.get(i));
            if (isSmall) readBytes += bytes;
        }
        return part;
    }

    private String[] selecting(Part part) {
        return new String[] {"SELECT", "" + targets.numberFor(part.database)};
    }

    /// True if the batch is too large for one transaction.
    ///
    /// @param isDivisible whether it has several commands or transactions of the log
    boolean isTooLarge(boolean isDivisible) {
        int keyCount = parts.stream().mapToInt(part -> part.all().size()).sum();
        return isDivisible && readBytes > READ_BYTES_MAX || !ledger.isOverwriting() && keyCount > WATCHED_MAX;
    }

    /// Checks the keys, and announces their writes.
    ///
    /// @return the requests that read keys back, for the end of the transaction; they select other databases
    /// @throws MigrationException if a client has changed a key, or may have
    List<String[]> check() throws IOException {
        for (Part part : parts) {
            Held.forEach(targets.of(part.database), ledger.isOverwriting() ? part.small : part.all(), some -> {
                for (Held held : some) check(part.database, held);
            });
        }
        List<String[]> requests = new ArrayList<>();
        for (Part part : parts) {
            Content pending = Receipts.pending(part.receipt);
            for (String key : part.all()) ledger.expect(part.database, key, pending);
            requests.add(selecting(part));
            requests.add(ledger.receipts()
                    .ofStates(part.receipt, part.database, targets.numberFor(part.database), part.small));
            for (String key : part.small) Held.requests(key).forEach(requests::add);
            for (String key : part.large) requests.add(new String[] {"EXISTS", key});
        }
        requests.addAll(ledger.receipts().deletingSpent());
        return requests;
    }

    private void check(int database, Held held) throws IOException {
        if (ledger.isUntouched(database, held.key(), held.content())) return;
        String name = Dropped.name(database, held.key());
        if (ledger.isOverwriting()) onOverwritten.take(database, held.key());
        else if (!ledger.isUnknown(database, held.key())) throw Clash.at(name);
        else
            throw new MigrationException(name + " is too large to be read after each of its writes, so the import could"
                    + " replace a client's write to it without noticing. Make sure that no client writes the keys of"
                    + " the source here, and run again with --overwrite");
    }

    /// Learns that the batch was not applied.
    void cancel() throws IOException {
        for (Part part : parts) for (String key : part.all()) ledger.cancel(part.database, key);
    }

    /// Records the keys of a batch that was applied.
    ///
    /// @param replies to the requests of [#check]
    void confirm(List<?> replies) throws IOException {
        long nowMillis = System.currentTimeMillis();
        Iterator<?> answers = replies.iterator();
        for (Part part : parts) {
            answers.next(); // SELECT
            answers.next(); // the receipt
            for (String key : part.small) {
                Held held = Held.of(key, answers.next(), answers.next(), nowMillis);
                ledger.confirm(part.database, key, held.content());
            }
            for (String key : part.large) {
                boolean isAbsent = Long.valueOf(0).equals(answers.next());
                ledger.confirm(part.database, key, isAbsent ? Content.ABSENT : Content.UNKNOWN);
            }
            ledger.receipts().spend(part.receipt);
        }
    }

    /// Records the keys of a batch that was applied, and whose replies are lost.
    void confirmUnanswered() throws IOException {
        ledger.receipts().settle(targets.of(0));
        for (Part part : parts) for (String key : part.large) ledger.confirm(part.database, key, Content.UNKNOWN);
    }
}
