package io.quorate.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.command.Command;
import io.quorate.core.command.Reply;
import io.quorate.storage.FileDisk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Checks which thread writes the commit log, with a clock that advances by a given step each time it is read.
class MeasuredDiskTest {
    private static final String FILE = "segment";
    private static final int LARGE_BYTES = 1 << 20;
    private static final long SLOW_NANOS = 50_000_000;

    private final BlockingQueue<Runnable> completions = new LinkedBlockingQueue<>();
    private final List<FileDisk> opened = new ArrayList<>();
    private final MeasuredDisk disk;
    private long nowNanos;
    private long stepNanos;
    private boolean wasInline;

    MeasuredDiskTest(@TempDir Path folder) throws IOException {
        Files.write(folder.resolve(FILE), new byte[LARGE_BYTES]);
        disk = new MeasuredDisk(inline -> open(folder, inline), () -> nowNanos += stepNanos);
    }

    private FileDisk open(Path folder, BooleanSupplier inline) {
        opened.add(FileDisk.open(folder, completions::add, () -> wasInline = inline.getAsBoolean()));
        return opened.getLast();
    }

    @AfterEach
    void close() {
        opened.forEach(FileDisk::close);
    }

    /// Writes, and returns whether the calling thread has done it.
    private boolean writesInline(int bytes, boolean sync) throws InterruptedException {
        disk.write(FILE, 0, new byte[bytes], 0, bytes, sync, _ -> {});
        completions.take().run();
        return wasInline;
    }

    private void read() {
        disk.ran(Command.named("get").does(_ -> Reply.OK));
    }

    @Test
    void aSyncIsLeftToAnotherThreadIfReadsWouldWaitForIt() throws InterruptedException {
        assertThat(writesInline(100, true)).isTrue();
        read();
        assertThat(writesInline(100, true)).isFalse();
        assertThat(writesInline(100, true)).isTrue();
    }

    @Test
    void smallCopiesAreInlineBesideReadsAndSlowSyncs() throws InterruptedException {
        stepNanos = SLOW_NANOS;
        assertThat(writesInline(100, true)).isTrue();
        stepNanos = 0;
        assertThat(writesInline(100, true)).isFalse();
        read();
        assertThat(writesInline(100, false)).isTrue();
        assertThat(writesInline(LARGE_BYTES, false)).isFalse();
    }

    /// The kernel delays one write of many.
    @Test
    void afterOneLongDelayCopiesAreLeftToAnotherThreadForAWhile() throws InterruptedException {
        stepNanos = SLOW_NANOS / 10;
        assertThat(writesInline(100, false)).isTrue();
        stepNanos = SLOW_NANOS;
        assertThat(writesInline(100, false)).isTrue();
        stepNanos = 0;
        nowNanos += 10 * SLOW_NANOS;
        assertThat(writesInline(100, false)).isFalse();
        nowNanos += 200 * SLOW_NANOS;
        assertThat(writesInline(100, false)).isTrue();
    }
}
