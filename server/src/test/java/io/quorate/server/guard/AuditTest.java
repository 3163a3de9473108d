package io.quorate.server.guard;

import static io.quorate.core.Waiting.await;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigParseOptions;
import com.typesafe.config.ConfigSyntax;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AuditTest {
    private final StringBuilder written = new StringBuilder();

    private static Config json(String line) {
        return ConfigFactory.parseString(line, ConfigParseOptions.defaults().setSyntax(ConfigSyntax.JSON));
    }

    private static JsonLine line(String event) {
        return new JsonLine(Instant.EPOCH, event);
    }

    private void keep(byte[] lines) {
        written.append(new String(lines, US_ASCII));
    }

    private long reportedAsDropped() {
        return written.toString()
                .lines()
                .filter(line -> line.contains("\"dropped\""))
                .mapToLong(line -> json(line).getLong("lines"))
                .sum();
    }

    @Test
    void anyBytesStayOneLineOfJson() {
        String name = "a\"b\\\r\n\0\u2028\u00FC\uD83D\uDE00";
        byte[] all = new byte[256];
        for (int i = 0; i < all.length; i++) all[i] = (byte) i;

        String line = new String(
                line("x")
                        .text("user", name)
                        .texts("arguments", List.of(name.getBytes(UTF_8), all))
                        .bytes(),
                US_ASCII);

        assertThat(line).matches("[ -~]+\n");
        assertThat(json(line).getString("time")).isEqualTo("1970-01-01T00:00:00.000Z");
        assertThat(json(line).getString("user")).isEqualTo(name);
        assertThat(json(line).getStringList("arguments").getFirst()).isEqualTo(name);
        assertThat(json(line).getStringList("arguments").getLast()).endsWith("\\xfe\\xff");
    }

    @Test
    void aNameThatIsCutInsideASurrogatePairStaysUnicode() {
        String kept = "\u007F".repeat(511);
        String line = new String(line("x").text("user", kept + "\uD83D\uDE00").bytes(), US_ASCII);

        assertThat(line).matches("[ -~]+\n");
        assertThat(json(line).getString("user")).isEqualTo(kept + "?...");
    }

    @Test
    void aHugeRequestMakesAShortLine() {
        byte[] line = line("x")
                .texts("arguments", Collections.nCopies(100_000, new byte[1 << 20]))
                .bytes();

        assertThat(line.length).isLessThan(20_000);
        assertThat(json(new String(line, US_ASCII)).getStringList("arguments").getLast())
                .endsWith("more arguments)");
    }

    @Test
    void aFullDiskRaisesAnAlarmAndTheLossIsReportedLater() {
        var isFull = new AtomicBoolean(true);
        var writer = AuditWriter.start(lines -> {
            if (isFull.get()) throw new IOException("No space left on device");
            keep(lines);
        });
        for (int i = 0; i < 3; i++) writer.add(line("lost"), false);
        await().until(() -> writer.droppedCount() >= 3);
        assertThat(writer.alarms()).singleElement().asString().contains("No space left");

        isFull.set(false);
        writer.add(line("kept"), false);
        writer.close();

        assertThat(written.toString()).contains("kept").doesNotContain("lost");
        assertThat(reportedAsDropped()).isEqualTo(3);
        assertThat(writer.alarms()).isEmpty();
    }

    @Test
    void aDiskThatHangsCostsBoundedMemoryAndRefusalsLeaveRoomForCommands() {
        var answers = new CompletableFuture<Boolean>();
        var writer = AuditWriter.start(lines -> {
            answers.join();
            keep(lines);
        });
        JsonLine large = line("refused").text("object", "x".repeat(500));
        for (int i = 0; i < 20_000; i++) writer.add(large, true);
        writer.add(line("command"), false);
        answers.complete(true);
        writer.close();

        assertThat(written.length()).isLessThan(AuditWriter.WAITING_BYTES_MAX);
        assertThat(written.indexOf("\"command\"")).isPositive();
        assertThat(writer.writtenCount() + reportedAsDropped()).isEqualTo(20_001);
    }

    @Test
    void aFloodOfRefusalsIsCountedInsteadOfWritten() {
        var writer = AuditWriter.start(this::keep);
        int taken = 0;
        int asked = 100 * AuditWriter.REFUSALS_AT_ONCE;
        for (int i = 0; i < asked; i++) if (writer.takesRefusal()) taken++;
        writer.close();

        assertThat(taken).isBetween(AuditWriter.REFUSALS_AT_ONCE, asked / 2);
        assertThat(reportedAsDropped()).isEqualTo(asked - taken);
    }

    @Test
    void aFloodOfLoginsIsCountedAndLeavesRefusalsTheirLines() {
        var writer = AuditWriter.start(this::keep);
        int taken = 0;
        int asked = 10 * AuditWriter.LOGINS_AT_ONCE;
        for (int i = 0; i < asked; i++) if (writer.takesLogin()) taken++;
        assertThat(writer.takesRefusal()).isTrue();
        writer.close();

        assertThat(taken).isBetween(AuditWriter.LOGINS_AT_ONCE, asked / 2);
        assertThat(reportedAsDropped()).isEqualTo(asked - taken);
    }

    @Test
    void aFloodOfHandshakesIsCountedAndLeavesOthersTheirLines() {
        var writer = AuditWriter.start(this::keep);
        int ofClients = 0;
        int ofPeers = 0;
        int asked = 10 * AuditWriter.REFUSALS_AT_ONCE;
        for (int i = 0; i < asked; i++) if (writer.takesHandshake()) ofClients++;
        for (int i = 0; i < asked; i++) if (writer.takesPeer()) ofPeers++;
        assertThat(writer.takesRefusal()).isTrue();
        writer.close();

        assertThat(ofClients).isBetween(AuditWriter.HANDSHAKES_AT_ONCE, AuditWriter.REFUSALS_AT_ONCE);
        assertThat(ofPeers).isBetween(AuditWriter.HANDSHAKES_AT_ONCE, AuditWriter.REFUSALS_AT_ONCE);
        assertThat(reportedAsDropped()).isEqualTo(2L * asked - ofClients - ofPeers);
    }

    @Test
    void filesAreRotatedAndOnlyTheirOwnerReadsThem(@TempDir Path folder) throws IOException {
        Path path = folder.resolve("audit.log");
        var file = new AuditFile(path, 4, 2);
        for (int i = 1; i <= 7; i++) file.append((i + "\n").getBytes(US_ASCII));

        assertThat(Files.readString(path)).isEqualTo("7\n");
        assertThat(Files.readString(folder.resolve("audit.log.1"))).isEqualTo("5\n6\n");
        assertThat(Files.readString(folder.resolve("audit.log.2"))).isEqualTo("3\n4\n");
        try (Stream<Path> all = Files.list(folder)) {
            assertThat(all).hasSize(3);
        }
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(path)))
                .isEqualTo("rw-------");
    }

    @Test
    void halfALineOfACrashDoesNotSpoilTheNextAndAMovedFileIsMadeAgain(@TempDir Path folder) throws IOException {
        Path path = Files.writeString(folder.resolve("audit.log"), "{\"ti");
        var file = new AuditFile(path, 100, 1);
        file.append("a\n".getBytes(US_ASCII));
        Path moved = Files.move(path, folder.resolve("moved"));
        file.append("b\n".getBytes(US_ASCII));

        assertThat(Files.readString(moved)).isEqualTo("{\"ti\na\n");
        assertThat(Files.readString(path)).isEqualTo("b\n");
    }
}
