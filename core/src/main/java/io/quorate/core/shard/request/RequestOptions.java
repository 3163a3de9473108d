package io.quorate.core.shard.request;

import io.quorate.core.command.Command;
import io.quorate.core.command.Databases;
import io.quorate.core.shard.request.Attachments.Tag;
import io.quorate.core.store.RowKey;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// The database of a request, and the prefixes in front of its command.
///
/// @param prefixes each at most once, the outermost first
public record RequestOptions(int database, List<Given> prefixes) {
    /// The options of a command without prefixes, in database 0.
    public static final RequestOptions NONE = new RequestOptions(0, List.of());

    /// A prefix as a client has given it.
    ///
    /// @param words the name in upper case, then the arguments
    /// @param value the result of [Prefix#parse]
    public record Given(Command command, Prefix prefix, byte[][] words, Attachments value) {}

    /// The same options in another database.
    public RequestOptions in(int number) {
        return number == database ? this : new RequestOptions(number, prefixes);
    }

    /// The value of a prefix; null if that prefix is not given.
    public <T> @Nullable T find(Tag<T> tag) {
        for (int i = 0; i < prefixes.size(); i++) {
            T value = prefixes.get(i).value().find(tag);
            if (value != null) return value;
        }
        return null;
    }

    /// True if one of the prefixes has a property.
    public boolean has(Predicate<Prefix> property) {
        for (int i = 0; i < prefixes.size(); i++)
            if (property.test(prefixes.get(i).prefix())) return true;
        return false;
    }

    /// The keys of a command, followed by those of its prefixes.
    public List<byte[]> withKeys(List<byte[]> keys) {
        if (prefixes.isEmpty()) return keys;
        List<byte[]> all = new ArrayList<>(keys);
        for (Given given : prefixes) all.addAll(given.prefix().keys(given.words()));
        return all;
    }

    /// The rows that the prefixes read.
    public List<RowKey> rows() {
        if (prefixes.isEmpty()) return List.of();
        return prefixes.stream()
                .flatMap(given -> given.prefix().rows(given.words(), database).stream())
                .toList();
    }

    /// A request as another node gets it: behind its database and the prefixes that are forwarded.
    public byte[][] forwarded(byte[][] request) {
        byte[][] words = request;
        for (int i = prefixes.size() - 1; i >= 0; i--) {
            if (prefixes.get(i).prefix().isForwarded())
                words = prepend(words, prefixes.get(i).words());
        }
        return Databases.in(database, words);
    }

    /// A request as a client sends it: behind all prefixes.
    public byte[][] sent(byte[][] request) {
        byte[][] words = request;
        for (Given given : prefixes.reversed()) words = prepend(words, given.words());
        return words;
    }

    /// A request with some words in front of it.
    public static byte[][] prepend(byte[][] request, byte[]... words) {
        byte[][] all = Arrays.copyOf(words, words.length + request.length);
        System.arraycopy(request, 0, all, words.length, request.length);
        return all;
    }
}
