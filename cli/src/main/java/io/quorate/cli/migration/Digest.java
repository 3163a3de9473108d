package io.quorate.cli.migration;

import io.quorate.core.collection.PendingEntry;
import io.quorate.core.collection.StreamEntry;
import io.quorate.core.collection.StreamId;
import io.quorate.core.collection.StreamPart;
import io.quorate.core.command.string.HyperLogLogs;
import io.quorate.core.rdb.Dump;
import io.quorate.core.rdb.Elements;
import io.quorate.core.rdb.Form;
import io.quorate.core.wire.MalformedException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/// 64 bits of SHA-256 over a sequence of texts and numbers.
final class Digest {
    private final MessageDigest sha = algorithm("SHA-256");
    private final ByteBuffer number = ByteBuffer.allocate(Long.BYTES);

    static MessageDigest algorithm(String name) {
        try {
            return MessageDigest.getInstance(name);
        } catch (NoSuchAlgorithmException impossible) {
            throw new IllegalStateException("every Java runtime has " + name, impossible);
        }
    }

    Digest add(long value) {
        sha.update(number.putLong(0, value).array());
        return this;
    }

    Digest add(String text) {
        return add(text.getBytes(StandardCharsets.ISO_8859_1));
    }

    private Digest add(byte[] bytes) {
        add(bytes.length).sha.update(bytes);
        return this;
    }

    /// Ends the sequence, and begins a new one.
    long take() {
        return ByteBuffer.wrap(sha.digest()).getLong();
    }

    /// The digest of a key's content and deadline.
    ///
    /// @param payload as of [#of(String)]
    static long of(String payload, long deadline) {
        return new Digest().add(of(payload)).add(deadline).take();
    }

    /// The digest of the content of a reply to `DUMP`, whatever its encoding is.
    static long of(String payload) {
        return of(payload, UnaryOperator.identity(), Digest::text);
    }

    /// As [#of(String)], without what differs between a master and its replicas in streams and HyperLogLogs.
    static long ofReplica(String payload) {
        return of(payload, HyperLogLogs::normalized, part -> switch (part) {
            case StreamPart.Entry _ -> text(part);
            case StreamPart.Marks marks -> marks.last().toString();
            case StreamPart.Group group -> "group " + text(group.name()) + " " + group.last();
            case StreamPart.Reader _ -> "";
            case StreamPart.Pending(byte[] _, PendingEntry entry) ->
                "pending " + entry.id() + " " + text(entry.consumer());
        });
    }

    /// @param parts the text of a stream's part; empty to leave it out
    private static long of(String payload, UnaryOperator<byte[]> strings, Function<StreamPart, String> parts) {
        try {
            return of(Dump.of(payload.getBytes(StandardCharsets.ISO_8859_1)), strings, parts);
        } catch (MalformedException unknown) {
            return new Digest().add(payload).take();
        }
    }

    private static long of(Dump dump, UnaryOperator<byte[]> strings, Function<StreamPart, String> parts) {
        Form.Kind kind = dump.form().kind();
        var digest = new Digest();
        if (kind == Form.Kind.STREAM) {
            dump.streamParts()
                    .forEachRemaining(part -> Optional.of(parts.apply(part))
                            .filter(text -> !text.isEmpty())
                            .ifPresent(digest::add));
            return digest.add(kind.name()).take();
        }
        long unordered = 0;
        for (Elements elements = dump.elements(); elements.hasNext(); ) {
            digest.add(kind == Form.Kind.STRING ? strings.apply(elements.next()) : elements.next());
            if (kind == Form.Kind.HASH) digest.add(elements.next()).add(elements.deadlineMillis());
            if (kind == Form.Kind.SORTED_SET)
                digest.add(Double.doubleToLongBits(elements.nextScore() + 0.0)); // -0 is 0
            if (kind != Form.Kind.STRING && kind != Form.Kind.LIST) unordered += digest.take();
        }
        return digest.add(unordered).add(kind.name()).take();
    }

    static String text(byte[] bytes) {
        return new String(bytes, StandardCharsets.ISO_8859_1);
    }

    /// A part of a stream. Older formats lack the time at which a consumer was active.
    private static String text(StreamPart part) {
        return switch (part) {
            case StreamPart.Entry(StreamEntry entry) ->
                entry.id() + " " + entry.fields().stream().map(Digest::text).toList();
            case StreamPart.Marks marks -> marks.toString();
            case StreamPart.Group(byte[] name, StreamId last, long readCount) ->
                "group " + text(name) + " " + last + " " + readCount;
            case StreamPart.Reader reader -> "consumer " + text(reader.name()) + " " + reader.seenMillis();
            case StreamPart.Pending pending -> {
                PendingEntry entry = pending.entry();
                yield "pending " + entry.id() + " " + entry.deliveredMillis() + " " + entry.deliveryCount();
            }
        };
    }
}
