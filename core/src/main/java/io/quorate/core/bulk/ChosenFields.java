package io.quorate.core.bulk;

import io.quorate.core.wire.ByteSink;
import java.util.List;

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

    /// @return -1 if the hash lacks the field
    private int placeOf(int field, Pairs hash) {
        byte[] name = names.get(field);
        int usual = places[field];
        if (usual < hash.count() && hash.is(starts[2 * usual], name)) return usual;
        for (int place = 0; place < hash.count(); place++) if (hash.is(starts[2 * place], name)) return place;
        return -1;
    }
}
