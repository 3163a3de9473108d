/// Values in the form that Redis uses in its RDB files and in replies to `DUMP`.
///
/// Begin at [Dump]: a payload with its [Form] and its [Elements]. Redis packs small collections into one string in
/// three ways ([Listpack], [Ziplist], [Intset]) and may compress strings ([Lzf]); all of these are read, and the plain
/// forms are written. A stream is read as [io.quorate.core.collection.StreamPart]s. May use `collection`, `partition`
/// and `wire`. Used by `command`. Holds: each length is checked against the bytes that are present before memory is
/// allocated, so hostile payloads cost no memory. After `rdb.h`, `listpack.md` and `ziplist.c` of Redis 7.4.
@NullMarked
package io.quorate.core.rdb;

import org.jspecify.annotations.NullMarked;
