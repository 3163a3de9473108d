package io.quorate.storage;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.FlushOptions;

class ScrubTest {
    private static final int FILES = 3;
    private static final int VALUE_BYTES = 10_000;

    @TempDir
    private Path folder;

    private RocksDatabase database;

    @BeforeEach
    void writeFiles() throws Exception {
        database = RocksDatabase.open(folder, RocksConfig.DEFAULT);
        try (var flush = new FlushOptions()) {
            for (byte i = 0; i < FILES; i++) {
                database.db().put(new byte[] {1, i}, new byte[VALUE_BYTES]);
                database.db().flush(flush);
            }
        }
    }

    @AfterEach
    void close() {
        database.close();
    }

    private Path newest() throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            return files.filter(file -> file.toString().endsWith(".sst"))
                    .max(Comparator.naturalOrder())
                    .orElseThrow();
        }
    }

    private void flipABit() throws IOException {
        byte[] bytes = Files.readAllBytes(newest());
        bytes[VALUE_BYTES / 2] ^= 1;
        Files.write(newest(), bytes);
    }

    private Optional<String> scrub(int seconds, long bytesASecond) {
        for (int i = 0; i < seconds; i++) database.scrub().step(bytesASecond);
        return database.scrub().damage();
    }

    @Test
    void aLaterPassFindsABitThatHasFlippedSince() throws IOException {
        assertThat(scrub(2 * FILES, 1 << 20)).isEmpty();
        flipABit();
        assertThat(scrub(FILES, 1 << 20))
                .get()
                .asString()
                .contains(newest().getFileName().toString());
    }

    @Test
    void theRateBoundsTheBytesThatAreRead() throws IOException {
        flipABit();
        assertThat(scrub(100, 0)).isEmpty();
        assertThat(scrub(15, VALUE_BYTES / 10)).isEmpty();
        assertThat(scrub(15, VALUE_BYTES / 10)).isPresent();
    }

    @Test
    void aMissingFileIsDamage() throws IOException {
        Files.delete(newest());
        assertThat(scrub(FILES, 1 << 20)).isPresent();
    }
}
