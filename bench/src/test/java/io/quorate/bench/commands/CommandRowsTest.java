package io.quorate.bench.commands;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.command.Command;
import io.quorate.server.Node;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CommandRowsTest {
    private Node node;
    private List<Row> rows;

    @BeforeEach
    void start(@TempDir Path folder) throws IOException {
        node = CommandsBenchmark.startNode(folder);
        rows = Rows.of(node.commands(), 40);
    }

    @AfterEach
    void stop() {
        node.stop();
        assertThat(node.awaitEnd()).isZero();
    }

    @Test
    void everyCommandWithKeysHasARowOrAReason() {
        List<String> covered = new ArrayList<>(Rows.LEFT_OUT.keySet());
        covered.addAll(rows.stream().map(row -> row.command().name()).distinct().toList());
        assertThat(node.commands().runnable())
                .filteredOn(command -> !command.keys().isEmpty())
                .extracting(Command::name)
                .containsExactlyInAnyOrderElementsOf(covered);
        assertThat(rows).extracting(Row::name).doesNotHaveDuplicates();
    }

    /// Two steps of a long window send 1 and 16 requests. A refilled copy gets more steps, which wear it out.
    @Test
    void everyRowMeetsDataAndGetsNoError() throws IOException {
        var store = new Originals(List.of(new InetSocketAddress(InetAddress.getLoopbackAddress(), node.port())));
        Map<String, Map<String, Long>> errors = new TreeMap<>();
        for (Row row : rows) {
            try (var trial = new Trial(row, store, List.of(), 1)) {
                for (int i = 0; i < (row.keys() == Row.Keys.REFILLED ? 12 : 2); i++) trial.step(Duration.ofHours(1));
                if (!trial.errors().isEmpty()) errors.put(row.name(), trial.errors());
            }
        }
        assertThat(errors).isEmpty();
    }
}
