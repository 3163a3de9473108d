package io.quorate.cli.migration;

import java.io.PrintWriter;
import java.util.HexFormat;
import java.util.Locale;

/// Lists the keys or libraries that the source has dropped, and that the target has as they were copied.
final class Dropped {
    private final String noun;
    private final PrintWriter out;
    private boolean isPruning;
    private long remainingCount;
    private long deletedCount;

    /// @param noun what is listed, in the plural
    /// @param isPruning whether they are to be deleted
    Dropped(String noun, boolean isPruning, PrintWriter out) {
        this.noun = noun;
        this.isPruning = isPruning;
        this.out = out;
    }

    boolean isPruning() {
        return isPruning;
    }

    /// Keeps this run from deleting anything, because the source may not be the one from which they were copied.
    void doubt() {
        out.println("the source is another process than at the last import, and has none of the " + noun
                + " that were copied then. It may be another server, so this run deletes none of them");
        isPruning = false;
    }

    void remains(String name) {
        remainingCount++;
        out.println("dropped at the source, still here: " + printable(name));
    }

    /// @param why the reason why it was not deleted
    void remains(String name, String why) {
        remains(name);
        out.println("  not deleted: " + why);
    }

    void deleted(String name) {
        deletedCount++;
        out.println("dropped at the source, deleted here: " + printable(name));
    }

    /// Prints the sums.
    ///
    /// @return whether none remains
    boolean sumUp() {
        if (deletedCount > 0) out.printf(Locale.ROOT, "pruned %s: %,d%n", noun, deletedCount);
        if (remainingCount == 0) return true;
        out.printf(
                Locale.ROOT,
                "%s that were dropped at the source and are unchanged here: %,d; run again with --prune to delete them%n",
                noun,
                remainingCount);
        return false;
    }

    /// A name on one line, with the escapes of `redis-cli`.
    static String printable(String name) {
        var text = new StringBuilder();
        for (int i = 0; i < name.length(); i++) {
            char next = name.charAt(i);
            if (next == '\\') text.append("\\\\");
            else if (next >= ' ' && next <= '~') text.append(next);
            else text.append("\\x").append(HexFormat.of().toHexDigits((byte) next));
        }
        return text.toString();
    }
}
