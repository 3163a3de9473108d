package io.quorate.sim.program;

import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;

/// The state of [OneRedis]. Nobody changes its maps.
///
/// @param watches the keys of each watch that is unbroken, by the number of its request
record Database(NavigableMap<String, Value> keys, NavigableMap<Integer, List<String>> watches) {
    static final Database EMPTY = new Database(new TreeMap<>(), new TreeMap<>());

    /// A string, an element of a list or a set, a field with its value, or a member with its score.
    record Element(String name, String value) {}

    /// The value of a key.
    ///
    /// @param hash that of the elements, which is computed once, and compared first
    /// @param type as `TYPE` names it
    /// @param elements at least one; sorted by name, except in a list
    record Value(int hash, String type, List<Element> elements) {
        Value(String type, List<Element> elements) {
            this(elements.hashCode(), type, elements);
        }

        @Override
        public boolean equals(Object other) {
            return other instanceof Value its
                    && hash == its.hash
                    && type.equals(its.type)
                    && elements.equals(its.elements);
        }

        @Override
        public int hashCode() {
            return hash;
        }
    }
}
