package io.quorate.cli.migration;

import io.quorate.cli.rdb.CommandReader.Step;
import io.quorate.core.command.Command;
import io.quorate.core.command.CommandLimits;
import io.quorate.core.command.CommandTable;
import io.quorate.core.command.KeyRange;
import io.quorate.core.command.catalog.DataCommands;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/// Rules for replaying the commands that Redis logs.
final class Steps {
    private static final CommandTable KNOWN = new CommandTable(DataCommands.all(CommandLimits.of(Integer.MAX_VALUE)));

    /// Commands that change no key. The last notes a token of `XADD IDMP`.
    private static final Set<String> IDLE = Set.of("PING", "REPLCONF", "PUBLISH", "SPUBLISH", "XIDMPRECORD");

    /// Commands that are about more than keys, and cannot be part of a transaction.
    private static final Set<String> ALONE = Set.of("FLUSHALL", "FLUSHDB", "SWAPDB", "FUNCTION", "SCRIPT");

    private Steps() {}

    /// Drops the commands that the target does not need, and rewrites the others for it.
    static List<Step> needed(List<Step> steps, Targets targets) {
        List<Step> needed = new ArrayList<>(steps.size());
        for (Step step : steps) {
            if (IDLE.contains(step.name())) continue;
            int other = otherDatabase(step);
            boolean isOfAll = isAlone(step) && !step.name().equals("FLUSHDB");
            if (isOfAll || targets.takes(step.database()) || other >= 0 && targets.takes(other))
                needed.add(plain(step));
        }
        return needed;
    }

    private static Step plain(Step step) {
        // The condition has held at the source.
        if (step.name().equals("PEXPIREAT") && step.words().size() > 3)
            return new Step(step.database(), step.words().subList(0, 3));
        if (!step.name().equals("XADD") && !step.name().equals("RESTORE-ASKING")) return step;
        List<String> words = new ArrayList<>(step.words());
        if (!step.name().equals("XADD")) words.set(0, "RESTORE");
        // A logged entry has its id, which these options exclude.
        for (int at = 2; step.name().equals("XADD") && at + 2 < words.size(); at++) {
            String word = words.get(at).toUpperCase(Locale.ROOT);
            if (word.equals("IDMP") || word.equals("IDMPAUTO"))
                words.subList(at, at + (word.equals("IDMP") ? 3 : 2)).clear();
            if (word.startsWith("IDMP")
                    || word.matches("[0-9]+-[0-9]+") && !words.get(at - 1).matches("(?i)[=~]|MINID")) break;
        }
        return new Step(step.database(), words);
    }

    /// True for a command that may change keys, by its name.
    static boolean mayWrite(String name) {
        Command command = KNOWN.find(Export.bytes(name));
        return command != null
                && (command.mayWrite() || command.subcommands().stream().anyMatch(Command::mayWrite));
    }

    static boolean isAlone(Step step) {
        return ALONE.contains(step.name());
    }

    /// The database to which `MOVE` or `COPY` writes; negative for other commands.
    static int otherDatabase(Step step) {
        int at = step.name().equals("MOVE")
                ? 2
                : step.name().equals("COPY") ? HeldDeadlines.behind("DB", step.words(), 3) : 0;
        return at > 0 && at < step.words().size() && step.words().get(at).matches("[0-9]{1,9}")
                ? Integer.parseInt(step.words().get(at))
                : -1;
    }

    /// The keys that a command may write; of a command that Quorate lacks, its first argument.
    static List<String> keysOf(Step step) {
        List<String> words = step.words();
        if (isAlone(step) || words.size() < 2) return List.of();
        if (step.name().startsWith("EVAL") && words.size() > 2 && words.get(2).matches("[0-9]{1,9}")) {
            return words.stream().skip(3).limit(Integer.parseInt(words.get(2))).toList();
        }
        byte[][] arguments = words.stream()
                .map(word -> word.getBytes(StandardCharsets.ISO_8859_1))
                .toArray(byte[][]::new);
        Command found = KNOWN.find(arguments[0]);
        Command command = found == null ? null : CommandTable.resolve(found, arguments);
        if (command == null || !command.accepts(arguments.length)) return List.of(words.get(1));
        return command.keys().stream()
                .filter(range -> !range.usesIn(arguments).contains(KeyRange.Use.RO))
                .flatMap(range -> Arrays.stream(range.placesIn(arguments)).mapToObj(words::get))
                .toList();
    }

    /// True for a command that Quorate lacks, so that its keys are a guess.
    static boolean isUnknown(Step step) {
        return !step.name().startsWith("EVAL") && KNOWN.find(Export.bytes(step.name())) == null;
    }

    /// Takes the keys of a command with their databases.
    interface KeyReader {
        void take(int database, String key) throws IOException;
    }

    /// Reads those keys of a command that lie in databases which are copied.
    static void forEachKey(Step step, Targets targets, KeyReader reader) throws IOException {
        List<String> keys = keysOf(step);
        int other = otherDatabase(step);
        if (other >= 0 && !keys.isEmpty() && targets.takes(other)) reader.take(other, keys.getLast());
        if (!targets.takes(step.database()) || other >= 0 && step.name().equals("COPY")) return;
        for (String key : keys) reader.take(step.database(), key);
    }
}
