package io.quorate.cli.rdb;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.rdb.DumpWriter;
import io.quorate.core.rdb.Form;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Damaged files.
class RdbReaderTest {
    @Test
    void eachCutAndEachChangedByteIsFound(@TempDir Path folder) throws IOException {
        Path path = folder.resolve("dump.rdb");
        byte[] word = "word".getBytes(StandardCharsets.US_ASCII);
        try (var writer = new RdbWriter(path, RdbWriter.Format.REDIS)) {
            DumpWriter list = DumpWriter.collection(Form.LIST, 1);
            list.put(word);
            writer.put(0, "list", -1, list.end().toByteArray());
            DumpWriter hash = DumpWriter.hashWithTimes(1, 5);
            hash.putDeadline(7);
            hash.put(word);
            hash.put(word);
            writer.put(3, "hash", 9, hash.end().toByteArray());
            writer.finish();
        }
        byte[] file = Files.readAllBytes(path);
        assertThat(RdbFuzz.read(file, true)).isEqualTo(file.length);

        for (int at = 0; at < file.length; at++) {
            assertThat(RdbFuzz.read(Arrays.copyOf(file, at), true))
                    .as("cut at %d", at)
                    .isNegative();
            for (int change = 1; change < 256; change += 7) {
                byte[] changed = file.clone();
                changed[at] = (byte) (changed[at] + change);
                assertThat(RdbFuzz.read(changed, change % 2 == 0))
                        .as("%d added at %d", change, at)
                        .isNegative();
            }
        }
    }
}
