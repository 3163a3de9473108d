package io.quorate.storage;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.control.bootstrap.Standing;
import io.quorate.core.control.metadata.Addresses.Endpoint;
import io.quorate.core.identity.NodeId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RejoiningTest {
    private static final NodeId SELF = new NodeId(1);
    private static final long CLUSTER = 7;

    @TempDir
    private Path path;

    private DataFolder folder;

    @BeforeEach
    void open() throws Exception {
        folder = DataFolder.open(path);
        folder.standing()
                .write(Standing.first(SELF).belonging(new Standing.Belonging(CLUSTER, Optional.empty(), List.of())));
        Files.writeString(folder.rows().resolve("1.sst"), "rows");
    }

    @AfterEach
    void close() {
        folder.close();
    }

    private void remember(long cluster, int peerCount) throws IOException {
        SortedMap<NodeId, Endpoint> peers = new TreeMap<>();
        for (int i = 0; i < peerCount; i++) peers.put(new NodeId(2 + i), new Endpoint("::1", 1_000 + i));
        folder.rejoining().remember(new Rejoining.Peers(cluster, SELF, peers));
    }

    @Test
    void dataStayWithoutAClusterThatCouldRebuildThem() throws IOException {
        assertThat(folder.rejoining().giveUp()).isFalse();
        remember(CLUSTER, 1);
        assertThat(folder.rejoining().giveUp()).isFalse();
        remember(CLUSTER + 1, 2);
        assertThat(folder.rejoining().giveUp()).isFalse();
        Files.writeString(path.resolve("PEERS"), "");
        assertThat(folder.rejoining().giveUp()).isFalse();
        assertThat(folder.rejoining().setAside()).isEmpty();
    }

    @Test
    void aDiskThatKeepsDamagingDataIsNotFilledWithThem() throws IOException {
        remember(CLUSTER, 2);
        Files.createDirectory(path.resolve("damaged-1"));
        Files.createDirectory(path.resolve("damaged-2"));
        assertThat(folder.rejoining().giveUp()).isFalse();
    }

    @Test
    void theDataOfAllShardsAreSetAside() throws Exception {
        folder.needsShards(2);
        Files.writeString(folder.rows(1).resolve("2.sst"), "more rows");
        remember(CLUSTER, 2);
        assertThat(folder.rejoining().giveUp()).isTrue();
        Path aside = folder.rejoining().setAside().orElseThrow();

        folder.requireShards();
        assertThat(folder.shardCount()).isEqualTo(2);
        assertThat(folder.rows(1).toFile().list()).containsExactly("SHARD");
        try (DataFolder former = DataFolder.open(aside)) {
            former.requireShards();
            former.requireShards();
            assertThat(former.shardCount()).isEqualTo(2);
            assertThat(former.rows(1).resolve("2.sst")).hasContent("more rows");
        }
    }

    @Test
    void dataAreSetAsideWholeEvenIfThatIsRepeatedAfterACrash() throws Exception {
        remember(CLUSTER, 2);
        assertThat(folder.rejoining().giveUp()).isTrue();
        String marker = Files.readString(path.resolve("DAMAGED"));
        Path aside = folder.rejoining().setAside().orElseThrow();
        Files.writeString(path.resolve("DAMAGED"), marker);
        assertThat(folder.rejoining().setAside()).contains(aside);

        assertThat(folder.rows()).isEmptyDirectory();
        Standing now = folder.standing().read().orElseThrow();
        assertThat(now.node()).isNotEqualTo(SELF);
        assertThat(now.cluster())
                .contains(new Standing.Belonging(CLUSTER, Optional.empty(), List.of(new NodeId(2), new NodeId(3))));
        try (DataFolder former = DataFolder.open(aside)) {
            assertThat(former.rows().resolve("1.sst")).hasContent("rows");
            assertThat(former.standing().read().orElseThrow().node()).isEqualTo(SELF);
        }
    }
}
