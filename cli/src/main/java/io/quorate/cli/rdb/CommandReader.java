package io.quorate.cli.rdb;

import io.quorate.core.wire.MalformedException;
import java.io.EOFException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/// Reads the commands of an append-only file or of a replication stream.
public final class CommandReader {
    /// A command with the database that is selected for it.
    ///
    /// @param words one byte in each character; the first in upper case
    public record Step(int database, List<String> words) {
        public String name() {
            return words.getFirst();
        }
    }

    private final Input input;
    private int database;

    /// @param database the one that is selected at first
    public CommandReader(Input input, int database) {
        this.input = input;
        this.database = database;
    }

    /// The database that is selected behind the commands that were read.
    public int database() {
        return database;
    }

    /// The next command, or all of a transaction; nothing for a `SELECT`.
    ///
    /// @throws DamageException with the place and the reason
    public List<Step> next() throws IOException {
        long position = input.position();
        List<Step> steps = new ArrayList<>(1);
        try {
            boolean isOpen = false;
            do {
                List<String> words = words();
                switch (words.isEmpty() ? "" : words.getFirst()) {
                    case "" -> {}
                    case "MULTI" -> isOpen = true;
                    case "EXEC" -> isOpen = false;
                    case "SELECT" -> database = count(words.getLast());
                    default -> steps.add(new Step(database, words));
                }
            } while (isOpen);
            return steps;
        } catch (MalformedException | EOFException damage) {
            throw new DamageException(
                    "it is damaged in the command at byte " + position + ": " + damage.getMessage(), damage);
        }
    }

    /// @return nothing for an annotation
    private List<String> words() throws IOException {
        String line = input.line();
        if (line.isEmpty() || line.startsWith("#")) return List.of();
        if (!line.startsWith("*")) throw new MalformedException("this is no command");
        List<String> words = new ArrayList<>();
        for (int left = count(line.substring(1)); left > 0; left--) {
            String length = input.line();
            if (!length.startsWith("$")) throw new MalformedException("this is no argument");
            String word = input.text(count(length.substring(1)));
            if (input.next() != '\r' || input.next() != '\n')
                throw new MalformedException("an argument is longer than it says");
            words.add(words.isEmpty() ? word.toUpperCase(Locale.ROOT) : word);
        }
        return words;
    }

    private static int count(String digits) {
        try {
            int count = Integer.parseInt(digits);
            if (count >= 0) return count;
        } catch (NumberFormatException _) {
            // Refused below.
        }
        throw new MalformedException("a count is not a number");
    }
}
