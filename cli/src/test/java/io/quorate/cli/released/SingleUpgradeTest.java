package io.quorate.cli.released;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.cli.node.Launched;
import io.quorate.server.client.RespClient;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A single node may go back to the last release until its upgrade is finished. Each process ends by `kill -9`.
@Tag("slow")
class SingleUpgradeTest {
    private final List<String> list =
            new ArrayList<>(IntStream.range(0, 1_000).mapToObj(i -> "e" + i).toList());

    @TempDir
    private Path folder;

    private Launched start(String classPath) throws IOException {
        return Launched.runOf(classPath, "start", "--port=0", "--admin-port=-1", "--data=" + folder.resolve("data"));
    }

    private void compareAndEdit(RespClient client) throws IOException {
        assertThat(client.ask("LRANGE", "list", "0", "-1")).isEqualTo(list);
        assertThat(client.ask("LREM", "list", "1", list.remove(300))).isEqualTo(1L);
        list.add(600, "before " + list.get(600));
        assertThat(client.ask("LINSERT", "list", "BEFORE", list.get(601), list.get(600)))
                .isEqualTo(1_000L);
    }

    private void backUp(RespClient client, String name) throws IOException {
        assertThat(client.ask("BACKUP", folder.resolve(name).toString())).isNotInstanceOf(RespClient.Refused.class);
    }

    private String restore(String classPath, String name) throws IOException {
        String backup = folder.resolve(name).toString();
        try (var restore = Launched.runOf(classPath, "restore", backup, backup + "-restored")) {
            int _ = restore.awaitEnd();
            return restore.output();
        }
    }

    @Test
    void theLastReleaseReadsAllThatIsWrittenUntilTheUpgradeIsFinishedAndThenRefusesTheFolder() throws Exception {
        try (var node = start(Released.classPath());
                var client = new RespClient(node.port())) {
            var _ = client.ask(
                    Stream.concat(Stream.of("RPUSH", "list"), list.stream()).toArray(String[]::new));
        }
        for (String program : List.of(Released.today(), Released.classPath())) {
            try (var node = start(program);
                    var client = new RespClient(node.port())) {
                compareAndEdit(client);
            }
        }
        try (var node = start(Released.today());
                var client = new RespClient(node.port())) {
            backUp(client, "before");
            assertThat(client.ask("NODE", "UPGRADE", "FINISH")).asString().startsWith("the upgrade is finished");
            compareAndEdit(client);
            backUp(client, "after");
        }
        assertThat(restore(Released.classPath(), "before")).startsWith("restored");
        assertThat(restore(Released.classPath(), "after")).contains("it has version 5");
        assertThat(restore(Released.today(), "after")).startsWith("restored");
        assertThat(folder.resolve("after-restored/FORMAT")).hasContent("quorate data 11");

        try (var node = start(Released.classPath())) {
            assertThat(node.awaitEnd()).isNotZero();
            assertThat(node.output()).contains("says format 11");
        }
        try (var node = start(Released.today());
                var client = new RespClient(node.port())) {
            compareAndEdit(client);
        }
    }
}
