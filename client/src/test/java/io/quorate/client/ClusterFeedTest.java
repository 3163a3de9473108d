package io.quorate.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@Tag("slow")
@NullMarked
@ExtendWith(Nodes.Shared.class)
class ClusterFeedTest extends FeedContract {
    private final Nodes nodes;

    ClusterFeedTest(Nodes nodes) {
        this.nodes = nodes;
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
