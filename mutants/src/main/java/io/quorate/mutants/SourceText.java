package io.quorate.mutants;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.BitSet;
import java.util.List;
import java.util.regex.Pattern;

/// The lines of a source file: they identify mutants, and show where none is planted.
final class SourceText {
    /// A broken invariant stops the shard, and no test can break one.
    private static final Pattern BROKEN_INVARIANT =
            Pattern.compile("\\bthrow new (IllegalStateException|ReplicaDamage|AssertionError)\\b");

    private static final Pattern CONDITION =
            Pattern.compile(" when | \\? | && | \\|\\| |\\b(if|for|while) \\(|[<>=]= | [<>] ");

    private static final Pattern EXIT = Pattern.compile("\\b(return|continue|yield)\\b");

    /// Most lines from a guard's `if` to its exit: a refusal may be sent in between.
    private static final int GUARD_LINES_MAX = 3;

    private final List<String> lines;

    /// Lines in which no mistake is planted.
    private final BitSet isLeftOut = new BitSet();

    private SourceText(List<String> lines) {
        this.lines = lines;
        for (int line = 1; line <= lines.size(); line++) {
            String text = text(line);
            if (text.startsWith("throw ") || text.startsWith("Invariant.check(")) leaveOutStatement(line);
            // Fault points do nothing in production.
            if (text.contains(".strikes(")) isLeftOut.set(line);
            if (BROKEN_INVARIANT.matcher(text).find()) leaveOutCondition(line);
        }
    }

    static SourceText read(Path file) throws IOException {
        return new SourceText(Files.readAllLines(file));
    }

    /// @param line from 1
    String text(int line) {
        return lines.get(line - 1).strip();
    }

    boolean isLeftOut(int line) {
        return isLeftOut.get(line);
    }

    /// True if a line begins an `if` that leaves at once, as one does that drops or refuses something.
    boolean isGuard(int line) {
        if (!text(line).startsWith("if (")) return false;
        boolean hasBlock = false;
        for (int at = line; at <= Math.min(lines.size(), line + GUARD_LINES_MAX); at++) {
            String text = text(at);
            if (at > line && (text.startsWith("}") || text.startsWith("if ("))) return false;
            if (EXIT.matcher(text).find()) return true;
            hasBlock |= text.endsWith("{");
            if (!hasBlock && text.endsWith(";")) return false;
        }
        return false;
    }

    /// True if a line holds a `case` without a condition: conditions in its bytecode are the compiler's.
    boolean isPlainCase(int line) {
        String text = text(line);
        return text.startsWith("case ") && !CONDITION.matcher(text).find();
    }

    /// Leaves out a statement that only builds a message, or checks an invariant.
    private void leaveOutStatement(int first) {
        int line = first;
        isLeftOut.set(line);
        while (!text(line).endsWith(";") && line < lines.size()) isLeftOut.set(++line);
    }

    /// Leaves out the check of an invariant: the lines from the `if` to the `throw`.
    private void leaveOutCondition(int last) {
        int line = last;
        while (line > 1 && !text(line).startsWith("if (") && last - line < 4) line--;
        if (text(line).startsWith("if (")) isLeftOut.set(line, last + 1);
    }
}
