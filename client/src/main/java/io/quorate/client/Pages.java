package io.quorate.client;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// Fetches the pages of a split. The next page is under way while the caller reads one, unless the node asks for a
/// pause.
final class Pages {
    private static final byte[] ZERO = {'0'};

    /// The cursor with which the leader confirms that the tables are unchanged. It is sent when all else is read.
    private static final byte[] END = {'e', 'n', 'd'};

    /// Rows after which a reader gives way: some ten microseconds of a job's work.
    private static final int ROWS_PER_YIELD = 16;

    private record Ahead(Connection connection, CompletableFuture<Reply> reply) {}

    private final Failover failover;
    private final Split split;
    private final int pageKeys;
    private final List<Object> options = new ArrayList<>();

    /// Null behind the last page.
    private byte @Nullable [] cursor = ZERO;

    private @Nullable Ahead ahead;
    private long resumeNanos = System.nanoTime();

    /// True until the pause behind the present page is known to be over.
    private boolean isPausing;

    private int rowCount;

    /// @param hasValues false if rows are only counted
    Pages(Failover failover, Split split, ReadOptions read, boolean hasValues) {
        this.failover = failover;
        this.split = split;
        pageKeys = read.pageKeys();
        options.addAll(List.of(
                "SLOTS",
                split.firstSlot(),
                split.lastSlot(),
                "MATCH",
                split.selection().pattern()));
        List<String> fields = read.fields();
        if (!hasValues) {
            options.add("NOVALUES");
        } else if (fields != null) {
            options.addAll(List.of("FIELDS", fields.size()));
            options.addAll(fields);
        }
        read.equalities().forEach((field, value) -> options.addAll(List.of("WHERE", field, value)));
        boolean hasNames = !read.equalities().isEmpty() || hasValues && fields != null && !fields.isEmpty();
        if (read.ignoresCase() && hasNames) options.add("ANYCASE");
    }

    /// The rows of the next page; null behind the last.
    byte @Nullable [] next() {
        if (cursor == null) return null;
        List<Reply> page = await(cursor).list();
        byte[] next = page.get(0).bytes();
        long pauseMicros = page.get(2).number();
        cursor = Arrays.equals(next, ZERO) ? null : next;
        resumeNanos = System.nanoTime() + TimeUnit.MICROSECONDS.toNanos(pauseMicros);
        isPausing = pauseMicros > 0;
        if (cursor != null && pauseMicros == 0 && !Arrays.equals(next, END)) sendAhead(next);
        return page.get(1).bytes();
    }

    /// Lets other threads run now and then while the reader is ahead of its pace. A node that asks for a pause has
    /// other clients, and it or they may share this processor.
    @SuppressWarnings("ThreadPriorityCheck") // a matter of latency alone
    void afterRow() {
        if (!isPausing || ++rowCount % ROWS_PER_YIELD != 0) return;
        isPausing = resumeNanos - System.nanoTime() > 0;
        if (isPausing) Thread.yield();
    }

    private void sendAhead(byte[] from) {
        failover.current().ifPresent(connection -> {
            ahead = new Ahead(
                    connection, connection.send(List.of(request(from))).get(0));
        });
    }

    private Reply await(byte[] from) {
        Ahead sent = ahead;
        ahead = null;
        if (sent != null) {
            try {
                Reply reply = sent.connection().await(sent.reply());
                if (reply.error().isEmpty()) return reply;
            } catch (QuorateException failed) {
                if (!failed.isTransient()) throw failed;
            }
        }
        Failover.pause(Duration.ofNanos(resumeNanos - System.nanoTime()));
        return failover.read(request(from));
    }

    private Request request(byte[] from) {
        List<Object> arguments = new ArrayList<>(List.of("READ", split.token(), from, "COUNT", pageKeys));
        arguments.addAll(options);
        return Request.of("BULK", arguments);
    }
}
