package io.quorate.cli.clients;

import static io.quorate.core.Waiting.await;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Checks whether a library repeats a write that was executed, as docs/guides/clients.md says for each library.
@Tag("slow")
@Isolated("beside other tests a node may stand still for so long that it is replaced")
class ResendingTest {
    private static final String FAILED = "failed: ";

    @RegisterExtension
    private static final SharedCluster CLUSTER = new SharedCluster();

    @BeforeAll
    static void install() throws IOException {
        Scripts.install();
    }

    static List<Library> libraries() {
        return Library.ALL;
    }

    @ParameterizedTest
    @MethodSource("libraries")
    void aWriteWhoseAnswerWasLostIsDoneAgainOnlyByLibrariesThatAreKnownToResend(Library library) throws Exception {
        String key = "resending:" + Library.ALL.indexOf(library);
        List<Integer> ports = IntStream.range(0, CLUSTER.nodes().size())
                .map(library.isCluster() ? CLUSTER.nodes()::directPort : CLUSTER.nodes()::port)
                .boxed()
                .toList();
        try (var relays = new CuttingRelays(ports);
                var client = library.connect(relays.ports())) {
            assertThat(answer(client, "GET", key)).isEqualTo("null");
            String told = asked(client, "INCR", key);
            assertThat(relays.hasCut()).as("an INCR that %s was cut", told).isTrue();
            assertThat(answer(client, "GET", key))
                    .as("after an INCR that %s", told)
                    .isEqualTo(library.resends() ? "2" : "1");
        }
    }

    /// Repeats a request until there is a reply: some libraries refuse requests while they connect.
    private static String answer(LiveClient client, String call, String key) {
        return await().until(() -> asked(client, call, key), said -> !said.startsWith(FAILED));
    }

    private static String asked(LiveClient client, String call, String key) {
        try {
            return String.valueOf(client.ask(call, key));
        } catch (Exception failure) {
            return FAILED + failure;
        }
    }
}
