package io.quorate.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.server.Node;
import io.quorate.server.config.Configuration;
import io.quorate.server.config.Sources;
import java.net.InetAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.logging.Handler;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The beginning, the replies and the end of connections to a single node.
@NullMarked
class ConnectionTest {
    private final List<Node> nodes = new ArrayList<>();

    private String start(Path folder, int clientsMax) throws Exception {
        Configuration configuration = Configuration.defaults();
        for (String setting : List.of("data=" + folder, "port=0", "admin-port=-1", "maxclients=" + clientsMax)) {
            configuration = Sources.set(configuration, setting);
        }
        nodes.add(Node.start(configuration));
        return "127.0.0.1:" + nodes.getLast().port();
    }

    @AfterEach
    void stop() {
        for (Node node : nodes) {
            node.stop();
            assertThat(node.awaitEnd()).isZero();
        }
    }

    @Test
    void aNodeWithoutRoomIsATransientFailure(@TempDir Path folder) throws Exception {
        String address = start(folder, 1);
        try (var first = Nodes.connect(ClientSettings.of(address))) {
            assertThat(first.read("PING").text()).isEqualTo("PONG");
            assertThatThrownBy(() -> QuorateClient.connect(address).close())
                    .isInstanceOfSatisfying(
                            QuorateException.class,
                            full -> assertThat(full.isTransient()).isTrue());
        }
    }

    @Test
    void eachAddressOfANameIsTried(@TempDir Path folder) throws Exception {
        String address = start(folder, 10).replace("127.0.0.1", "store.test");
        InetAddress[] closedThenOpen = {
            InetAddress.getByAddress("store.test", new byte[] {127, 0, 0, 2}),
            InetAddress.getByAddress("store.test", new byte[] {127, 0, 0, 1})
        };
        try (var connector = new Connector(ClientSettings.of(address), _ -> closedThenOpen);
                var failover = new Failover(connector, List.of(address))) {
            assertThat(failover.read(Request.of("PING")).text()).isEqualTo("PONG");
        }
    }

    @Test
    void theStatusQueuedIsAReplyLikeAnyOther(@TempDir Path folder) throws Exception {
        try (var client = Nodes.connect(ClientSettings.of(start(folder, 10)))) {
            List<Outcome> outcomes = new ArrayList<>();
            try (BulkWriter writer = client.bulkWriter()) {
                writer.addTransaction(
                        List.of(
                                Request.of("EVAL", "return {ok='QUEUED'}", 1, "k"),
                                Request.of("EVAL", "return {{}, {{ok='QUEUED'}}, false, {ok='QUEUED'}}", 1, "k"),
                                Request.of("INCR", "k")),
                        outcomes::add);
            }
            List<Reply> replies = outcomes.getFirst().orThrow().list();
            assertThat(replies).hasSize(3);
            assertThat(replies.get(0).text()).isEqualTo("QUEUED");
            List<Reply> nested = replies.get(1).list();
            assertThat(nested.get(0).list()).isEmpty();
            assertThat(nested.get(1).texts()).containsExactly("QUEUED");
            assertThat(nested.get(2).isNil()).isTrue();
            assertThat(nested.get(3).text()).isEqualTo("QUEUED");
            assertThat(replies.get(2).number()).isEqualTo(1);
        }
    }

    @Test
    void closingLogsNoWarning(@TempDir Path folder) throws Exception {
        String address = start(folder, 100);
        List<String> lines = new CopyOnWriteArrayList<>();
        Thread closing = Thread.currentThread();
        Handler handler = new Handler() {
            @Override
            public void publish(LogRecord line) {
                if (line.getLongThreadID() == closing.threadId()) lines.add(line.getMessage());
            }

            @Override
            public void flush() {}

            @Override
            public void close() {}
        };
        Logger log = Logger.getLogger("io.lettuce");
        log.addHandler(handler);
        try {
            for (int i = 0; i < 10; i++) {
                try (var client = Nodes.connect(ClientSettings.of(address))) {
                    client.writeAll(List.of(Request.of("SET", "k", "v")));
                }
            }
        } finally {
            log.removeHandler(handler);
        }
        assertThat(lines).isEmpty();
    }
}
