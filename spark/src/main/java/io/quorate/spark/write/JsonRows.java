package io.quorate.spark.write;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.quorate.client.BulkWriter;
import io.quorate.client.Outcome;
import io.quorate.client.QuorateClient;
import io.quorate.client.Reply;
import io.quorate.client.Request;
import io.quorate.spark.store.Names;
import io.quorate.spark.value.Json;
import io.quorate.spark.value.Misfit;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.spark.sql.types.DataType;
import org.apache.spark.sql.types.Metadata;
import org.apache.spark.sql.types.StructField;
import org.apache.spark.sql.types.StructType;
import org.jspecify.annotations.Nullable;

/// Completes rows of JSON from the stored rows with the same ids, because `SET` replaces all that a key holds. They
/// keep their [forms][JsonForms], and in an append their TTLs and their other members. Such a merged row is
/// written only if its key still holds what was read, and is merged again otherwise.
final class JsonRows implements Sink {
    /// Bounds of the changes that wait for their stored rows.
    private static final int WAITING_ROWS_MAX = 1_000;

    private static final long WAITING_BYTES_MAX = 4 << 20;

    /// Most attempts to merge a row. Each takes two round trips, in which no client may change the row.
    private static final int ATTEMPTS_MAX = 1_000;

    private final QuorateClient client;
    private final BulkWriter pipeline;
    private final Target target;
    private final StructField[] columns;
    private final List<String> fields;
    /// The inputs of the job, and the target if it is none of them.
    private final List<Saving.Input> inputs;
    private final int targetIndex;
    private final int prefixBytes;
    private final boolean keepsTtls;
    /// A table without leaders has no `KEEPTTL`.
    private final boolean asksForTtls;

    private final Sink next;
    private final List<Change> waiting = new ArrayList<>();
    /// The keys of waiting changes that another client has written since they were read.
    private final Set<ByteBuffer> changed = new HashSet<>();

    private long waitingBytes;

    /// @param staging null to write the rows
    JsonRows(QuorateClient client, TaskWriter.Factory job, @Nullable Staging staging) {
        this.client = client;
        pipeline = client.bulkWriter();
        target = job.target();
        next = staging != null ? staging : target.open(client, false, key -> changed.add(ByteBuffer.wrap(key)));
        columns = job.schema().fields();
        fields = job.fields();
        String prefix = target.options().keys().prefix();
        prefixBytes = prefix.getBytes(UTF_8).length;
        inputs = new ArrayList<>(job.inputs());
        if (inputs.stream().noneMatch(input -> input.prefix().equals(prefix)))
            inputs.add(new Saving.Input(prefix, new StructType()));
        targetIndex = inputs.stream().map(Saving.Input::prefix).toList().indexOf(prefix);
        keepsTtls = !target.overwrites() && target.keepsTtls();
        asksForTtls = keepsTtls && !target.hasTransactions();
    }

    @Override
    public void add(Change change) {
        waiting.add(change);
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
        for (int attempt = 0; !waiting.isEmpty(); attempt++) {
            if (attempt == ATTEMPTS_MAX) {
                throw new IllegalStateException(
                        "key " + Misfit.quote(waiting.get(0).key())
                                + ": other clients have changed it during each of " + ATTEMPTS_MAX
                                + " attempts to append to it; run the job again when they write less often");
            }
            send();
            if (target.merges()) next.finish();
            waiting.removeIf(change -> !changed.contains(ByteBuffer.wrap(change.key())));
            changed.clear();
        }
        waitingBytes = 0;
    }

    private void send() {
        var requests = new ArrayList<Request>();
        for (Change change : waiting) {
            for (Saving.Input input : inputs) requests.add(Request.of("GET", keyIn(input, change.key())));
            if (asksForTtls) requests.add(Request.of("PEXPIRETIME", change.key()));
        }
        var replies = Arrays.asList(read(requests)).iterator();
        for (Change change : waiting) {
            var stored = new ArrayList<@Nullable Reply>();
            for (int i = 0; i < inputs.size(); i++) stored.add(replies.next());
            Reply deadline = asksForTtls ? replies.next() : null;
            var arguments = new ArrayList<>(List.of(complete(change, stored)));
            Reply old = stored.get(targetIndex);
            if (target.merges() && old != null)
                arguments.addAll(old.isNil() ? Encoder.words("NX") : List.of("IFEQ".getBytes(UTF_8), old.bytes()));
            if (keepsTtls && !asksForTtls) arguments.addAll(Encoder.words("KEEPTTL"));
            next.add(new Change(
                    change.key(),
                    arguments,
                    change.nulls(),
                    deadline == null || deadline.number() < 0
                            ? change.expiry()
                            : Encoder.words("PEXPIREAT", deadline.number())));
        }
    }

