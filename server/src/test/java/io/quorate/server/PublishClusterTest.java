package io.quorate.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// For its subscribers a cluster is one server.
@Tag("slow")
class PublishClusterTest {
    private static final int NODES = 3;
    private static final int MESSAGES = 500;

    private static QuorateCluster cluster;

    @BeforeAll
    static void start(@TempDir Path folder) throws StartException {
        cluster = QuorateCluster.start(NODES, folder);
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    private static List<LineClient> clients(String first, int lineCount) throws IOException {
        List<LineClient> clients = new ArrayList<>();
        for (int node = 0; node < NODES; node++) {
            var client = new LineClient(cluster.port(node));
            client.ask(first, lineCount);
            clients.add(client);
        }
        return clients;
    }

    private static void close(List<LineClient> clients) throws IOException {
        for (LineClient client : clients) client.close();
    }

    @Test
    void eachSubscriberGetsTheMessagesOfEachPublisherInTheirOrder() throws IOException {
        List<LineClient> subscribers = clients("SUBSCRIBE order", 6);
        List<LineClient> publishers = clients("PING", 1);
        for (int i = 0; i < MESSAGES; i++) {
            for (int node = 0; node < NODES; node++) publishers.get(node).send("PUBLISH order " + node + ":" + i);
        }
        for (LineClient subscriber : subscribers) {
            int[] next = new int[NODES];
            for (int i = 0; i < NODES * MESSAGES; i++) {
                String payload = subscriber.read(7).replaceFirst(".* ", "");
                int node = payload.charAt(0) - '0';
                assertThat(payload).isEqualTo(node + ":" + next[node]++);
            }
        }
        close(subscribers);
        close(publishers);
    }

    @Test
    void subscribersOfAllNodesCount() throws IOException {
        List<LineClient> subscribers = clients("SUBSCRIBE counted", 6);
        subscribers.getFirst().ask("PSUBSCRIBE count*", 6);
        List<LineClient> publishers = clients("PING", 1);
        for (LineClient publisher : publishers) {
            publisher.askUntil("PUBSUB NUMSUB counted", 4, "*2 $7 counted :3");
            publisher.askUntil("PUBSUB NUMPAT", 1, ":1");
            assertThat(publisher.ask("PUBLISH counted x", 1)).isEqualTo(":4");
        }
        close(subscribers);
        for (LineClient publisher : publishers) publisher.askUntil("PUBLISH counted x", 1, ":0");
        close(publishers);
    }

    /// Wherever the keys of the transaction are led, the messages leave in the order in which the client has sent them.
    @Test
    void aMessageInATransactionKeepsItsPlace() throws IOException {
        List<LineClient> subscribers = clients("SUBSCRIBE inside", 6);
        try (var publisher = new LineClient(cluster.port(0))) {
            for (int i = 0; i < 30; i++) {
                publisher.ask("PUBLISH inside " + i, 1);
                assertThat(publisher.ask("MULTI\r\nSET k" + i + " v\r\nPUBLISH inside t" + i + "\r\nEXEC", 6))
                        .startsWith("+OK +QUEUED +QUEUED *2 +OK :");
            }
        }
        for (LineClient subscriber : subscribers) {
            for (int i = 0; i < 30; i++) {
                assertThat(subscriber.read(7)).endsWith(" " + i);
                assertThat(subscriber.read(7)).endsWith(" t" + i);
            }
        }
        close(subscribers);
    }

    /// On the node that leads the key, the second script runs while the message of the first waits for its commit.
    @Test
    void aSubscriberGetsTheMessagesOfItsOwnPipelinedScripts() throws IOException {
        for (int node = 0; node < NODES; node++) {
            try (var client = new LineClient(cluster.port(node))) {
                // The last messages of the client before may still be on their way to this node.
                String channel = "own" + node;
                client.send("HELLO 3\r\nSUBSCRIBE " + channel);
                while (!client.read(1).equals(channel)) {}
                client.read(1);
                for (int key = 0; key < 8; key++) {
                    String script = "EVAL \"redis.call('INCR', KEYS[1]) redis.call('PUBLISH', ARGV[1], 'm')\" 1 n" + key
                            + " " + channel;
                    assertThat(client.ask(script + "\r\n" + script + "\r\nPING", 17))
                            .endsWith("+PONG");
                }
            }
        }
    }

    @Test
    void aScriptThatPublishesWithoutEndIsRefused() throws IOException {
        try (var client = new LineClient(cluster.port(0))) {
            String script = "redis.call('INCR', KEYS[1]) local text = string.rep('x', 100000)"
                    + " while true do redis.pcall('PUBLISH', 'endless', text) end";

            assertThat(client.ask("EVAL \"" + script + "\" 1 endless", 1)).contains("may publish at most");
            assertThat(client.ask("EXISTS endless", 1)).isEqualTo(":0");
        }
    }

    @Test
    void eventsOfAllKeysReachTheSubscribersOfEveryNode() throws IOException {
        List<LineClient> subscribers = clients("PSUBSCRIBE __key*__:event-*", 6);
        try (var client = new LineClient(cluster.port(0))) {
            assertThat(client.ask("CONFIG SET notify-keyspace-events K$gx", 1)).isEqualTo("+OK");
            assertThat(client.ask("CONFIG GET notify-keyspace-events", 5)).endsWith(" g$xK");
            // The other nodes may learn of the value a moment later.
            for (int i = 0; i < 20; i++) {
                do client.ask("SET event-" + i + " v", 1);
                while (!subscribers.getFirst().isReady());
                while (subscribers.getFirst().isReady()) subscribers.getFirst().read(9);
            }
            client.ask("SET event-last v PX 1", 1);
        }
        for (LineClient subscriber : subscribers) {
            for (String event = ""; !event.endsWith("event-last $7 expired"); ) event = subscriber.read(9);
            subscriber.close();
        }
    }

    @Test
    void shardChannelsAreServedByEveryNode() throws IOException {
        List<LineClient> subscribers = clients("SSUBSCRIBE shard", 6);
        try (var publisher = new LineClient(cluster.directPort(1))) {
            publisher.ask("SPUBLISH shard hello", 1);
        }
        for (LineClient subscriber : subscribers) {
            assertThat(subscriber.read(7)).isEqualTo("*3 $8 smessage $5 shard $5 hello");
        }
        close(subscribers);
    }

    /// A monitor is no subscriber: it sees the requests of its own node's clients.
    @Test
    void aMonitorSeesWhatClientsOfItsNodeAskForWhicheverNodeAnswers() throws IOException {
        try (var monitor = new LineClient(cluster.port(0));
                var own = new LineClient(cluster.port(0));
                var other = new LineClient(cluster.port(1))) {
            assertThat(monitor.ask("MONITOR", 1)).isEqualTo("+OK");
            for (int i = 0; i < 20; i++) {
                assertThat(other.ask("SET other" + i + " v", 1)).isEqualTo("+OK");
                assertThat(own.ask("SET own" + i + " v", 1)).isEqualTo("+OK");
                assertThat(monitor.read(1)).endsWith("] \"SET\" \"own" + i + "\" \"v\"");
            }
            own.ask("MGET own1 own2 own3", 7);
            assertThat(monitor.read(1)).endsWith("] \"MGET\" \"own1\" \"own2\" \"own3\"");
        }
    }
}
