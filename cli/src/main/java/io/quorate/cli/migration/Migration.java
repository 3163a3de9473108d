package io.quorate.cli.migration;

import io.quorate.cli.progress.Progress;
import io.quorate.server.client.RespClient;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.Locale;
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
/// @param state file for the progress
/// @param isTerminal whether printed text can be overwritten
public record Migration(
        Server from, Server to, Databases.Choice choice, Path state, boolean isTerminal, PrintWriter out) {
    private static final int LEFTOVER_NAMES_MAX = 100_000;

    /// @return whether all keys and libraries exist at the target, and all compared samples are equal
    public boolean run() throws IOException {
        try {
            return copyAndVerify();
        } catch (IOException failure) {
            if (failure instanceof MigrationException) throw failure;
            throw new MigrationException(
                    from + " has stopped answering: " + failure.getMessage()
                            + "; run the same command again to continue",
                    failure);
        }
    }

    private boolean copyAndVerify() throws IOException {
        String about;
        Databases databases;
        try (RespClient source = from.connect(0)) {
            about = text(source.ask("INFO"));
            databases = Databases.of(source, about, choice);
        }
        String process = find(about, "run_id");
        try (var target = new Target(to, 0)) {
            if (!process.isEmpty() && process.equals(find(text(target.ask("INFO")), "run_id"))) {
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
        for (int number : databases.chosen().keySet()) {
            if (databases.chosen().size() > 1) out.println("database " + number + ":");
            try (var source = new Source(from, number);
                    var target = new Target(to, to.database().orElse(number))) {
                isSame &= run(source, target, number, process, leftovers);
            }
        }
        try (RespClient source = from.connect(0);
                var target = new Target(to, 0)) {
            isSame &= LibraryCopy.run(source, target, out);
        }
        leftovers.lines().forEach(out::println);
        if (!databases.others().isEmpty()) {
            out.println("not copied, as asked: " + databases.others());
        }
        return isSame && leftovers.refusalCount() == 0;
    }

    private boolean run(Source source, Target target, int number, String process, Leftovers leftovers)
            throws IOException {
        var expiry = new Expiry(source.client(), target);
        var copy = new KeyCopy(source.client(), target, expiry, leftovers);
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
        boolean isSame = new Verification(source, target, expiry, copy, leftovers, out).run();
        bookmark.remove();
        return isSame;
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
            copy.copy(portion.keys());
            place = new Bookmark.Place(
                    portion.next(), place.keyCount() + portion.keys().size());
            if (!portion.isLast()) bookmark.write(place);
            progress.advance(portion.keys().size(), "");
        } while (!place.cursor().equals("0"));
        progress.close();
    }

    private static long number(@Nullable Object answer) {
        return answer instanceof Long number ? number : 0;
    }

    private static String text(@Nullable Object answer) {
        return answer instanceof String text ? text : "";
    }

    /// The value of a field of `INFO`; empty if it is missing.
    private static String find(String info, String name) {
        Matcher line =
                Pattern.compile("^" + name + ":(\\S*)", Pattern.MULTILINE).matcher(info);
        return line.find() ? line.group(1) : "";
    }
}
