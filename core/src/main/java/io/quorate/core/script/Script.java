package io.quorate.core.script;

import io.quorate.core.command.Errors;
import io.quorate.core.command.Refusal;
import io.quorate.core.wire.Digests;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/// A script as a client sent it.
///
/// @param hash SHA-1 of the source, 40 hexadecimal digits in lower case
/// @param source all bytes, not to be modified
/// @param code the Lua code: the source without a first line that begins with `#!`
/// @param flags the flags of that first line; empty if there is no such line
public record Script(String hash, byte[] source, byte[] code, Optional<Set<Flag>> flags) {
    private static final int HASH_LENGTH = 40;
    private static final long ENTRY_BYTES = 256;

    /// A promise or a wish of a script.
    public enum Flag {
        NO_WRITES,
        ALLOW_OOM,
        ALLOW_STALE,
        NO_CLUSTER,
        ALLOW_CROSS_SLOT_KEYS;

        /// The flag as a script writes it.
        public String word() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }

        /// The flag with a name; empty if there is none.
        public static Optional<Flag> of(String word) {
            return Arrays.stream(values())
                    .filter(flag -> flag.word().equals(word))
                    .findAny();
        }
    }

    /// @throws Refusal if the first line is invalid
    public static Script of(byte[] source) {
        String hash = hash(source);
        boolean hasFirstLine = source.length >= 2 && source[0] == '#' && source[1] == '!';
        if (!hasFirstLine) return new Script(hash, source, source, Optional.empty());
        int end = Library.endOfLine(source);
        if (end == source.length) throw new Refusal("ERR Invalid script shebang");
        Set<Flag> flags = flagsOf(new String(source, 0, end, StandardCharsets.UTF_8));
        // The line's end stays, so that the interpreter counts the lines as the author does.
        return new Script(hash, source, Arrays.copyOfRange(source, end, source.length), Optional.of(flags));
    }

    private static Set<Flag> flagsOf(String line) {
        List<String> words = List.of(line.split(" ", -1));
        if (!words.getFirst().equals("#!lua")) throw refusal("Unexpected engine in script shebang: ", words.getFirst());
        Set<Flag> flags = EnumSet.noneOf(Flag.class);
        for (String option : words.subList(1, words.size())) {
            if (!option.startsWith("flags=")) throw refusal("Unknown lua shebang option: ", option);
            if (option.equals("flags=")) continue;
            for (String word : option.substring("flags=".length()).split(",", -1)) {
                flags.add(Flag.of(word).orElseThrow(() -> refusal("Unexpected flag in script shebang: ", word)));
            }
        }
        return flags;
    }

    private static Refusal refusal(String what, String word) {
        return new Refusal("ERR " + what + Errors.quoted(word.getBytes(StandardCharsets.UTF_8)));
    }

    /// The SHA-1 of some bytes, 40 hexadecimal digits in lower case.
    public static String hash(byte[] bytes) {
        return Digests.sha1Hex(bytes);
    }

    /// The hash that a client names, in any case; empty if the argument has another length.
    static String hashIn(byte[] argument) {
        return argument.length == HASH_LENGTH
                ? new String(argument, StandardCharsets.ISO_8859_1).toLowerCase(Locale.ROOT)
                : "";
    }

    /// The memory of this script in a cache, estimated.
    long bytes() {
        return ENTRY_BYTES + source.length + (flags.isPresent() ? code.length : 0L);
    }

    /// True if the script may write, by its own words.
    boolean mayWrite() {
        return flags.map(its -> !its.contains(Flag.NO_WRITES)).orElse(true);
    }
}
