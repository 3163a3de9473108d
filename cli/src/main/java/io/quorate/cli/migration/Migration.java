package io.quorate.cli.migration;

import io.quorate.cli.progress.Progress;
import io.quorate.server.client.RespClient;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Copies all keys of one or several databases, and verifies the copy. Each database is copied to that of the same
/// number, unless the target's address names another. The libraries of functions are copied, too.
///
/// Both servers may serve clients meanwhile. If a key changes after it was copied, the copy keeps the old value,
/// unless the second pass finds a difference.
///
/// @param choice databases to copy
/// @param state file for the progress; the folder of the [Ledger]s lies beside it
/// @param isPruning whether to delete the keys that were copied earlier, dropped at the source and unchanged here
/// @param isTerminal whether printed text can be overwritten
public record Migration(
        Server from,
        Server to,
        Databases.Choice choice,
        Path state,
        boolean isPruning,
        boolean isTerminal,
        PrintWriter out) {
    private static final int LEFTOVER_NAMES_MAX = 100_000;

    /// Fails if a sample differs, or if something remains at the target that the source has dropped.
    public Outcome run() throws IOException {
        try {
            return copyAndVerify();
        } catch (IOException failure) {
            if (failure instanceof MigrationException) throw failure;
            if (failure instanceof FileSystemException) throw failure;
            throw new MigrationException(
                    from + " has stopped answering: " + failure.getMessage()
                            + "; run the same command again to continue",
                    failure);
        }
    }

    private Outcome copyAndVerify() throws IOException {
        String about;
        Databases databases;
        try (RespClient source = from.connect(0)) {
            about = text(source.ask("INFO"));
            databases = Databases.of(source, about, choice);
        }
        boolean isBehind = find(about, "master_link_status").equals("up") && !Master.catchesUp(from);
        String process = find(about, "run_id");
        Way way;
        try (var target = new Target(to, 0)) {
            String aboutTarget = text(target.ask("INFO"));
            way = new Way(endOf(from, about), endOf(to, aboutTarget));
            if (!process.isEmpty() && process.equals(find(aboutTarget, "run_id"))) {
                throw new MigrationException(from + " and " + to + " are the same server");
            }
        }
        if (find(about, "cluster_enabled").equals("1")) {
            out.println(from + " is a node of a cluster: only its own keys are copied, not those of the other nodes");
        }
        if (databases.chosen().size() > 1 && to.database().isPresent()) {
            throw new MigrationException(to + " is one database, but there are keys in "
                    + databases.chosen().keySet() + ": choose one with --db, or name none in --to");
        }
        var leftovers = new Leftovers(LEFTOVER_NAMES_MAX);
        boolean isSame = true;
        boolean hasLedgers = canKeepLedgers();
        SortedSet<Integer> numbers = new TreeSet<>(databases.chosen().keySet());
        if (hasLedgers && choice.number().isEmpty()) numbers.addAll(copiedBefore(way));
        for (int number : numbers) {
            if (numbers.size() > 1) out.println("database " + number + ":");
            int there = to.database().orElse(number);
            try (var source = new Source(from, number);
                    var target = new Target(to, there);
                    Ledger ledger = hasLedgers ? ledger(way, number, there) : null) {
                isSame &= run(source, target, number, process, leftovers, ledger);
            }
        }
        try (RespClient source = from.connect(0);
                var target = new Target(to, 0);
                Ledger ledger = hasLedgers ? ledger(way, Way.LIBRARIES, Way.LIBRARIES) : null) {
            isSame &= LibraryCopy.run(source, target, ledger, new Dropped("libraries", isPruning, out), out);
        }
        leftovers.lines().forEach(out::println);
        if (!databases.others().isEmpty()) {
            out.println("not copied, as asked: " + databases.others());
        }
        Optional<String> gap = isBehind ? Optional.of(from + Master.IS_ORPHAN) : gapOfSource();
        gap.ifPresent(why -> out.println("keys may be missing, because " + why));
        return isSame && gap.isEmpty() ? leftovers.outcome() : Outcome.FAILED;
    }

    /// The reason why the source may lack keys that its clients have written, with the way out.
    private Optional<String> gapOfSource() throws IOException {
        try (RespClient source = from.connect(0)) {
            String about = text(source.ask("INFO"));
            if (about.contains("quorate_")) return Optional.empty();
            if (find(about, "master_link_status").equals("down")) return Optional.of(from + Master.IS_ORPHAN);
            boolean showsSlots =
                    find(about, "cluster_enabled").equals("1") && source.ask("CLUSTER", "NODES") instanceof String;
            return showsSlots ? SlotMoves.at(from) : Optional.empty();
        }
    }

    private static Way.End endOf(Server server, String info) {
        String cluster = find(info, "quorate_cluster_id");
        return new Way.End(server.host() + ":" + server.port(), cluster.isEmpty() ? find(info, "run_id") : cluster, 0);
    }

    private Path ledgers() {
        return state.toAbsolutePath().resolveSibling("imported-keys");
    }

    private Ledger ledger(Way way, int number, int there) throws IOException {
        return Ledger.open(ledgers(), new Way(way.from().in(number), way.to().in(there)));
    }

    /// False if the folder cannot be written. Keys are copied all the same, unless some are to be deleted.
    private boolean canKeepLedgers() throws MigrationException {
        try {
            Ledger.prepare(ledgers());
            return true;
        } catch (IOException failure) {
            String why = ledgers() + " cannot be written, so keys that the source drops are not found: give --state a"
                    + " file in a writable folder";
            if (isPruning) throw new MigrationException(why, failure);
            out.println(why);
            return false;
        }
    }

    /// The databases that earlier imports have copied. The source does not name those that are empty now.
    private List<Integer> copiedBefore(Way way) throws IOException {
        return Ledger.ways(ledgers()).values().stream()
                .filter(its -> its.from().isOfServer(way.from()) && its.from().database() != Way.LIBRARIES)
                .filter(its ->
                        its.to().is(way.to().in(to.database().orElse(its.from().database()))))
                .map(its -> its.from().database())
                .toList();
    }

    private boolean run(
            Source source, Target target, int number, String process, Leftovers leftovers, @Nullable Ledger ledger)
            throws IOException {
        var expiry = new Expiry(source.client(), target);
        var copy = new KeyCopy(source.client(), target, expiry, leftovers, ledger);
        var dropped = new Dropped("keys", isPruning, out);
        var judge = new DroppedKeys(source.client(), target, dropped);
        if (ledger != null && ledger.isOfStranger(judge)) dropped.doubt();
        String database = number == 0 ? "" : "/" + number;
        var bookmark = new Bookmark(state, from.withoutDatabase() + database + " " + process + " -> " + to);
        long began = System.nanoTime();
        copyAll(source, copy, bookmark);
        out.printf(
                Locale.ROOT,
                "copied %,d keys, %,d bytes, in %.1f s%n",
                copy.keyCount(),
                copy.byteCount(),
                (System.nanoTime() - began) / 1e9);
        if (ledger != null) ledger.review(judge);
        boolean isNoneDropped = dropped.sumUp();
        boolean isSame = new Verification(source, target, expiry, copy, leftovers, out).run(!isNoneDropped);
        if (ledger != null
                && ledger.isNew()
                && number(target.ask("DBSIZE")) > number(source.client().ask("DBSIZE"))) {
            out.println("the other keys here stay: " + ledgers() + " knows no earlier import from this source");
        }
        bookmark.remove();
        return isSame && isNoneDropped;
    }

    private void copyAll(Source source, KeyCopy copy, Bookmark bookmark) throws IOException {
        Bookmark.Place place = bookmark.read();
        long total = number(source.client().ask("DBSIZE"));
        if (place.keyCount() > 0) {
            out.printf(Locale.ROOT, "continuing after the first %,d keys%n", place.keyCount());
        }
        var progress = new Progress(out, isTerminal, Math.max(1, total - place.keyCount()), "keys");
        // At least once: cursor 0 means both the beginning and the end of `SCAN`.
        do {
            Portion portion = source.portion(place.cursor());
            copy.begin(portion.keys());
            if (place.keyCount() > 0) bookmark.write(place); // all keys in front of this portion have arrived
            place = new Bookmark.Place(
                    portion.next(), place.keyCount() + portion.keys().size());

            progress.advance(portion.keys().size(), "");
        } while (!place.cursor().equals("0"));
        copy.finish();
        progress.close();
    }

    private static long number(@Nullable Object answer) {
        return answer instanceof Long number ? number : 0;
    }

    private static String text(@Nullable Object answer) {
        return answer instanceof String text ? text : "";
    }

    /// The value of a field of `INFO`; empty if it is missing.
    static String find(String info, String name) {
        Matcher line =
                Pattern.compile("^" + name + ":(\\S*)", Pattern.MULTILINE).matcher(info);
        return line.find() ? line.group(1) : "";
    }
}
