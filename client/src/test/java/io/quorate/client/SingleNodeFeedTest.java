package io.quorate.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.server.Node;
import io.quorate.server.config.Configuration;
import io.quorate.server.config.Sources;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@NullMarked
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class SingleNodeFeedTest extends FeedContract {
    private Path folder;
    private Node node;
    private QuorateClient client;

    @BeforeAll
    void start(@TempDir Path data) throws Exception {
        folder = data;
        Configuration configuration = Configuration.defaults();
        for (String setting : List.of("data=" + folder, "port=0", "admin-port=-1"))
            configuration = Sources.set(configuration, setting);
        node = Node.start(configuration);
        client = QuorateClient.connect(otherNode());
    }

    @AfterAll
    void stop() {
        client.close();
        node.stop();
        assertThat(node.awaitEnd()).isZero();
    }

    @Override
    QuorateClient client() {
        return client;
    }

    @Override
    ClientSettings otherNode() {
        return ClientSettings.of("127.0.0.1:" + node.port());
    }

    @Test
    void aCursorOutlivesARestartAndAFlush() throws Exception {
        write("TABLE ALTER default changes=1h");
        ChangeQuery query = fromNow("default");
        write("SET before 1");
        stop();
        start(folder);
        write("FLUSHALL", "SET after 2");

        assertThat(lines(query)).containsExactly("PUT before string 1", "FLUSH  ", "PUT after string 2");
        assertThat(events(query).get(1).flushed().orElseThrow().contains("before".getBytes(StandardCharsets.UTF_8)))
                .isTrue();
    }

    @Test
    @Timeout(60)
    void aWaitingReaderThatIsGoneIsForgotten() throws IOException {
        String cursor = create("left").from();
        try (var socket = new Socket(InetAddress.getLoopbackAddress(), node.port())) {
            socket.getOutputStream()
                    .write(("CHANGES left " + cursor + " BLOCK 0\r\n").getBytes(StandardCharsets.UTF_8));
            socket.shutdownOutput();
            assertThat(socket.getInputStream().read())
                    .as("the node closes the connection")
                    .isEqualTo(-1);
        }
    }
}
