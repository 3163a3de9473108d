package io.quorate.server.config;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;

/// Reads configuration from a file, then from `key=value` on the command line, which overrides the file.
public final class Sources {

    private Sources() {}

    /// Adds the settings of a HOCON file.
    ///
    /// @throws ConfigurationException if the file cannot be read, a key is unknown, or a value is invalid
    public static Configuration file(Configuration base, Path file) {
        Configuration result = base;
        List<UserLine> users = new ArrayList<>();
        for (Map.Entry<String, String> entry :
                SettingsFile.read(file, users::add).entrySet()) {
            result = set(result, entry.getKey(), entry.getValue());
        }
        return result.withUsers(users).readFrom(file);
    }

    /// Adds one `key=value`.
    ///
    /// @throws ConfigurationException if it has another form, the key is unknown, or the value is invalid
    public static Configuration set(Configuration base, String assignment) {
        int equals = assignment.indexOf('=');
        if (equals < 1) throw new ConfigurationException("--set: " + assignment + " (must be key=value)");
        return set(base, assignment.substring(0, equals).strip(), assignment.substring(equals + 1));
    }

    private static Configuration set(Configuration base, String name, String value) {
        if (name.equals("user")) {
            return base.withUsers(List.of(UserLine.ofSettings(UserLine.COMMAND_LINE, "user " + value)));
        }
        return base.with(find(name), value);
    }

    /// The key with a name.
    ///
    /// @throws ConfigurationException if there is none; the message names the nearest key
    static Key<?> find(String name) {
        List<Key<?>> keys = Keys.all();
        for (Key<?> key : keys) if (key.name().equals(name)) return key;
        if (name.equals("bind"))
            throw new ConfigurationException("bind: unknown key (the key is host, with one address)");
        Key<?> nearest = keys.stream()
                .min(Comparator.comparingInt(key -> distance(name, key.name())))
                .orElseThrow();
        throw new ConfigurationException(name + ": unknown key (the nearest key is " + nearest.name()
                + "; see docs/reference/configuration.md)");
    }

    /// The number of letters to change, insert or delete (Levenshtein 1966).
    private static int distance(String a, String b) {
        int[] row = new int[b.length() + 1];
        for (int j = 0; j <= b.length(); j++) row[j] = j;
        for (int i = 1; i <= a.length(); i++) {
            int diagonal = row[0];
            row[0] = i;
            for (int j = 1; j <= b.length(); j++) {
                int change = diagonal + (a.charAt(i - 1) == b.charAt(j - 1) ? 0 : 1);
                diagonal = row[j];
                row[j] = Math.min(change, Math.min(row[j], row[j - 1]) + 1);
            }
        }
        return row[b.length()];
    }
}
