package io.quorate.core.command.hash;

import io.quorate.core.collection.Members;
import io.quorate.core.command.Errors;
import io.quorate.core.command.Execution;
import io.quorate.core.command.Numbers;
import io.quorate.core.command.Refusal;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// The arguments of `HGETEX` and `HSETEX` behind the key, in any order.
final class FieldOptions {
    private final Execution execution;
    private final boolean isSetting;
    private @Nullable List<byte[]> words;
    private OptionalLong deadlineMillis = OptionalLong.empty();

    /// `PERSIST` of `HGETEX`, or `KEEPTTL` of `HSETEX`.
    private boolean hasWordForNoTime;

    private Optional<Boolean> wantsFields = Optional.empty();
    private Optional<Boolean> wantsKey = Optional.empty();

    /// @param isSetting true for `HSETEX`
    /// @throws Refusal if the arguments are invalid
    FieldOptions(Execution execution, boolean isSetting) {
        this.execution = execution;
        this.isSetting = isSetting;
        for (int at = 2; at < execution.count(); ) at = take(at) + 1;
        if (words == null) throw new Refusal("ERR missing FIELDS argument");
    }

    /// @return index of the option's last word
    private int take(int at) {
        String word = Errors.quoted(execution.argument(at));
        String option = word.toUpperCase(Locale.ROOT);
        if (option.equals("FIELDS")) return takeFields(at);
        if (option.matches("[EP]X(AT)?")) {
            requireNoTime();
            if (at + 1 == execution.count()) throw new Refusal("ERR missing expire time");
            deadlineMillis = OptionalLong.of(FieldExpiry.deadline(
                    execution,
                    at + 1,
                    isSetting ? "hsetex" : "hgetex",
                    option.startsWith("E") ? 1000 : 1,
                    !option.endsWith("AT")));
            return at + 1;
        }
        if (option.equals(wordForNoTime())) {
            requireNoTime();
            hasWordForNoTime = true;
        } else if (isSetting && option.matches("F[NX]X")) {
            if (wantsFields.isPresent()) throw new Refusal("ERR Only one of FXX or FNX arguments can be specified");
            wantsFields = Optional.of(option.equals("FXX"));
        } else if (isSetting && option.matches("[NX]X") && wantsKey.isEmpty()) {
            wantsKey = Optional.of(option.equals("XX"));
        } else {
            throw new Refusal("ERR unknown argument: " + word);
        }
        return at;
    }

    private String wordForNoTime() {
        return isSetting ? "KEEPTTL" : "PERSIST";
    }

    private void requireNoTime() {
        if (deadlineMillis.isEmpty() && !hasWordForNoTime) return;
        throw new Refusal("ERR Only one of EX, PX, EXAT, PXAT or " + wordForNoTime() + " arguments can be specified");
    }

    private int takeFields(int at) {
        if (words != null) throw new Refusal("ERR FIELDS keyword specified multiple times");
        if (at + 2 >= execution.count())
            throw new Refusal("ERR FIELDS requires at least numfields and one field argument");
        byte[] number = execution.argument(at + 1);
        long count = Numbers.isInteger(number, 0, number.length) ? execution.integer(at + 1) : 0;
        if (count < 1 || count > Integer.MAX_VALUE) throw new Refusal("ERR invalid number of fields");
        long end = at + 2 + count * (isSetting ? 2 : 1);
        if (end > execution.count()) throw new Refusal("ERR wrong number of arguments");
        words = Arrays.asList(execution.arguments()).subList(at + 2, (int) end);
        return (int) end - 1;
    }

    List<byte[]> fields() {
        List<byte[]> all = Objects.requireNonNull(words);
        return isSetting
                ? IntStream.range(0, all.size() / 2)
                        .mapToObj(i -> all.get(2 * i))
                        .toList()
                : all;
    }

    /// The value for one of the [#fields] of `HSETEX`.
    byte[] value(int index) {
        return Objects.requireNonNull(words).get(2 * index + 1);
    }

    OptionalLong deadlineMillis() {
        return deadlineMillis;
    }

    boolean persists() {
        return hasWordForNoTime && !isSetting;
    }

    boolean keepsDeadlines() {
        return hasWordForNoTime && isSetting;
    }

    /// True if the key and all fields exist, or do not exist, as the options ask.
    boolean admit(Members hash) {
        if (wantsKey.isPresent() && wantsKey.get() != hash.count() > 0) return false;
        return wantsFields
                .map(exists -> fields().stream().allMatch(field -> hash.has(field) == exists))
                .orElse(true);
    }
}
