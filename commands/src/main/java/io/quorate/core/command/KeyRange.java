package io.quorate.core.command;

import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/// Keys among a command's arguments that are used in the same way: a key specification of Redis 7.
///
/// Places are indices of arguments; the command's name is at 0.
///
/// @param first place of the first key, at least 1
/// @param last place of the last key; negative: counted from the end, -1 being the last argument
/// @param step 1 for keys alone, 2 for keys and values in turn
/// @param uses how the command uses the keys
/// @param notes more about the uses; may be empty
/// @param search how the keys are found, if not at fixed places
/// @param usesOf how one request uses the keys, if the other arguments decide that
/// @see <a href="https://redis.io/docs/latest/develop/reference/key-specs/">Redis, "Command key specifications"</a>
public record KeyRange(
        int first,
        int last,
        int step,
        Set<Use> uses,
        String notes,
        Search search,
        Optional<Function<byte[][], Set<Use>>> usesOf) {
    private static final int[] NOWHERE = {};

    /// How keys are found.
    public sealed interface Search {
        /// The keys are at the places given by `first`, `last` and `step`.
        record Regular() implements Search {}

        /// An argument gives the number of keys, which begin at `first`.
        ///
        /// @param countPlace place of that argument
        record Counted(int countPlace) implements Search {}

        /// Keys follow a word.
        ///
        /// @param word upper case
        /// @param from the first place where the word may be
        /// @param part keys are the first of so many equal parts of the arguments behind the word; 0 for one
        ///     key
        record Keyword(String word, int from, int part) implements Search {}

        /// A key follows an option of `SORT`, at any place. Redis calls this kind unknown.
        ///
        /// @param option upper case
        record Behind(String option) implements Search {}

        /// Keys are formed from stored data, by the patterns that follow options of `SORT`: see [Command#patternsOf].
        ///
        /// @param options upper case
        record Formed(List<String> options) implements Search {}
    }

    /// How a command uses a key: one of the first four, and any of the others, which concern the user's data.
    public enum Use {
        /// Reads and writes the value.
        RW,
        /// Reads the value, or something about it.
        RO,
        /// Overwrites the value without reading it.
        OW,
        /// Removes the key without reading the value.
        RM,
        /// The user's data is returned, copied or otherwise used.
        ACCESS,
        /// The user's data is changed, and the new value may depend on the old.
        UPDATE,
        /// New data is added; existing data is not changed.
        INSERT,
        /// Data is deleted.
        DELETE,
        /// Further uses depend on the arguments.
        VARIABLE_FLAGS,
        /// The argument is no key, but belongs to a slot as a key does.
        NOT_KEY;

        /// The use as `COMMAND` prints it.
        public String printed() {
            return compareTo(RM) <= 0 ? name() : name().toLowerCase(Locale.ROOT);
        }
    }

    public KeyRange {
        uses = Collections.unmodifiableSet(EnumSet.copyOf(uses));
    }

    /// Keys at fixed places.
    public KeyRange(int first, int last, int step, Set<Use> uses, String notes) {
        this(first, last, step, uses, notes, new Search.Regular(), Optional.empty());
    }

    /// A key whose use depends on the other arguments.
    ///
    /// @param usesOf how a request uses the key
    public static KeyRange variable(int place, String notes, Function<byte[][], Set<Use>> usesOf) {
        Set<Use> any = EnumSet.of(Use.RW, Use.ACCESS, Use.UPDATE, Use.VARIABLE_FLAGS);
        return new KeyRange(place, place, 1, any, notes, new Search.Regular(), Optional.of(usesOf));
    }

    /// A single key.
    public static KeyRange one(int place, Use... uses) {
        return every(place, place, 1, uses);
    }

    /// Every argument.
    public static KeyRange all(Use... uses) {
        return every(1, -1, 1, uses);
    }

    /// Every argument from a place on.
    public static KeyRange allFrom(int first, Use... uses) {
        return every(first, -1, 1, uses);
    }

    /// Every second argument, with a value after each key.
    public static KeyRange allWithValues(Use... uses) {
        return every(1, -1, 2, uses);
    }

    /// Keys whose number is given by the argument before them.
    public static KeyRange counted(int countPlace, Use... uses) {
        return new KeyRange(
                countPlace + 1,
                0,
                1,
                EnumSet.copyOf(List.of(uses)),
                "",
                new Search.Counted(countPlace),
                Optional.empty());
    }

    /// Keys that are not at fixed places.
    public static KeyRange found(Search search, String notes, Use... uses) {
        return new KeyRange(0, 0, 1, EnumSet.copyOf(List.of(uses)), notes, search, Optional.empty());
    }

    /// The same keys, with notes about their uses.
    public KeyRange noting(String text) {
        return new KeyRange(first, last, step, uses, text, search, usesOf);
    }

    private static KeyRange every(int first, int last, int step, Use... uses) {
        return new KeyRange(first, last, step, EnumSet.copyOf(List.of(uses)), "");
    }

    /// True if the command reads more of the keys than their existence, type and deadline.
    boolean readsValues() {
        return uses.contains(Use.RW) || uses.contains(Use.RO) && uses.contains(Use.ACCESS);
    }

    /// True if this is one key at a fixed place: the most common case, checked for every request.
    public boolean isOneKey() {
        return first == last && first > 0; // a key that is found otherwise has neither
    }

    /// How a request uses the keys.
    public Set<Use> usesIn(byte[][] arguments) {
        return usesOf.isEmpty() ? uses : usesOf.get().apply(arguments);
    }

    /// The places of the keys in a request. None if the arguments are invalid: the command then refuses them.
    public int[] placesIn(byte[][] arguments) {
        return switch (search) {
            case Search.Regular _ ->
                places(first, Math.floorDiv((last < 0 ? arguments.length + last : last) - first, step) + 1, step);
            case Search.Counted(int countPlace) -> {
                if (countPlace >= arguments.length) yield NOWHERE;
                byte[] count = arguments[countPlace];
                if (!Numbers.isInteger(count, 0, count.length)) yield NOWHERE;
                long keyCount = Numbers.integer(count, 0, count.length);
                yield keyCount < 0 || keyCount > (arguments.length - first) / step
                        ? NOWHERE
                        : places(first, (int) keyCount, step);
            }
            case Search.Keyword(String word, int from, int part) -> {
                int at = from;
                while (at < arguments.length && !Execution.says(arguments[at], word)) at++;
                int behind = arguments.length - at - 1;
                yield places(at + 1, part == 0 ? Math.min(1, behind) : behind / part, 1);
            }
            case Search.Behind(String option) -> {
                List<Integer> found = SortOptions.placesBehind(option, arguments);
                yield found.isEmpty() ? NOWHERE : new int[] {found.getLast()}; // the last one counts
            }
            case Search.Formed _ -> NOWHERE;
        };
    }

    private static int[] places(int from, int count, int distance) {
        int[] places = new int[Math.max(0, count)];
        for (int i = 0; i < count; i++) places[i] = from + i * distance;
        return places;
    }
}
