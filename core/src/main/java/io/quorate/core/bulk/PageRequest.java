package io.quorate.core.bulk;

import io.quorate.core.command.Errors;
import io.quorate.core.command.Refusal;
import io.quorate.core.partition.HashSlot;
import io.quorate.core.store.RowKey;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The arguments of `BULK READ`.
///
/// @param cursor the row at which the page begins; empty for the first page, and for [#END]
/// @param isEnd true if all rows are read, and the leader has to confirm that the tables are unchanged
/// @param pattern one that keys must match besides the token's
/// @param count most keys to look at
/// @param fields the chosen fields of hashes; empty for all
/// @param conditions values that fields of hashes must have
/// @param hasValues false if strings are returned without their values
/// @param ignoresCase true if a name that a hash lacks stands for its fields of that name in another case
/// @param hasDumps true if small values of all types come as `DUMP` has them, with their deadlines
public record PageRequest(
        Token token,
        Optional<RowKey> cursor,
        boolean isEnd,
        int firstSlot,
        int lastSlot,
        byte[] pattern,
        int count,
        Optional<List<byte[]>> fields,
        List<Condition> conditions,
        boolean hasValues,
        boolean ignoresCase,
        int database,
        boolean hasDumps) { // / The name of the command.
    public static final String COMMAND = "bulk|read";

    /// The cursor behind the last page.
    static final String END = "end";

    /// The cursor that begins and ends a read.
    static final String ZERO = "0";

    private static final int COUNT_DEFAULT = 1_000;

    /// Most keys of a page: some hundred microseconds of the shard's time.
    private static final int COUNT_MAX = 2_000;

    /// Most chosen fields, and most conditions: each is searched in each hash.
    private static final int FIELDS_MAX = 1_024;

    /// A field, and the value that it must have.
    public record Condition(byte[] field, byte[] value) {}

    /// @param arguments `BULK READ token cursor` and options
    /// @throws Refusal if they are malformed
    public static PageRequest of(byte[][] arguments) {
        Token token = Token.decode(arguments[2]);
        int firstSlot = 0;
        int lastSlot = HashSlot.COUNT - 1;
        byte[] pattern = Selection.ANY;
        int count = COUNT_DEFAULT;
        Optional<List<byte[]>> fields = Optional.empty();
        List<Condition> conditions = new ArrayList<>();
        boolean hasValues = true;
        boolean ignoresCase = false;
        int database = 0;
        boolean hasDumps = false;
        var words = new Words(arguments, 4);
        while (words.hasNext()) {
            switch (words.option()) {
                case "SLOTS" -> {
                    firstSlot = words.number("the first slot", 0, HashSlot.COUNT - 1);
                    lastSlot = words.number("the last slot", firstSlot, HashSlot.COUNT - 1);
                }
                case "MATCH" -> pattern = words.next();
                case "COUNT" -> count = Math.min(COUNT_MAX, words.number("COUNT", 1, Integer.MAX_VALUE));
                case "FIELDS" -> fields = Optional.of(words.next(words.number("the number of fields", 0, FIELDS_MAX)));
                case "WHERE" -> conditions.add(new Condition(words.next(), words.next()));
                case "NOVALUES" -> hasValues = false;
                case "ANYCASE" -> ignoresCase = true;
                case "DUMPS" -> hasDumps = true;
                case "DB" -> database = words.number("DB", 0, RowKey.DATABASES_MAX - 1);
                default -> throw new Refusal(Errors.SYNTAX);
            }
        }
        if (conditions.size() > FIELDS_MAX) throw new Refusal("ERR WHERE is given more than " + FIELDS_MAX + " times");
        if ((database != 0 || hasDumps) && !token.hasCut())
            throw new Refusal("ERR DB and DUMPS need a token of BULK PLAN ... SNAPSHOT");
        if (hasDumps && (!hasValues || fields.isPresent())) throw new Refusal("ERR DUMPS excludes NOVALUES and FIELDS");
        if (!hasValues && fields.isPresent()) throw new Refusal("ERR NOVALUES and FIELDS exclude each other");
        String word = Errors.quoted(arguments[3]);
        boolean isRow = !word.equals(ZERO) && !word.equals(END);
        return new PageRequest(
                token,
                isRow ? Optional.of(new RowKey(arguments[3])) : Optional.empty(),
                word.equals(END),
                firstSlot,
                lastSlot,
                pattern,
                count,
                hasValues ? fields : Optional.of(List.of()),
                conditions,
                hasValues,
                ignoresCase,
                database,
                hasDumps);
    }

    /// The row at which the page begins.
    ///
    /// @param first the first possible row of the slots
    /// @param end the row behind the slots
    /// @throws Refusal if the cursor is not between them
    public RowKey from(RowKey first, RowKey end) {
        RowKey from = cursor.orElse(first);
        if (first.compareTo(from) <= 0 && from.compareTo(end) < 0) return from;
        throw new Refusal("ERR invalid cursor");
    }

    /// True if a hash meets all conditions.
    public boolean admits(Pairs hash) {
        for (Condition condition : conditions) {
            int at = hash.find(condition.field());
            boolean holds = at >= 0
                    ? hash.is(at, condition.value())
                    : ignoresCase && hash.hasInAnyCase(condition.field(), condition.value());
            if (!holds) return false;
        }
        return true;
    }

    /// True if the answer about a hash depends on its fields.
    public boolean needsFields() {
        return !conditions.isEmpty() || fields.map(chosen -> !chosen.isEmpty()).orElse(true);
    }
}
