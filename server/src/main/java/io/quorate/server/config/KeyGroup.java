package io.quorate.server.config;

import java.util.ArrayList;
import java.util.List;

/// Declares some keys, and keeps them in the order of their declarations, which is that of the manual.
final class KeyGroup {
    private final List<Key<?>> keys = new ArrayList<>();

    /// A key that `CONFIG SET` may change.
    <T> Key<T> live(String name, Kind<T> kind, T byDefault, String about) {
        return add(new Key<>(name, kind, byDefault, true, false, about));
    }

    /// A key that is set when the node starts.
    <T> Key<T> fixed(String name, Kind<T> kind, T byDefault, String about) {
        return add(new Key<>(name, kind, byDefault, false, false, about));
    }

    <T> Key<T> add(Key<T> key) {
        keys.add(key);
        return key;
    }

    List<Key<?>> all() {
        return List.copyOf(keys);
    }
}
