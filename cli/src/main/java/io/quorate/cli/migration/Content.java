package io.quorate.cli.migration;

import io.quorate.cli.rdb.Value;
import io.quorate.core.collection.PendingEntry;
import io.quorate.core.collection.StreamEntry;
import io.quorate.core.collection.StreamId;
import io.quorate.core.collection.StreamPart;
import io.quorate.core.command.string.HyperLogLogs;
import io.quorate.core.rdb.Dump;
import io.quorate.core.rdb.Elements;
import io.quorate.core.rdb.Form;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The digest of a key's value, with its deadline. It is the same for each encoding, and whether the value was
/// read whole or in pages.
///
/// It leaves out what differs between a master and its replicas: the cached count of a HyperLogLog, and the
/// times and counters of a stream's consumers.
///
/// @param lasting the digest without the fields that have deadlines
/// @param deadlineMillis since 1970, [Expiry#NEVER] or [Expiry#GONE]
/// @param fieldMillis the first deadline of a field; [Long#MAX_VALUE] if there is none
record Content(long value, long lasting, long deadlineMillis, long fieldMillis) {
    static final Content ABSENT = new Content(0, 0, Expiry.GONE, Long.MAX_VALUE);

    /// A value that cannot be read, or is being written.
    static final Content UNKNOWN = new Content(1, 1, Expiry.NEVER, Long.MAX_VALUE);

    /// The payloads of a value, in order.
    interface Pieces {
        void forEach(Value.Reader reader) throws IOException;

        static Pieces of(byte[] whole) {
            return reader -> reader.take(whole);
        }
    }

    boolean isAbsent() {
        return deadlineMillis == Expiry.GONE;
    }

    /// The digest of a library's code.
    static Content ofCode(String code) {
        long digest = new Digest().add(code).take();
        return new Content(digest, digest, Expiry.NEVER, Long.MAX_VALUE);
    }

    /// @param nowMillis a key or a field whose deadline is not later counts as gone
    /// @throws MalformedException if a payload cannot be read
    static Content of(Pieces pieces, long deadlineMillis, long nowMillis) throws IOException {
        var sum = new Sum(nowMillis);
        pieces.forEach(piece -> sum.add(Dump.of(piece)));
        return sum.end(deadlineMillis);
    }

    /// As above, for a collection that is read in pages.
    static Content of(Paging collection, long deadlineMillis, long nowMillis) throws IOException {
        var sum = new Sum(nowMillis);
        sum.kind = Form.Kind.named(collection.type());
        collection.forEach(page -> sum.add(page, sum.kind == Form.Kind.HASH ? collection.deadlines(page) : List.of()));
        if (sum.kind == Form.Kind.STREAM) sum.addGroups(collection);
        return sum.end(deadlineMillis);
    }

    private static final class Sum {
        private final long nowMillis;
        private final Digest ordered = new Digest();
        private final Digest element = new Digest();
        private Form.Kind kind = Form.Kind.STRING;
        private StreamId last = StreamId.MIN;
        private long unordered;
        private long timed;
        private long fieldMillis = Long.MAX_VALUE;
        private boolean isEmpty = true;

        Sum(long nowMillis) {
            this.nowMillis = nowMillis;
        }

        void add(Dump dump) {
            kind = dump.form().kind();
            if (kind == Form.Kind.STREAM) {
                dump.streamParts().forEachRemaining(this::add);
                return;
            }
            for (Elements elements = dump.elements(); elements.hasNext(); ) {
                byte[] name = elements.next();
                if (kind == Form.Kind.HASH) addField(name, elements.next(), elements.deadlineMillis());
                else addElement(name, kind == Form.Kind.SORTED_SET ? elements.nextScore() : 0);
            }
        }

        private void add(StreamPart part) {
            switch (part) {
                case StreamPart.Entry(StreamEntry entry) -> addEntry(entry);
                case StreamPart.Marks marks -> last = marks.last(); // the last piece has the true marks
                case StreamPart.Group group -> addOfGroup(group.name(), group.last(), null);
                case StreamPart.Reader _ -> {}
                case StreamPart.Pending(byte[] group, PendingEntry entry) ->
                    addOfGroup(group, entry.id(), entry.consumer());
            }
        }

        void add(List<?> page, List<Long> deadlines) {
            for (int i = 0; i < page.size(); i++) {
                if (page.get(i) instanceof List<?> entry) {
                    addEntry(Paging.entryOf(entry));
                    continue;
                }
                byte[] name = Export.bytes(page.get(i));
                if (kind == Form.Kind.HASH) {
                    long millis = deadlines.get(i / 2);
                    addField(name, Export.bytes(page.get(++i)), millis < 0 ? Elements.NEVER : millis);
                } else {
                    addElement(name, kind == Form.Kind.SORTED_SET ? Elements.score(Export.bytes(page.get(++i))) : 0);
                }
            }
        }

        void addGroups(Paging stream) throws IOException {
            last = Paging.idOf(Export.field(stream.list("XINFO", "STREAM", stream.key()), "last-generated-id"));
            for (Object group : stream.list("XINFO", "GROUPS", stream.key())) {
                String name = (String) Export.field((List<?>) group, "name");
                addOfGroup(Export.bytes(name), Paging.idOf(Export.field((List<?>) group, "last-delivered-id")), null);
                stream.forEachPending(name, null, page -> {
                    for (Object each : page) {
                        List<?> pending = (List<?>) each;
                        addOfGroup(Export.bytes(name), Paging.idOf(pending.getFirst()), Export.bytes(pending.get(1)));
                    }
                });
            }
        }

        private void addElement(byte[] name, double score) {
            isEmpty = false;
            if (kind == Form.Kind.STRING) ordered.add(HyperLogLogs.normalized(name));
            else if (kind == Form.Kind.LIST) ordered.add(name);
            else
                unordered += element.add(name)
                        .add(Double.doubleToLongBits(score + 0.0))
                        .take(); // -0 is 0
        }

        private void addField(byte[] name, byte[] value, long millis) {
            if (millis <= nowMillis) return;
            isEmpty = false;
            fieldMillis = Math.min(fieldMillis, millis);
            long digest = element.add(name).add(value).add(millis).take();
            if (millis == Elements.NEVER) unordered += digest;
            else timed += digest;
        }

        private void addEntry(StreamEntry entry) {
            ordered.add(entry.id().toString()).add(entry.fields().size());
            entry.fields().forEach(ordered::add);
        }

        /// @param consumer that of a pending entry; null for the group itself
        private void addOfGroup(byte[] group, StreamId id, byte @Nullable [] consumer) {
            if (consumer != null) element.add(consumer);
            unordered += element.add(group).add(id.toString()).take();
        }

        Content end(long deadlineMillis) {
            boolean isGone = deadlineMillis != Expiry.NEVER && deadlineMillis <= nowMillis;
            if (isGone || isEmpty && kind != Form.Kind.STREAM) return ABSENT;
            long lasting =
                    ordered.add(unordered).add(last.toString()).add(kind.name()).take();
            return new Content(lasting + timed, lasting, deadlineMillis, fieldMillis);
        }
    }
}
