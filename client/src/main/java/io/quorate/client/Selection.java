package io.quorate.client;

import java.io.Serializable;
import org.jspecify.annotations.Nullable;

/// The keys of a bulk read: those of a table, those that match a pattern, or those that do both.
///
/// @param table null for all tables
/// @param pattern as for `SCAN MATCH`, about the whole key
public record Selection(@Nullable String table, String pattern) implements Serializable {
    /// The keys of a table. Those of `default` are the keys that belong to no other table.
    public static Selection table(String name) {
        return new Selection(name, "*");
    }

    /// The keys that match a pattern, in whichever table.
    public static Selection keys(String pattern) {
        return new Selection(null, pattern);
    }

    /// The same table with another pattern.
    public Selection matching(String pattern) {
        return new Selection(table, pattern);
    }

    /// The pattern that matches exactly this text. With `*` behind it, it matches a prefix.
    public static String literal(String text) {
        return text.replaceAll("[\\\\*?\\[\\]]", "\\\\$0");
    }
}
