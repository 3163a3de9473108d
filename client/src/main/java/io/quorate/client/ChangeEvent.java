package io.quorate.client;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/// One change in a feed: that of a key, or a flush of many.
///
/// @param database -1 for a flush of all
/// @param key empty for a flush
/// @param type as `TYPE` names it, for a deleted key its former one; empty for a flush
/// @param value of a `PUT`, or the assigned elements of a `PATCH`; else nil. A string; the fields of a hash, or the
///     members of a sorted set, each with its value or score; the items of a list or set; or entries as `XRANGE` has
///     them
/// @param removed the fields, members or ids that a `PATCH` removes
/// @param firstId after a `PATCH` of a stream, its first entry: all earlier ones are gone. Empty if it has none
/// @param flushed the keys that a `FLUSH` deletes
/// @param fieldDeadlines fields of a hash, each followed by its expiry time in milliseconds since 1970. A `PUT`
///     has all fields that expire. A `PATCH` has those whose time has changed, with nil for a removed time
public record ChangeEvent(
        Stamp stamp,
        Kind kind,
        int database,
        byte[] key,
        String type,
        Optional<Instant> deadline,
        Reply value,
        List<Reply> removed,
        Optional<String> firstId,
        Optional<KeyScope> flushed,
        List<Reply> fieldDeadlines) {
    /// What has happened.
    public enum Kind {
        /// The key has this value now.
        PUT,
        /// Some elements of a large hash, set, sorted set or stream were assigned or removed.
        PATCH,
        /// The key has a large value, which the reader has to read itself.
        CHANGED,
        DEL,
        EXPIRED,
        EVICTED,
        FLUSH
    }

    /// An event without expiry times of fields.
    public ChangeEvent(
            Stamp stamp,
            Kind kind,
            int database,
            byte[] key,
            String type,
            Optional<Instant> deadline,
            Reply value,
            List<Reply> removed,
            Optional<String> firstId,
            Optional<KeyScope> flushed) {
        this(stamp, kind, database, key, type, deadline, value, removed, firstId, flushed, List.of());
    }

    static ChangeEvent of(Reply reply) {
        Map<String, Reply> fields = reply.map();
        Function<String, Optional<Reply>> field =
                name -> Optional.ofNullable(fields.get(name)).filter(its -> !its.isNil());
        Kind kind = Kind.valueOf(field.apply("kind").orElseThrow().text().toUpperCase(Locale.ROOT));
        return new ChangeEvent(
                Stamp.of(field.apply("stamp").orElseThrow()),
                kind,
                field.apply("database").map(its -> (int) its.number()).orElse(-1),
                field.apply("key").map(Reply::bytes).orElse(new byte[0]),
                field.apply("type").map(Reply::text).orElse(""),
                field.apply("deadline").map(its -> Instant.ofEpochMilli(its.number())),
                field.apply("value").orElse(Reply.NIL),
                field.apply("removed").map(Reply::list).orElse(List.of()),
                field.apply("first-id").map(Reply::text),
                kind == Kind.FLUSH ? Optional.of(KeyScope.of(reply)) : Optional.empty(),
                field.apply("field-deadlines").map(Reply::list).orElse(List.of()));
    }

    /// The key as UTF-8.
    public String keyText() {
        return new String(key, StandardCharsets.UTF_8);
    }
}
