package io.quorate.cli.migration;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.TimeUnit;

/// Bytes on their way from one thread to another, on disk. A master drops a replica that reads too slowly.
final class Spool extends InputStream {
    private static final long FILE_BYTES = 64 << 20;

    private final Path folder;
    private final Deque<FileChannel> files = new ArrayDeque<>();
    private long writtenBytes;
    private long readBytes;
    private boolean isEnded;

    Spool(Path folder) {
        this.folder = folder;
    }

    synchronized void write(byte[] bytes, int count) throws IOException {
        if (isEnded) throw new EOFException("the import has left");
        for (int done = 0; done < count; ) {
            long at = writtenBytes % FILE_BYTES;
            if (at == 0) {
                files.add(FileChannel.open(
                        Files.createTempFile(folder, "stream", ""),
                        StandardOpenOption.READ,
                        StandardOpenOption.WRITE,
                        StandardOpenOption.DELETE_ON_CLOSE));
            }
            int some = files.getLast()
                    .write(ByteBuffer.wrap(bytes, done, (int) Math.min(count - done, FILE_BYTES - at)), at);
            done += some;
            writtenBytes += some;
        }
        notifyAll();
    }

    /// Lets the reader come to an end behind the bytes that were written.
    synchronized void end() {
        isEnded = true;
        notifyAll();
    }

    /// Waits for a byte or the end.
    ///
    /// @return false if neither has come in time
    synchronized boolean await(long millis) throws IOException {
        long until = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(millis);
        try {
            while (readBytes == writtenBytes && !isEnded && until - System.nanoTime() > 0)
                TimeUnit.NANOSECONDS.timedWait(this, until - System.nanoTime());
        } catch (InterruptedException interrupt) {
            Thread.currentThread().interrupt();
            throw new MigrationException("interrupted");
        }
        return readBytes < writtenBytes || isEnded;
    }

    @Override
    public synchronized int available() {
        return (int) Math.min(Integer.MAX_VALUE, writtenBytes - readBytes);
    }

    @Override
    public int read() throws IOException {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
    }

    @Override
    public synchronized int read(byte[] into, int from, int length) throws IOException {
        while (!await(Integer.MAX_VALUE)) {}
        if (files.isEmpty() || readBytes == writtenBytes) return -1;
        int count = files.getFirst().read(ByteBuffer.wrap(into, from, length), readBytes % FILE_BYTES);
        readBytes += count;
        if (readBytes % FILE_BYTES == 0) files.removeFirst().close();
        return count;
    }

    @Override
    public synchronized void close() throws IOException {
        end();
        while (!files.isEmpty()) files.removeFirst().close();
    }
}
