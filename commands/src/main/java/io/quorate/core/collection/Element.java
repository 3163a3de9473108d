package io.quorate.core.collection;

/// An element of a collection as stored in a row: its key within the collection, and its value.
record Element(byte[] key, byte[] value) {}
