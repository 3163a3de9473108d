package io.quorate.mutants;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/// Mutants that behave like the product, or branches that no storm can take, each with the reason.
///
/// In the file, the key of a mutant is followed by its reason, indented. Lines that begin with `#` are comments.
final class Equivalents {
    private final Map<String, String> reasons = new LinkedHashMap<>();

    /// @throws IllegalArgumentException if a key has no reason, or a reason no key
    static Equivalents read(Path file) throws IOException {
        Equivalents equivalents = new Equivalents();
        String key = "";
        for (String line : Files.readAllLines(file)) {
            if (line.isBlank() || line.startsWith("#")) continue;
            if (!line.startsWith(" ")) {
                equivalents.demandReason(key);
                key = line.strip();
                equivalents.reasons.put(key, "");
            } else if (key.isEmpty()) {
                throw new IllegalArgumentException(file + ": a reason without a mutant: " + line.strip());
            } else {
                equivalents.reasons.merge(key, line.strip(), (before, more) -> (before + " " + more).strip());
            }
        }
        equivalents.demandReason(key);
        return equivalents;
    }

    boolean has(Mutant mutant) {
        return reasons.containsKey(mutant.key());
    }

    /// Keys of mutants that no longer exist, because their code has changed.
    ///
    /// @param all all mutants of some rooms; keys of other rooms are ignored
    List<String> stale(Collection<Mutant> all) {
        Set<String> keys = all.stream().map(Mutant::key).collect(Collectors.toSet());
        Set<String> rooms = all.stream().map(Mutant::room).collect(Collectors.toSet());
        return reasons.keySet().stream()
                .filter(key ->
                        rooms.contains(key.substring(0, key.lastIndexOf('.', key.indexOf(' ')))) && !keys.contains(key))
                .toList();
    }

    private void demandReason(String key) {
        if (!key.isEmpty() && reasons.getOrDefault(key, "").isEmpty()) {
            throw new IllegalArgumentException("no reason why this mutant is equivalent: " + key);
        }
    }
}
