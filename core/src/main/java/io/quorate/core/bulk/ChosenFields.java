package io.quorate.core.bulk;

import io.quorate.core.wire.ByteSink;
import java.util.List;
import java.util.stream.IntStream;

/// Copies the chosen fields out of one hash after another.
///
/// The hashes of a table mostly have the same fields in the same order. So a field is looked for first at the place
/// that it had in the hash before.
final class ChosenFields {
    private final List<byte[]> names;

    /// For each name, the number of fields in front of it in the last hash that had it.
    private final int[] places;

    /// Index of each name and each value of the present hash, and the index behind the last.
    private int[] starts = new int[1];

    ChosenFields(List<byte[]> names) {
        this.names = names;
        places = new int[names.size()];
    }

    /// Writes for each chosen field 0 if it is absent, else 1 and its sized value.
    void copy(Pairs hash, ByteSink sink) {
        int last = 2 * hash.count();
        if (starts.length <= last) starts = new int[last + 1];
        starts[0] = hash.from();
        for (int i = 0; i < last; i++) starts[i + 1] = hash.behind(starts[i]);
        for (int field = 0; field < places.length; field++) {
            int place = placeOf(field, hash);
            sink.putByte(place < 0 ? 0 : 1);
            if (place < 0) continue;
            places[field] = place;
            int value = starts[2 * place + 1];
            sink.putBytes(hash.bytes(), value, starts[2 * place + 2] - value);
        }
    }

    /// True if the hash of the last [#copy] has a chosen field only in another case.
    boolean hasOtherCase(Pairs hash) {
        for (int field = 0; field < places.length; field++) {
            if (placeOf(field, hash) >= 0) continue;
            for (int place = 0; place < hash.count(); place++) {
                if (hash.isInAnyCase(starts[2 * place], names.get(field))) return true;
            }
        }
        return false;
    }

    /// Writes the number, the names and the values of the fields that are chosen in any case, for the hash of the last
    /// [#copy].
    void copyInAnyCase(Pairs hash, ByteSink sink) {
        int[] found = IntStream.range(0, hash.count())
                .filter(place -> names.stream().anyMatch(name -> hash.isInAnyCase(starts[2 * place], name)))
                .toArray();
        sink.putVarint(found.length);
        for (int place : found) {
            sink.putBytes(hash.bytes(), starts[2 * place], starts[2 * place + 2] - starts[2 * place]);
        }
    }

    /// @return -1 if the hash lacks the field
    private int placeOf(int field, Pairs hash) {
        byte[] name = names.get(field);
        int usual = places[field];
        if (usual < hash.count() && hash.is(starts[2 * usual], name)) return usual;
        for (int place = 0; place < hash.count(); place++) if (hash.is(starts[2 * place], name)) return place;
        return -1;
    }
}
