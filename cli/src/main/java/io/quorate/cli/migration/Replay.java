package io.quorate.cli.migration;

import io.quorate.cli.rdb.CommandReader.Step;
import io.quorate.cli.rdb.RdbReader;
import io.quorate.server.client.RespClient;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// Applies logged commands to a target, each once.
///
/// A batch is one transaction, which also moves a *mark* at the target: a key with the position in the log. After a
/// failure the mark tells whether the batch was applied. It is watched, so of two attempts only one succeeds.
final class Replay implements AutoCloseable {
    private static final int STEPS_AT_ONCE = 1_000;
    private static final int BYTES_AT_ONCE = 2 << 20;
    private static final Set<String> DELETIONS = Set.of("DEL", "UNLINK");

    /// Most keys of one deletion. A cluster refuses one that exceeds the limits of a transaction.
    private static final int DELETED_KEYS_MAX = 2_000;

    /// Callbacks with the results of commands.
    interface Observer {
        /// Requests for the transaction of some commands, in the database of the mark.
        default List<String[]> with(List<Step> steps) throws IOException {
            return List.of();
        }

        /// Learns that the last transaction was committed.
        default void committed() {}

        void answered(Step step, @Nullable Object reply) throws IOException;

        /// Learns that commands were applied, but their replies lost.
        default void unanswered(List<Step> steps) throws IOException {}

        /// Deals with commands that the target takes in no transaction.
        void refused(List<Step> steps, String why) throws IOException;
    }

    /// The mark has neither the position before a batch nor the position after it.
    static final class LostMarkException extends IOException {
        private static final long serialVersionUID = 1;

        private LostMarkException() {
            super("the target has lost writes of this import, or another import writes to it");
        }
    }

    /// A command or a transaction of the log, with the position behind it.
    private record Unit(List<Step> steps, String position) {}

    private final Targets targets;
    private final KeyJournal journal;
    private final Loader loader;
    private final @Nullable ReplayGuard guard;
    private final Observer observer;
    private final String markKey;
    private final int markDatabase;
    private final Target own;
    private final List<Unit> waiting = new ArrayList<>();

    /// The databases of the source that the target is known to have.
    private final Set<Integer> databases = new TreeSet<>();

    private String mark = "";
    private long waitingCount;
    private long waitingBytes;

    /// @param name distinguishes the mark from those of other imports
    /// @param loader deletes the keys of a flush, and writes libraries
    /// @param guard null for a target without other clients
    Replay(
            Targets targets,
            String name,
            KeyJournal journal,
            Loader loader,
            @Nullable ReplayGuard guard,
            Observer observer)
            throws IOException {
        this.loader = loader;
        this.guard = guard;
        this.targets = targets;
        this.journal = journal;
        this.observer = observer;
        markKey = "quorate-import:" + name;
        try (Target probe = targets.another(0)) {
            markDatabase = Receipts.homeAt(probe::ask);
        }
        own = targets.another(markDatabase);
    }

    /// A connection to the database of the mark.
    Target own() {
        return own;
    }

    String markKey() {
        return markKey;
    }

    /// Forgets the commands that wait, and reads the mark; empty if there is none.
    String readMark() throws IOException {
        waiting.clear();
        mark = own.ask("GET", markKey) instanceof String found ? found : "";
        return mark;
    }

    void writeMark(String position) throws IOException {
        if (own.ask("SET", markKey, position) instanceof RespClient.Refused(String why))
            throw new MigrationException(own + ": " + why);
        mark = position;
    }

