package io.quorate.core.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class EncodingsTest {
    private final CommandRunner runner = new CommandRunner(CommandRunner.Where.STORE, CommandLimits.of(1 << 20));

    private String ask(String... words) {
        List<byte[]> request = new ArrayList<>();
        for (String word : words) request.add(word.getBytes(StandardCharsets.US_ASCII));
        return Transcript.print(runner.run(request.toArray(new byte[0][]))).strip();
    }

    private void fill(String command, String key, int count) {
        for (int i = 0; i < count; i++) ask(command, key, Integer.toString(i));
    }

    @Test
    void aListIsPackedByItsBytes() {
        fill("RPUSH", "few", 500);
        fill("RPUSH", "many", 3_000);
        assertThat(ask("OBJECT", "ENCODING", "few")).isEqualTo("\"listpack\"");
        assertThat(ask("OBJECT", "ENCODING", "many")).isEqualTo("\"quicklist\"");
    }

    @Test
    void aSetIsNamedByItsMembers() {
        fill("SADD", "numbers", 512);
        fill("SADD", "more", 513);
        ask("SADD", "text", "1", "a");
        assertThat(ask("OBJECT", "ENCODING", "numbers")).isEqualTo("\"intset\"");
        assertThat(ask("OBJECT", "ENCODING", "more")).isEqualTo("\"hashtable\"");
        assertThat(ask("OBJECT", "ENCODING", "text")).isEqualTo("\"listpack\"");
    }
}
