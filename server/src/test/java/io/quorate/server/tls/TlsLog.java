package io.quorate.server.tls;

import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.logging.Handler;
import java.util.logging.LogRecord;
import java.util.logging.Logger;

/// The log lines of one event.
final class TlsLog extends Handler implements AutoCloseable {
    private final String event;
    private final BlockingQueue<String> lines = new LinkedBlockingQueue<>();
    private final Logger logger = Logger.getLogger("io.quorate");

    TlsLog(String event) {
        this.event = event;
        logger.addHandler(this);
    }

    /// Waits for the next line.
    String next() throws InterruptedException {
        String line = lines.poll(1, TimeUnit.MINUTES);
        if (line == null) throw new AssertionError("no line " + event);
        return line;
    }

    /// The lines that [#next] has not taken.
    List<String> rest() {
        return List.copyOf(lines);
    }

    @Override
    public void publish(LogRecord record) {
        if (record.getMessage().startsWith(event + ' ')) lines.add(record.getMessage());
    }

    @Override
    public void flush() {}

    @Override
    public void close() {
        logger.removeHandler(this);
    }
}
