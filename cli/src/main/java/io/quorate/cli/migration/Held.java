package io.quorate.cli.migration;

import io.quorate.core.wire.Digests;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A key as the target holds it.
///
/// @param payload the reply to `DUMP`; empty if the key is absent, or was not read in one piece
record Held(String key, Content content, String payload) {
    interface Reader {
        void take(List<Held> keys) throws IOException;
    }

    /// True if the key is absent, or was read in one piece.
    boolean isWhole() {
        return content.isAbsent() || !payload.isEmpty();
    }

    /// The digest of the payload, as a script computes it.
    String sha1() {
        return Digests.sha1Hex(Export.bytes(payload));
    }

    /// Reads keys of any size, some at a time.
    static void forEach(Target target, List<String> keys, Reader reader) throws IOException {
        Batches.cut(keys, target.askEach(keys, "MEMORY", "USAGE"), (some, isLarge) -> {
            long nowMillis = System.currentTimeMillis();
            reader.take(isLarge ? List.of(large(target, some.getFirst(), nowMillis)) : small(target, some, nowMillis));
        });
    }

    /// The two requests that read a key.
    static Stream<String[]> requests(String key) {
        return Stream.of(new String[] {"DUMP", key}, new String[] {"PEXPIRETIME", key});
    }

    /// Reads keys whose values are expected to fit into memory together.
    ///
    /// @param nowMillis as of [Content]
    static List<Held> small(Target target, List<String> keys, long nowMillis) throws IOException {
        List<@Nullable Object> replies =
                target.askAll(keys.stream().flatMap(Held::requests).toList());
        List<Held> all = new ArrayList<>(keys.size());
        for (int i = 0; i < keys.size(); i++) {
            Held held = of(keys.get(i), replies.get(2 * i), replies.get(2 * i + 1), nowMillis);
            all.add(
                    held.content.equals(Content.UNKNOWN)
                            ? inPages(target, held.key, nowMillis).orElse(held)
                            : held);
        }
        return all;
    }

    static Held large(Target target, String key, long nowMillis) throws IOException {
        Optional<Held> held = inPages(target, key, nowMillis);
        return held.isPresent()
                ? held.get()
                : small(target, List.of(key), nowMillis).getFirst();
    }

    /// A key by the replies to its [#requests].
    static Held of(String key, @Nullable Object dump, @Nullable Object deadline, long nowMillis) throws IOException {
        if (dump == null) return new Held(key, Content.ABSENT, "");
        if (!(dump instanceof String payload) || !(deadline instanceof Long millis))
            return new Held(key, Content.UNKNOWN, "");
        return new Held(key, Content.of(Content.Pieces.of(Export.bytes(payload)), millis, nowMillis), payload);
    }

    /// Empty if the key is no collection, has changed its type meanwhile, or its table does not list it in
    /// pages.
    private static Optional<Held> inPages(Target target, String key, long nowMillis) throws IOException {
        Paging collection = Paging.of(target::ask, key);
        if (!collection.hasPages() || !(target.ask("PEXPIRETIME", key) instanceof Long millis)) return Optional.empty();
        try {
            return Optional.of(new Held(key, Content.of(collection, millis, nowMillis), ""));
        } catch (Paging.RefusedException _) {
            return Optional.empty();
        }
    }
}
