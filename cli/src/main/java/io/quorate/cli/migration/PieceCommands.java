package io.quorate.cli.migration;

import io.quorate.core.collection.StreamEntry;
import io.quorate.core.collection.StreamId;
import io.quorate.core.collection.StreamPart;
import io.quorate.core.rdb.Dump;
import io.quorate.core.rdb.Elements;
import io.quorate.core.rdb.Form;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.stream.Gatherers;
import java.util.stream.Stream;

/// The commands that add a piece of a value to a key.
record PieceCommands(String key, HeldDeadlines held) {
    /// Most elements of a command, and most commands of a batch.
    private static final int AT_ONCE = 1_000;

    private static final int COMMAND_BYTES_MAX = 256 << 10;

    /// @param payload a piece as [io.quorate.cli.rdb.Value] has them
    /// @return batches of commands
    List<List<String[]>> of(byte[] payload) {
        Dump dump = Dump.of(payload);
        List<String[]> all = switch (dump.form().kind()) {
            case STRING ->
                List.<String[]>of(
                        new String[] {"SET", key, Digest.text(dump.elements().next())});
            case STREAM -> ofStream(dump, payload);
            case LIST -> ofElements("RPUSH", dump);
            case SET -> ofElements("SADD", dump);
            case HASH -> ofElements("HSET", dump);
            case SORTED_SET -> ofElements("ZADD", dump);
            case MODULE -> throw new IllegalStateException("the value of a module has no pieces");
        };
        return all.stream().gather(Gatherers.windowFixed(AT_ONCE)).toList();
    }

    private List<String[]> ofElements(String name, Dump dump) {
        Form.Kind kind = dump.form().kind();
        List<String[]> requests = new ArrayList<>();
        List<String[]> deadlines = new ArrayList<>();
        for (Elements elements = dump.elements(); elements.hasNext(); ) {
            List<String> words = new ArrayList<>(List.of(name, key));
            for (long count = 0, bytes = 0;
                    elements.hasNext() && count < AT_ONCE && bytes < COMMAND_BYTES_MAX;
                    count++) {
                String element = Digest.text(elements.next());
                if (kind == Form.Kind.SORTED_SET)
                    words.add(Double.toString(elements.nextScore()).replace("Infinity", "inf"));
                words.add(element);
                bytes += element.length();
                if (kind != Form.Kind.HASH) continue;
                words.add(Digest.text(elements.next()));
                bytes += words.getLast().length();
                long millis = elements.deadlineMillis();
                if (millis != Elements.NEVER)
                    deadlines.add(
                            new String[] {"HPEXPIREAT", key, "" + held.hold(millis, true), "FIELDS", "1", element});
            }
            requests.add(words.toArray(String[]::new));
        }
        requests.addAll(deadlines);
        return requests;
    }

    private List<String[]> ofStream(Dump dump, byte[] payload) {
        List<String[]> requests = new ArrayList<>();
        for (Iterator<StreamPart> parts = dump.streamParts(); parts.hasNext(); ) {
            StreamPart part = parts.next();
            if (part instanceof StreamPart.Entry(StreamEntry entry)) {
                Stream<String> start = Stream.of("XADD", key, entry.id().toString());
                requests.add(Stream.concat(start, entry.fields().stream().map(Digest::text))
                        .toArray(String[]::new));
            } else if (requests.isEmpty()
                    && part instanceof StreamPart.Marks(StreamId last, StreamId deleted, long addedCount)) {
                if (last.equals(StreamId.MAX)) break; // all entries of this piece were deleted
                if (last.equals(StreamId.MIN))
                    requests.add(new String[] {"RESTORE", key, "0", Digest.text(payload), "REPLACE"});
                else if (addedCount == 0) requests.add(new String[] {"XSETID", key, "" + last});
                else
                    requests.add(new String[] {
                        "XSETID", key, "" + last, "ENTRIESADDED", "" + addedCount, "MAXDELETEDID", "" + deleted
                    });
            }
        }
        return requests;
    }
}