    /// Adds a command or a transaction of the log, and applies a full batch.
    ///
    /// @param position the unique position in the log after these steps
    void add(List<Step> steps, String position) throws IOException {
        List<Step> rest = new ArrayList<>(steps.size());
        for (Step step : steps) {
            if (!Steps.isAlone(step)) {
                Step kept = withoutForeignKeys(step);
                if (!Steps.isUnknown(kept)) Steps.forEachKey(kept, targets, journal::add);
                rest.addAll(inPieces(kept));
                continue;
            }
            // Such a command may be repeated, so it runs before the others of its transaction.
            flush();
            applyAlone(step);
            rest.removeIf(earlier -> wipes(step, earlier.database()));
        }
        for (Step step : rest) {
            if (databases.add(step.database())) targets.require(Set.of(step.database()));
            for (String word : step.words()) waitingBytes += word.length();
        }
        waiting.add(new Unit(rest, position));
        waitingCount += Math.max(1, rest.size());
        if (waitingCount >= STEPS_AT_ONCE || waitingBytes >= BYTES_AT_ONCE) flush();
    }

    /// Redis logs a deletion with all its keys, also those that it did not have. The target may have these from
    /// elsewhere.
    private Step withoutForeignKeys(Step step) {
        if (step.words().size() <= 2 || !DELETIONS.contains(step.name())) return step;
        List<String> words = new ArrayList<>(step.words());
        words.subList(1, words.size()).removeIf(key -> !journal.mayHave(step.database(), key));
        return new Step(step.database(), words.size() > 1 ? words : List.of("PING"));
    }

    /// A large deletion as several. They stay in one transaction, unless the target refuses that.
    private static List<Step> inPieces(Step step) {
        List<String> words = step.words();
        if (words.size() <= 1 + DELETED_KEYS_MAX || !DELETIONS.contains(step.name())) return List.of(step);
        List<Step> pieces = new ArrayList<>();
        for (int from = 1; from < words.size(); from += DELETED_KEYS_MAX) {
            List<String> piece = new ArrayList<>(List.of(words.getFirst()));
            piece.addAll(words.subList(from, Math.min(words.size(), from + DELETED_KEYS_MAX)));
            pieces.add(new Step(step.database(), piece));
        }
        return pieces;
    }

    private static boolean wipes(Step step, int database) {
        return step.name().equals("FLUSHALL") || step.name().equals("FLUSHDB") && database == step.database();
    }

    private void applyAlone(Step step) throws IOException {
        List<String> words = step.words();
        String sub = words.size() > 1 ? step.name() + " " + words.get(1).toUpperCase(Locale.ROOT) : "";
        if (step.name().startsWith("FLUSH")) {
            if (guard == null) journal.forEach((database, keys) -> flush(step, database, keys));
            else journal.erase(loader, database -> wipes(step, database));
            return;
        }
        switch (sub) {
            case "FUNCTION LOAD" -> loader.library(words.getLast());
            case "FUNCTION DELETE" -> loader.libraries().prune(words.getLast()::equals);
            case "FUNCTION FLUSH" -> loader.libraries().prune(_ -> true);
            case "FUNCTION RESTORE" -> {
                if (words.getLast().equalsIgnoreCase("FLUSH"))
                    loader.libraries().prune(_ -> true);
                for (String code : RdbReader.librariesIn(Export.bytes(words.get(2)))) loader.library(code);
            }
            case "SCRIPT FLUSH" -> {} // other scripts of the target stay
            default -> observer.answered(step, own.ask(words.toArray(String[]::new)));
        }
        loader.requireNoneKept();
    }

    private void flush(Step step, int database, List<String> keys) throws IOException {
        if (wipes(step, database)) targets.of(database).askEach(keys, "DEL");
    }

    /// True if no command waits.
    boolean isIdle() {
        return waiting.isEmpty();
    }

    /// Applies the commands that wait.
    void flush() throws IOException {
        journal.flush();
        List<Unit> units = List.copyOf(waiting);
        waiting.clear();
        waitingCount = 0;
        waitingBytes = 0;
        if (!units.isEmpty()) apply(units);
    }

