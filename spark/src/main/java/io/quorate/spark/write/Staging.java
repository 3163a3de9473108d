package io.quorate.spark.write;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.quorate.client.Outcome;
import io.quorate.client.QuorateClient;
import io.quorate.client.Reply;
import io.quorate.client.Request;
import io.quorate.spark.store.Names;
import io.quorate.spark.store.Options;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.function.Consumer;
import org.apache.spark.sql.connector.write.WriterCommitMessage;

/// Keeps the rows of one task of an overwrite in the store, until the driver replaces the old rows.
///
/// Rows are packed into chunks, which are fields of a few hashes. The names of these hashes depend on the target alone.
/// So a run that succeeds also deletes the chunks of runs that were killed.
final class Staging implements Sink {
    /// Several hashes, so that the nodes share the chunks.
    private static final int HASH_COUNT = 16;
    /// A chunk is complete at this size. Other clients of a node wait while it is written.
    private static final int CHUNK_BYTES = 256 * 1024;
    /// Chunks of a job that never runs again expire. No job takes so long.
    private static final Duration LIFETIME = Duration.ofDays(7);

    /// The chunks of one attempt of a task.
    record Staged(String attempt, int partition, int chunkCount, long rowCount, long byteCount)
            implements WriterCommitMessage {
        private String field(int chunk) {
            return attempt + ":" + chunk;
        }
    }

    private final QuorateClient client;
    private final Options options;
    private final ByteArrayOutputStream chunk = new ByteArrayOutputStream();
    private Staged staged;
    private long rowCount;

    Staging(QuorateClient client, Options options, int partition) {
        this.client = client;
        this.options = options;
        staged = new Staged(UUID.randomUUID().toString(), partition, 0, 0, 0);
    }

    Staged staged() {
        return staged;
    }

    // row in a chunk:  | key | number of arguments i32 | arguments |, and each text is | length i32 | bytes |
    @Override
    public void add(Change change) {
        var row = ByteBuffer.allocate(Math.toIntExact(change.byteCount() + 2 * Integer.BYTES));
        row.putInt(change.key().length)
                .put(change.key())
                .putInt(change.arguments().size());
        for (byte[] argument : change.arguments()) row.putInt(argument.length).put(argument);
        chunk.writeBytes(row.array());
        rowCount++;
        if (chunk.size() >= CHUNK_BYTES) finish();
    }

    @Override
    public void finish() {
        if (chunk.size() == 0) return;
        int index = staged.chunkCount();
        staged = new Staged(
                staged.attempt(), staged.partition(), index + 1, rowCount, staged.byteCount() + chunk.size());
        String hash = hash(options, staged.partition() + index);
        transaction(
                client,
                hash,
                Request.of("HSET", hash, staged.field(index), chunk.toByteArray()),
                Request.of("EXPIRE", hash, LIFETIME.toSeconds()));
        chunk.reset();
    }

    @Override
    public void close() {}

    /// Reads the rows of a task in their order.
    ///
    /// @throws IllegalStateException if a chunk is gone
    static void read(QuorateClient client, Options options, Staged staged, Consumer<Change> then) {
        for (int index = 0; index < staged.chunkCount(); index++) {
            String hash = hash(options, staged.partition() + index);
            // A transaction, because its leader answers it at any level of the table.
            Reply chunk = transaction(client, hash, Request.of("HGET", hash, staged.field(index)))
                    .get(0);
            if (chunk.isNil()) {
                throw new IllegalStateException("the staged rows for " + options.keys()
                        + " are gone: another job has overwritten the same keys meanwhile");
            }
            ByteBuffer rows = ByteBuffer.wrap(chunk.bytes());
            while (rows.hasRemaining()) {
                byte[] key = text(rows);
                var arguments = new ArrayList<byte[]>();
                for (int left = rows.getInt(); left > 0; left--) arguments.add(text(rows));
                then.accept(new Change(key, arguments, List.of()));
            }
        }
    }

    /// Deletes the chunks of a task that has failed. Gives up at the first failure: the chunks expire anyway.
    static void discard(QuorateClient client, Options options, Staged staged) {
        for (int index = 0; index < staged.chunkCount(); index++) {
            Outcome outcome = client.write("HDEL", hash(options, staged.partition() + index), staged.field(index));
            if (!(outcome instanceof Outcome.Applied)) return;
        }
    }

    /// Deletes the chunks of all runs for a target. A failure is harmless: the chunks expire anyway.
    static void clear(QuorateClient client, Options options) {
        var hashes = new ArrayList<String>();
        for (int i = 0; i < HASH_COUNT; i++) hashes.add(hash(options, i));
        client.write(Request.of("DEL", hashes)); // not repeated: a late attempt could delete the next run's chunks
    }

    private static String hash(Options options, int number) {
        String target = options.keys().pattern() + (options.batch() == null ? "" : "\0" + options.batch());
        return Names.STAGING + UUID.nameUUIDFromBytes(target.getBytes(UTF_8)) + ":" + number % HASH_COUNT;
    }

    private static List<Reply> transaction(QuorateClient client, String hash, Request... requests) {
        Outcome outcome = Writes.ofAll(client.repeat(() -> client.transaction(List.of(requests))));
        if (outcome instanceof Outcome.Applied applied) return applied.reply().list();
        throw Writes.failure(hash.getBytes(UTF_8), outcome);
    }

    private static byte[] text(ByteBuffer rows) {
        byte[] text = new byte[rows.getInt()];
        rows.get(text);
        return text;
    }
}
