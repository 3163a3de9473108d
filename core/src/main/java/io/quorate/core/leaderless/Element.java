package io.quorate.core.leaderless;

import io.quorate.core.collection.Members;
import io.quorate.core.collection.Ranking;
import io.quorate.core.collection.Scored;
import io.quorate.core.command.number.RealText;
import io.quorate.core.merge.Dotted;
import io.quorate.core.store.Head;
import io.quorate.core.store.Key;
import io.quorate.core.store.Transaction;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// An element of a collection where values merge by type.
///
/// @param cell has a value or increments
record Element(byte[] name, Dotted cell) {
    private static final byte[] NO_BYTES = {};

    /// The value of a hash's field.
    byte[] value() {
        return Shown.text(cell);
    }

    /// The member of a sorted set.
    Scored scored() {
        return new Scored(name, Shown.score(cell));
    }

    /// Approximate size, in bytes.
    long bytes() {
        long bytes = name.length;
        for (byte[] value : cell.values()) bytes += value.length;
        return bytes;
    }

    /// Writes a collection of elements into a transaction in memory.
    static void write(Transaction transaction, byte[] key, int type, List<Element> elements) {
        if (elements.isEmpty()) return;
        List<byte[]> names = elements.stream().map(Element::name).toList();
        if (type == Head.SORTED_SET) {
            var ranking = new Ranking(transaction, Key.of(key), null);
            ranking.putAll(names, (place, _) -> elements.get(place).scored().score());
            ranking.save();
        } else {
            var members = new Members(transaction, Key.of(key), type, null);
            members.putAll(
                    names,
                    elements.stream()
                            .map(element -> type == Head.SET ? NO_BYTES : element.value())
                            .toList());
            members.save();
        }
    }

    /// Finds the values of a collection in a transaction by name, as their cells keep them; null for a missing one.
    static Function<byte[], byte @Nullable []> read(Transaction transaction, byte[] key, int type) {
        Head head = transaction.head(Key.of(key));
        if (type != Head.SORTED_SET) return new Members(transaction, Key.of(key), type, head)::get;
        return name -> {
            Double score = score(transaction, key, name);
            return score == null ? null : RealText.of(score).getBytes(StandardCharsets.US_ASCII);
        };
    }

    /// The score of a member in a transaction; null if there is no such member.
    static @Nullable Double score(Transaction transaction, byte[] key, byte[] member) {
        Key of = Key.of(key);
        return new Ranking(transaction, of, transaction.head(of)).score(member);
    }
}
