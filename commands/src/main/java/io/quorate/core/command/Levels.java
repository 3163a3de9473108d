package io.quorate.core.command;

import io.quorate.core.table.ReadLevel;
import io.quorate.core.table.TableOptions;
import java.util.Locale;

/// Consistency levels in the words of clients.
public final class Levels {
    private static final String WAY_OUT = ": use linearizable, causal or eventual";

    private Levels() {}

    /// Parses a consistency level.
    ///
    /// @throws Refusal if the level is unknown
    public static ReadLevel parse(byte[] word) {
        String level = Errors.quoted(word);
        return switch (level.toLowerCase(Locale.ROOT)) {
            case "linearizable" -> ReadLevel.LINEARIZABLE;
            case "eventual" -> ReadLevel.EVENTUAL;
            case "causal" -> ReadLevel.CAUSAL;
            case "one", "quorum", "all", "local_quorum" ->
                throw new Refusal("ERR level '" + level + "' is for one operation on a leaderless table, as in" + " AT "
                        + level + " GET key" + WAY_OUT);
            default ->
                throw new Refusal(
                        "ERR level '" + level + "' (must be linearizable, causal or eventual); one, quorum and all are"
                                + " for single operations on leaderless tables");
        };
    }

    /// The word for a level.
    public static String word(ReadLevel level) {
        return TableOptions.word(level);
    }
}
