package io.quorate.server.memory;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SpareMemoryTest {
    private static final long MIB = 1L << 20;

    /// A node of 1,000 MiB on a machine of 8,000; its cache has 500 MiB, and 40 in any case. 10 are expected.
    @ParameterizedTest
    @CsvSource({"700, 5000, 290", "1100, 5000, -110", "700, 1050, 40", "700, 900, -110", "3000, 5000, -460"})
    void theScarcerMemoryCounts(long residentMib, long availableMib, long spareMib, @TempDir Path proc)
            throws IOException {
        Files.writeString(
                Files.createDirectory(proc.resolve("self")).resolve("status"),
                "Name:\tjava\nVmHWM:\t 9 kB\nVmRSS:\t 1 kB\nRssAnon:\t  " + residentMib * 1024 + " kB\n");
        Files.writeString(
                proc.resolve("meminfo"),
                "MemTotal:        8192000 kB\nMemFree: 1 kB\nMemAvailable:   " + availableMib * 1024 + " kB\n");
        assertThat(new SpareMemory(proc, 1_000 * MIB, 40 * MIB).bytes(500 * MIB, 10 * MIB))
                .isEqualTo(spareMib * MIB);
    }

    @Test
    void allResidentMemoryCountsIfMappedFilesAreNotReportedApart(@TempDir Path proc) throws IOException {
        Files.writeString(Files.createDirectory(proc.resolve("self")).resolve("status"), "VmRSS:\t 716800 kB\n");
        Files.writeString(proc.resolve("meminfo"), "MemTotal: 8192000 kB\nMemAvailable: 5120000 kB\n");
        long spare = new SpareMemory(proc, 1_000 * MIB, 40 * MIB).bytes(500 * MIB, 0);
        assertThat(spare).isEqualTo(300 * MIB);
    }

    @Test
    void aFailedReadTakesNothingFromTheCache(@TempDir Path proc) throws IOException {
        Files.createFile(proc.resolve("meminfo"));
        assertThat(new SpareMemory(proc, 1_000 * MIB, 40 * MIB).bytes(500 * MIB, 10 * MIB))
                .isZero();
    }

    @Test
    void withoutFiguresTheCacheHasItsLeastSize(@TempDir Path proc) {
        assertThat(new SpareMemory(proc, 1_000 * MIB, 40 * MIB).bytes(10 * MIB, 0))
                .isEqualTo(30 * MIB);
    }
}