    /// @return null for a key of another type, and for one that the user may not read
    private @Nullable Reply[] read(List<Request> requests) {
        @Nullable Reply[] replies = new Reply[requests.size()];
        var failed = new ArrayList<Integer>();
        for (int i = 0; i < replies.length; i++) {
            int index = i;
            pipeline.add(requests.get(i), outcome -> {
                if (outcome instanceof Outcome.Applied applied) replies[index] = applied.reply();
                else if (outcome.mayPass()) failed.add(index);
            });
        }
        pipeline.flush();
        for (int index : failed) replies[index] = client.read(requests.get(index));
        return replies;
    }

    private byte[] keyIn(Saving.Input input, byte[] key) {
        byte[] prefix = input.prefix().getBytes(UTF_8);
        return ByteBuffer.allocate(prefix.length + key.length - prefixBytes)
                .put(prefix)
                .put(key, prefixBytes, key.length - prefixBytes)
                .array();
    }

    /// @param stored the row with the same id in each input
    /// @throws IllegalArgumentException if a value would lose its type, or an append would replace what is no row
    private byte[] complete(Change change, List<@Nullable Reply> stored) {
        List<Map<String, Json>> rows = stored.stream().map(JsonRows::membersOf).toList();
        Map<String, Json> written =
                ((Json.Members) Json.parse(change.arguments().get(0))).members();
        Map<String, Json> old = rows.get(targetIndex);
        Reply oldText = stored.get(targetIndex);
        boolean merges = target.merges();
        if (merges && (oldText == null || !oldText.isNil() && old.isEmpty() && objectOf(oldText) == null)) {
            throw new IllegalArgumentException("key " + Misfit.quote(change.key())
                    + " holds no object of JSON: to replace it, give the option row=json (--row in batch sql)");
        }
        // The stored members come first, and so keep their order.
        var members = new LinkedHashMap<>(old.isEmpty() ? rows.get(0) : old);
        if (!merges || old.isEmpty()) members.keySet().removeIf(name -> !fields.contains(name));
        members.putAll(written);
        for (int i = 0; i < columns.length; i++) {
            Json value = restore(change.key(), i, written.get(fields.get(i)), rows);
            if (value == null) members.remove(fields.get(i));
            else members.put(fields.get(i), value);
        }
        return oldText != null && !old.isEmpty() && members.equals(old)
                ? oldText.bytes()
                : new Json.Members(members).bytes();
    }

    /// The member for a column.
    ///
    /// @param written null if the column is null
    private @Nullable Json restore(byte[] key, int column, @Nullable Json written, List<Map<String, Json>> rows) {
        Metadata marks = columns[column].metadata();
        DataType type = columns[column].dataType();
        String name = marks.contains(Names.SOURCE) ? marks.getString(Names.SOURCE) : fields.get(column);
        Json restored = null;
        boolean isAbsent = false;
        for (int i = 0; i < rows.size(); i++) {
            Json stored = rows.get(i).get(name);
            DataType readAs = JsonForms.typeOf(inputs.get(i).schema(), name);
            isAbsent |= stored == null && readAs != null && !rows.get(i).isEmpty();
            if (stored == null) continue;
            if (written == null) {
                if (stored.equals(Json.Literal.NULL)) return stored;
                continue;
            }
            boolean isPassedOn = readAs != null && JsonForms.isPassedOn(stored, readAs, written);
            if (isPassedOn || restored == null) restored = JsonForms.restore(stored, readAs, written, type);
            if (isPassedOn) return restored;
        }
        if (written == null && isAbsent) return null;
        if (marks.contains(Names.MIXED) && written != null && JsonForms.mayBeOtherType(written)) {
            throw new IllegalArgumentException("key " + Misfit.quote(key) + ": column '" + columns[column].name()
                    + "' has mixed types, and no stored row with this id shows the type of "
                    + Misfit.quote(written.bytes())
                    + ": keep the ids of the rows, or cast the column to the type that it shall have");
        }
        Json value = restored == null ? written : restored;
        return marks.contains(Names.NULLS)
                ? JsonForms.withNulls(value, type, "", List.of(marks.getStringArray(Names.NULLS)))
                : value;
    }

    private static Map<String, Json> membersOf(@Nullable Reply text) {
        Json.Members object = objectOf(text);
        return object == null ? Map.of() : object.members();
    }

    private static Json.@Nullable Members objectOf(@Nullable Reply text) {
        try {
            return text != null && !text.isNil() && Json.parse(text.bytes()) instanceof Json.Members object
                    ? object
                    : null;
        } catch (Misfit notJson) {
            return null;
        }
    }
}
