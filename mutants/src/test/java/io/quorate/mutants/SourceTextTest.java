package io.quorate.mutants;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SourceTextTest {
    @Test
    void checksOfInvariantsAreNotMutated(@TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("Sample.java"), """
            int a = b + 1;
            Invariant.check("L1: a < b", a < b);
            Invariant.check(
                    "L2: b < c",
                    b < c);
            if (a > c) throw new IllegalStateException("a: " + a);
            a++;
            """);
        SourceText text = SourceText.read(file);
        assertThat(IntStream.rangeClosed(1, 7).filter(text::isLeftOut)).containsExactly(2, 3, 4, 5, 6);
    }

    @Test
    void aGuardIsAnIfThatLeavesAtOnce(@TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("Sample.java"), """
                if (a) return;
                if (b) {
                    refuse();
                    continue;
                }
                if (c)
                    count++;
                return;
                if (d) {
                    if (e) return;
                }
                """);
        SourceText text = SourceText.read(file);
        assertThat(IntStream.rangeClosed(1, 11).filter(text::isGuard)).containsExactly(1, 2, 10);
    }
}
