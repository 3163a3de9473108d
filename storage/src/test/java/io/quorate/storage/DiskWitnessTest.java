package io.quorate.storage;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DiskWitnessTest {
    @Test
    void theDiskIsBlamedUnlessItsCounterStandsStill(@TempDir Path folder) throws IOException {
        Path counters = folder.resolve("io");
        var witness = new DiskWitness(counters);
        assertThat(witness.getAsBoolean()).isTrue();
        assertThat(witness.getAsBoolean()).isTrue();
        Files.writeString(counters, "rchar: 1\nread_bytes: 4096\n");
        assertThat(witness.getAsBoolean()).isTrue();
        Files.writeString(counters, "rchar: 2\nread_bytes: 4096\n");
        assertThat(witness.getAsBoolean()).isFalse();
        Files.writeString(counters, "rchar: 3\nread_bytes: 8192\n");
        assertThat(witness.getAsBoolean()).isTrue();
    }
}
