package io.quorate.server.guard;

import io.quorate.server.log.NodeLog;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.TimeUnit;

/// The lines of the audit log on their way to the disk, and the thread that writes them.
///
/// A line that finds no room, or that the disk refuses, is dropped and counted. The next write says how many.
final class AuditWriter implements AutoCloseable {
    /// Takes whole lines, or none of them.
    interface Sink {
        void append(byte[] lines) throws IOException;
    }

    /// The lines that one kind of event may still have. The number grows back with time.
    private static final class Budget {
        private final int max;
        private final double perNano;
        private double left;
        private long nanos = System.nanoTime();

        Budget(int max, int perSecond) {
            this.max = max;
            perNano = perSecond / 1e9;
            left = max;
        }

        boolean takeOne() {
            long now = System.nanoTime();
            left = Math.min(max, left + (now - nanos) * perNano);
            nanos = now;
            if (left < 1) return false;
            left--;
            return true;
        }
    }

    /// Memory of waiting lines. Refusals and logins get half of it, so that they cannot crowd out a command.
    static final int WAITING_BYTES_MAX = 4 << 20;
    /// Refusals cost their sender nothing. Without a bound, a flood would rotate all other lines away in seconds.
    static final int REFUSALS_AT_ONCE = 2_000;
    /// Logins need no right, and so have a bound, too. All clients of a node may log in at once.
    static final int LOGINS_AT_ONCE = 20_000;
    /// Failed handshakes need not even a certificate. They have small bounds apart, so that they hide no failed login.
    static final int HANDSHAKES_AT_ONCE = 200;

    private static final int LINES_PER_SECOND = 100;
    private static final int HANDSHAKES_PER_SECOND = 10;
    /// Size of one write, but for its last line. Half of the smallest file.
    private static final int WRITE_BYTES = 32 * 1024;
    /// Time after which dropped lines are reported, if no other line is written.
    private static final long REPORT_MILLIS = 1_000;

    private static final Duration CLOSING_TIME_MAX = Duration.ofSeconds(5);

    private final Sink sink;
    private final Thread thread;
    private final Deque<byte[]> waiting = new ArrayDeque<>();
    private final Budget refusals = new Budget(REFUSALS_AT_ONCE, LINES_PER_SECOND);
    private final Budget logins = new Budget(LOGINS_AT_ONCE, LINES_PER_SECOND);
    private final Budget handshakes = new Budget(HANDSHAKES_AT_ONCE, HANDSHAKES_PER_SECOND);
    private final Budget peers = new Budget(HANDSHAKES_AT_ONCE, HANDSHAKES_PER_SECOND);
    private long waitingBytes;
    private long writtenCount;
    private long droppedCount;
    /// The part of [#droppedCount] that the file tells of.
    private long reportedCount;

    private boolean isClosed;
    private volatile List<String> alarms = List.of();

    private AuditWriter(Sink sink) {
        this.sink = sink;
        thread = Thread.ofPlatform().name("audit").daemon().unstarted(this::run);
    }

    static AuditWriter start(Sink sink) {
        var writer = new AuditWriter(sink);
        writer.thread.start();
        return writer;
    }

    /// True if a refusal may have a line now. If not, the line counts as dropped.
    synchronized boolean takesRefusal() {
        return takes(refusals);
    }

    /// True if a successful login may have a line now. If not, the line counts as dropped.
    synchronized boolean takesLogin() {
        return takes(logins);
    }

    /// As [#takesRefusal], for a failed TLS handshake of a client.
    synchronized boolean takesHandshake() {
        return takes(handshakes);
    }

    /// As [#takesRefusal], for a wrong secret or certificate at the peer port.
    synchronized boolean takesPeer() {
        return takes(peers);
    }

    private boolean takes(Budget budget) {
        if (budget.takeOne()) return true;
        droppedCount++;
        return false;
    }

    /// @param isCheap whether the line is of a kind that any client can cause
    void add(JsonLine line, boolean isCheap) {
        byte[] bytes = line.bytes();
        synchronized (this) {
            if (waitingBytes + bytes.length > (isCheap ? WAITING_BYTES_MAX / 2 : WAITING_BYTES_MAX)) {
                droppedCount++;
                return;
            }
            waiting.add(bytes);
            waitingBytes += bytes.length;
            notifyAll();
        }
    }

    private void run() {
        try {
            while (awaitLines()) write();
            write();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    /// @return false once the log is closed and no line waits
    @SuppressWarnings("WaitNotInLoop") // the caller's loop also serves the report of dropped lines
    private synchronized boolean awaitLines() throws InterruptedException {
        if (waiting.isEmpty() && !isClosed) TimeUnit.MILLISECONDS.timedWait(this, REPORT_MILLIS);
        return !waiting.isEmpty() || !isClosed;
    }

    private void write() {
        var lines = new ByteArrayOutputStream();
        int count = 0;
        long unreported;
        synchronized (this) {
            for (; !waiting.isEmpty() && lines.size() < WRITE_BYTES; count++) lines.writeBytes(waiting.remove());
            waitingBytes -= lines.size();
            unreported = droppedCount - reportedCount;
        }
        if (unreported > 0)
            lines.writeBytes(new JsonLine(Instant.now(), "dropped")
                    .number("lines", unreported)
                    .bytes());
        if (lines.size() == 0) return;
        try {
            sink.append(lines.toByteArray());
            written(count, unreported);
        } catch (IOException failure) {
            lost(count, failure);
        }
    }

    private void written(int count, long reported) {
        if (!alarms.isEmpty()) NodeLog.info("audit.recovered", "dropped-lines", reported);
        alarms = List.of();
        synchronized (this) {
            writtenCount += count;
            reportedCount += reported;
        }
    }

    private void lost(int count, IOException failure) {
        if (alarms.isEmpty())
            NodeLog.warn("audit.failed", "why", failure, "effect", "lines of the audit log are dropped");
        alarms = List.of("the audit log cannot be written, and its lines are dropped: " + failure.getMessage());
        synchronized (this) {
            droppedCount += count;
        }
    }

    synchronized long writtenCount() {
        return writtenCount;
    }

    synchronized long droppedCount() {
        return droppedCount;
    }

    List<String> alarms() {
        return alarms;
    }

    @Override
    public void close() {
        synchronized (this) {
            isClosed = true;
            notifyAll();
        }
        try {
            if (!thread.join(CLOSING_TIME_MAX)) NodeLog.warn("audit.failed", "why", "the disk does not answer");
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }
}