    /// Halves a batch that the target refuses, until the commands are found that it cannot take.
    private void apply(List<Unit> units) throws IOException {
        String position = units.getLast().position();
        List<Step> steps = units.stream().flatMap(unit -> unit.steps().stream()).toList();
        boolean leavesDatabase = steps.stream().anyMatch(step -> Steps.otherDatabase(step) >= 0 && !targets.takesAll());
        String refusal = leavesDatabase
                ? "MOVE and COPY between databases need --db all"
                : commit(steps, position, units.size() > 1);
        if (refusal == null) return;
        if (steps.isEmpty()) throw new MigrationException(own + " refuses a transaction: " + refusal);
        if (units.size() == 1) {
            observer.refused(steps, refusal);
            apply(List.of(new Unit(List.of(), position)));
            return;
        }
        apply(units.subList(0, units.size() / 2));
        apply(units.subList(units.size() / 2, units.size()));
    }

    /// @return the reason if the target refuses the transaction; null if it is committed
    private @Nullable String commit(List<Step> steps, String position, boolean isDivisible) throws IOException {
        for (long began = System.nanoTime(); ; ) {
            try {
                return attempt(steps, position, isDivisible);
            } catch (Target.BrokenOffException broken) {
                own.await(began, String.valueOf(broken.getMessage()));
            }
        }
    }

    private @Nullable String attempt(List<Step> steps, String position, boolean isDivisible) throws IOException {
        List<String[]> watches = new ArrayList<>(guard == null ? List.of() : guard.begin(steps, position));
        String unguarded = guard != null && guard.isTooLarge(isDivisible) ? "the keys are too many to check" : null;
        if (unguarded == null && !watches.isEmpty()) {
            watches.add(new String[] {"SELECT", "" + markDatabase});
            unguarded = firstRefusal(own.askAllOnce(watches));
        }
        // Each stage is checked before the next one is sent: no command must run outside the transaction.
        List<@Nullable Object> opened = own.askAllOnce(
                List.of(new String[] {"WATCH", markKey}, new String[] {"GET", markKey}, new String[] {"MULTI"}));
        if (firstRefusal(opened) != null)
            throw new MigrationException(own + " refuses a transaction: " + firstRefusal(opened));
        if (!mark.equals(opened.get(1))) {
            own.close();
            if (!position.equals(opened.get(1))) throw new LostMarkException();
            mark = position;
            if (guard != null) guard.confirmUnanswered();
            observer.unanswered(steps);
            return null;
        }
        if (unguarded != null) {
            own.askOnce("DISCARD");
            return unguarded;
        }
        List<String[]> reads;
        List<String[]> more;
        try {
            reads = guard == null ? List.of() : guard.check();
            more = observer.with(steps);
        } catch (IOException failure) {
            own.close(); // ends the transaction
            throw failure;
        }

        List<String[]> requests = new ArrayList<>();
        int[] places = new int[steps.size()];
        int selected = markDatabase;
        for (int i = 0; i < steps.size(); i++) {
            int database = targets.numberFor(steps.get(i).database());
            if (database != selected) requests.add(new String[] {"SELECT", "" + database});
            selected = database;
            places[i] = requests.size();
            requests.add(steps.get(i).words().toArray(String[]::new));
        }
        int readsPlace = requests.size();
        requests.addAll(reads);
        requests.add(new String[] {"SELECT", "" + markDatabase});
        requests.addAll(more);
        requests.add(new String[] {"SET", markKey, position});
        Object reply = own.execute(requests);
        if (guard != null && reply instanceof RespClient.Refused) guard.cancel();
        if (reply instanceof RespClient.Refused(String why)) return why;
        if (!(reply instanceof List<?> replies)) return attempt(steps, position, isDivisible); // a watch has ended
        mark = position;
        if (guard != null) guard.confirm(replies.subList(readsPlace, replies.size()));
        observer.committed();
        for (int i = 0; i < steps.size(); i++) observer.answered(steps.get(i), replies.get(places[i]));
        return null;
    }

    private static @Nullable String firstRefusal(List<@Nullable Object> replies) {
        for (Object reply : replies) if (reply instanceof RespClient.Refused(String why)) return why;
        return null;
    }

    @Override
    public void close() {
        own.close();
    }
}
