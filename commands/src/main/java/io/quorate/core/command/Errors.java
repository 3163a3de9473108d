package io.quorate.core.command;

import java.nio.charset.StandardCharsets;
import java.util.Locale;

/// Error texts that several commands share, to the letter as in Redis 7.4.
public final class Errors {
    /// The way out for a request whose keys lie apart; follows the words of Redis.
    public static final String KEYS_TOGETHER = " (give the keys one {hash tag})";

    public static final String SYNTAX = "ERR syntax error";
    public static final String NOT_AN_INTEGER = "ERR value is not an integer or out of range";
    public static final String NOT_A_FLOAT = "ERR value is not a valid float";
    public static final String NO_SUCH_KEY = "ERR no such key";
    public static final String WRONG_TYPE = "WRONGTYPE Operation against a key holding the wrong kind of value";

    /// Most bytes of a client's argument that an error repeats.
    private static final int QUOTED_BYTES_MAX = 128;

    private Errors() {}

    /// True if a reply reports that the outcome of a write is unknown.
    public static boolean isUncertain(Reply reply) {
        return reply instanceof Reply.Error(String text) && text.startsWith("UNCERTAIN ");
    }

    /// True if a reply refuses a request that may succeed later: nothing was done.
    public static boolean isNothingDone(Reply reply) {
        return reply instanceof Reply.Error(String text)
                && (text.startsWith("TRYAGAIN ")
                        || text.startsWith("CLUSTERDOWN ")
                        || text.startsWith("OVERLOADED ")
                        || text.startsWith("BUSY "));
    }

    /// The error for too few or too many arguments.
    ///
    /// @param name as in [Command#name()]
    public static String wrongArity(String name) {
        return "ERR wrong number of arguments for '" + name + "' command";
    }

    /// The error for a command that would read or write more than fits into memory.
    ///
    /// @param name as in [Command#name()]
    /// @param bound "may read at most ... bytes at a time"
    public static String tooLarge(String name, String bound) {
        return "ERR '" + name + "' " + bound + ": split it up";
    }

    /// The error for a time to live that is out of range.
    ///
    /// @param name as in [Command#name()]
    public static String invalidExpireTime(String name) {
        return "ERR invalid expire time in '" + name + "' command";
    }

    /// The error for a container command without a subcommand of the name that was sent.
    ///
    /// @param container as in [Command#name()]
    public static String unknownSubcommand(String container, byte[] subcommand) {
        return "ERR unknown subcommand '" + quoted(subcommand) + "'. Try " + container.toUpperCase(Locale.ROOT)
                + " HELP.";
    }

    /// The error for an option that `SCAN` or one of its kind does not have.
    public static String unknownScanOption(byte[] option) {
        return Execution.says(option, "NOVALUES") ? "ERR NOVALUES option can only be used in HSCAN" : SYNTAX;
    }

    /// A client's argument as an error repeats it: the beginning, up to the first NUL, on one line.
    public static String quoted(byte[] argument) {
        int length = 0;
        while (length < argument.length && length < QUOTED_BYTES_MAX && argument[length] != 0) length++;
        return new String(argument, 0, length, StandardCharsets.UTF_8)
                .replace('\r', ' ')
                .replace('\n', ' ');
    }
}
