package io.quorate.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

@Tag("slow")
@NullMarked
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ClusterFeedTest extends FeedContract {
    /// Not the shared ones, because these tests add users and many tables.
    private final Nodes nodes = new Nodes();

    @AfterAll
    void stop() throws IOException {
        nodes.close();
    }

    @Override
    QuorateClient client() {
        return nodes.client;
    }

    @Override
    ClientSettings otherNode() {
        return ClientSettings.of(nodes.address(2));
    }

    @Test
    void aTableWithoutLeadersHasNoFeed() {
        assertThatThrownBy(() -> create("unled", "replication=quorum", "conflict=crdt"))
                .hasMessageContaining("leader");
        assertThat(client().tables().list()).doesNotContain("unled");
    }
}
