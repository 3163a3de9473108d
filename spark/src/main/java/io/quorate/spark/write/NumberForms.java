package io.quorate.spark.write;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.quorate.client.BulkWriter;
import io.quorate.client.Outcome;
import io.quorate.client.QuorateClient;
import io.quorate.client.Reply;
import io.quorate.client.Request;
import io.quorate.spark.store.Names;
import io.quorate.spark.store.RowKind;
import io.quorate.spark.value.Misfit;
import io.quorate.spark.value.Values;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.apache.spark.sql.types.DataType;
import org.apache.spark.sql.types.Metadata;
import org.apache.spark.sql.types.StructType;

/// Gives numbers that a job only passes on the text that they were read from. A column of Spark has one form for all
/// its numbers, so beside `100.00` the field `9.5` would be written as `9.50`.
///
/// The text comes from the hash with the same id in the column's table, and is used only if it is the same number.
final class NumberForms implements Sink {
    /// Bounds of the changes that wait for their texts.
    private static final int WAITING_ROWS_MAX = 2_000;

    private static final long WAITING_BYTES_MAX = 4 << 20;

    /// The source of a column whose type changes the forms of its numbers.
    ///
    /// @param written the field that the column is written to
    /// @param prefix the start of the keys that it was read from
    /// @param field the field that it was read from
    record Origin(String written, DataType type, String prefix, String field) {}

    /// A value among the arguments of a change, and the request for its stored text.
    private record Lookup(Origin origin, List<byte[]> arguments, int index, Request request) {}

    private final QuorateClient client;
    private final BulkWriter pipeline;
    private final List<Origin> origins;
    private final int prefixBytes;
    private final Sink next;
    private final List<Change> waiting = new ArrayList<>();
    private long waitingBytes;

    NumberForms(QuorateClient client, Target target, List<Origin> origins, Sink next) {
        this.client = client;
        this.origins = origins;
        this.next = next;
        pipeline = client.bulkWriter();
        prefixBytes = target.options().keys().prefix().getBytes(UTF_8).length;
    }

    /// @param schema the columns of the job, with the metadata that Spark keeps for a column that is only passed on
    /// @param fields the name of the field for each column
    static List<Origin> origins(Target target, StructType schema, List<String> fields) {
        var origins = new ArrayList<Origin>();
        if (target.kind() != RowKind.HASH) return origins;
        for (int i = 0; i < fields.size(); i++) {
            Metadata marks = schema.fields()[i].metadata();
            boolean isKey = schema.fields()[i]
                    .name()
                    .equals(target.options().column(schema, target.options().keyColumn()));
            if (isKey || !marks.contains(Names.FORMS_PREFIX)) continue;
            origins.add(new Origin(
                    fields.get(i),
                    schema.fields()[i].dataType(),
                    marks.getString(Names.FORMS_PREFIX),
                    marks.getString(Names.CHANGES_FORMS)));
        }
        return origins;
    }

    @Override
    public void add(Change change) {
        waiting.add(new Change(change.key(), new ArrayList<>(change.arguments()), change.nulls(), change.expiry()));
        waitingBytes += change.byteCount();
        if (waiting.size() == WAITING_ROWS_MAX || waitingBytes >= WAITING_BYTES_MAX) passOn();
    }

    @Override
    public void finish() {
        passOn();
        next.finish();
    }

    @Override
    public void close() {
        try (next) {
            pipeline.abort();
        }
    }

    private void passOn() {
        var failed = new ArrayList<Lookup>();
        for (Change change : waiting) {
            for (Lookup lookup : lookups(change)) {
                // A refusal for good, as for a key of another type, means that the value was not read there.
                pipeline.add(lookup.request(), outcome -> {
                    if (outcome instanceof Outcome.Applied applied) restore(lookup, applied.reply());
                    else if (outcome.mayPass()) failed.add(lookup);
                });
            }
        }
        pipeline.flush();
        for (Lookup lookup : failed) restore(lookup, client.read(lookup.request()));
        waiting.forEach(next::add);
        waiting.clear();
        waitingBytes = 0;
    }

    private List<Lookup> lookups(Change change) {
        var lookups = new ArrayList<Lookup>();
        List<byte[]> arguments = change.arguments();
        for (Origin origin : origins) {
            byte[] written = origin.written().getBytes(UTF_8);
            for (int i = 0; i < arguments.size(); i += 2) {
                if (!Arrays.equals(arguments.get(i), written)) continue;
                Request request = Request.of("HGET", sourceKey(origin, change.key()), origin.field());
                lookups.add(new Lookup(origin, arguments, i + 1, request));
            }
        }
        return lookups;
    }

    private byte[] sourceKey(Origin origin, byte[] key) {
        byte[] prefix = origin.prefix().getBytes(UTF_8);
        return ByteBuffer.allocate(prefix.length + key.length - prefixBytes)
                .put(prefix)
                .put(key, prefixBytes, key.length - prefixBytes)
                .array();
    }

    private static void restore(Lookup lookup, Reply stored) {
        if (stored.isNil()) return;
        byte[] computed = lookup.arguments().get(lookup.index());
        if (isReadAs(stored.bytes(), lookup.origin().type(), computed)) {
            lookup.arguments().set(lookup.index(), stored.bytes());
        }
    }

    private static boolean isReadAs(byte[] stored, DataType type, byte[] computed) {
        try {
            Object value = Values.fromField(stored, type, true);
            return value != null && Arrays.equals(Values.toField(value, type), computed);
        } catch (Misfit otherValue) {
            return false;
        }
    }
}
