package io.quorate.core.command;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// The options of `SORT key ...`, in any order; if one is repeated, the last counts.
///
/// @param by pattern of the weights by which elements are compared; null to compare the elements themselves
/// @param isSorted whether the elements are sorted at all
/// @param from number of elements to skip
/// @param count most elements to return; negative for all
/// @param patterns patterns of the values to return for each element; empty to return the element itself
/// @param destinationPlace index of the argument that names the key for the result; 0 to return the result
public record SortOptions(
        @Nullable KeyPattern by,
        boolean isSorted,
        boolean isDescending,
        boolean isOfText,
        long from,
        long count,
        List<KeyPattern> patterns,
        int destinationPlace) {
    private static final List<String> WITH_ARGUMENT = List.of("BY", "GET", "STORE");

    /// @param mayStore whether `STORE` is an option
    /// @throws Refusal if an option is unknown
    public static SortOptions of(Execution execution, boolean mayStore) {
        KeyPattern by = null;
        boolean isSorted = true;
        boolean isDescending = false;
        boolean isOfText = false;
        long from = 0;
        long count = -1;
        List<KeyPattern> patterns = new ArrayList<>();
        int destinationPlace = 0;
        for (int place = 2; place < execution.count(); place++) {
            int left = execution.count() - place - 1;
            if (execution.says(place, "ASC")) {
                isDescending = false;
            } else if (execution.says(place, "DESC")) {
                isDescending = true;
            } else if (execution.says(place, "ALPHA")) {
                isOfText = true;
            } else if (execution.says(place, "LIMIT") && left >= 2) {
                from = execution.integer(++place);
                count = execution.integer(++place);
            } else if (execution.says(place, "STORE") && mayStore && left >= 1) {
                destinationPlace = ++place;
            } else if (execution.says(place, "BY") && left >= 1) {
                by = new KeyPattern(execution.argument(++place));
                if (by.isConstant()) isSorted = false; // a later BY does not undo this, as in Redis
                else requireAllKeys(execution, "BY");
            } else if (execution.says(place, "GET") && left >= 1) {
                requireAllKeys(execution, "GET");
                patterns.add(new KeyPattern(execution.argument(++place)));
            } else {
                throw new Refusal(Errors.SYNTAX);
            }
        }
        return new SortOptions(by, isSorted, isDescending, isOfText, from, count, patterns, destinationPlace);
    }

    /// Keys that are formed from elements are not known before, so the user must be allowed to read all.
    private static void requireAllKeys(Execution execution, String option) {
        if (execution.caller().readsAllKeys(execution.arguments())) return;
        throw new Refusal("ERR " + option + " option of SORT denied due to insufficient ACL permissions.");
    }

    /// True if the command reads keys that are formed from elements.
    public boolean asksOthers() {
        return by != null && !by.isConstant() || patterns.stream().anyMatch(pattern -> !pattern.isConstant());
    }

    /// Indices of the arguments that follow an option in a request.
    ///
    /// @param option an option that has a single argument, upper case
    static List<Integer> placesBehind(String option, byte[][] arguments) {
        List<Integer> places = new ArrayList<>();
        for (int place = 2; place + 1 < arguments.length; place++) {
            if (Execution.says(arguments[place], option)) places.add(place + 1);
            if (Execution.says(arguments[place], "LIMIT")) place += 2;
            else if (WITH_ARGUMENT.stream().anyMatch(is(arguments[place]))) place++;
        }
        return places;
    }

    private static Predicate<String> is(byte[] word) {
        return option -> Execution.says(word, option);
    }

    /// The same options with the members of a set sorted by themselves: an unsorted set would be stored in random
    /// order.
    public SortOptions byThemselves() {
        return new SortOptions(null, true, isDescending, true, from, count, patterns, destinationPlace);
    }

    public boolean isStored() {
        return destinationPlace > 0;
    }

    /// The part of a list that `LIMIT` selects.
    public <T> List<T> limited(List<T> all) {
        int start = Math.clamp(from, 0, all.size());
        int length = (int) (count < 0 ? all.size() : Math.min(count, all.size()));
        return all.subList(start, Math.min(all.size(), start + length));
    }
}
