package io.quorate.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.server.Node;
import io.quorate.server.config.Configuration;
import io.quorate.server.config.Sources;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

@NullMarked
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class SingleNodeBulkReadTest extends BulkReadContract {
    private Node node;
    private QuorateClient client;

    @BeforeAll
    void start(@TempDir Path folder) throws Exception {
        Configuration configuration = Configuration.defaults();
        for (String setting : List.of("data=" + folder, "port=0", "admin-port=-1", "requirepass=secret")) {
            configuration = Sources.set(configuration, setting);
        }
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
        return ClientSettings.of("127.0.0.1:" + node.port()).withLogin("default", "secret");
    }

    @Test
    void aLargePartitionIsCutIntoSplitsThatHaveEachKeyOnce() {
        List<String> rows = fill("cut:", 15_000);
        ReadPlan plan = client.plan(Selection.keys("cut:*"), 3);

        assertThat(plan.splits()).hasSize(3);
        assertThat(read(client, plan, ReadOptions.ALL).stream().sorted().toList())
                .isEqualTo(rows.stream().sorted().toList());
    }

    @Test
    void fieldsAreChosenInAnyCase() {
        fill("case:", 20);
        ReadOptions odd = SMALL_PAGES.inAnyCase().withFields(List.of("N")).where("PARITY", "1");
        ReadPlan plan = client.plan(Selection.keys("case:?"), 1);

        assertThat(read(client, plan, odd)).hasSize(5).contains("case:3 {n=3}");
        assertThat(client.count(plan.splits().getFirst(), odd).total()).isEqualTo(5);
    }

    @Test
    void aWrongPasswordIsNamedAndNotRetried() {
        assertThatThrownBy(() -> QuorateClient.connect(otherNode().withLogin(null, "wrong")))
                .hasMessageContaining("WRONGPASS")
                .isInstanceOfSatisfying(
                        QuorateException.class,
                        failed -> assertThat(failed.isTransient()).isFalse());
    }

    @Test
    void tlsToAPortThatDoesNotSpeakItFailsWithTheAddress() {
        assertThatThrownBy(() -> QuorateClient.connect(otherNode().withTls(true).withTimeout(Duration.ofSeconds(1))))
                .hasMessageStartingWith("cannot connect to 127.0.0.1:" + node.port());
    }
}
