package io.quorate.tools.plan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import com.typesafe.config.Config;
import io.quorate.core.report.ScalabilityLaw;
import io.quorate.core.report.TextTable;
import io.quorate.server.QuorateCluster;
import io.quorate.server.client.RespClient;
import io.quorate.sim.cluster.scale.ScaleTrial;
import io.quorate.tools.Run;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PlanTest {
    private static double share(Config grown, int row) {
        return grown.getConfigList("placements").get(row).getDouble("moved-share");
    }

    @Test
    void growthMakesTheCopiesThatTheControllerMakes() {
        List<ScaleTrial.Step> steps = new ArrayList<>();
        new ScaleTrial(10, 64, () -> 0).run(steps::add);

        Config grown = Run.json("plan grow --nodes 10 --to 11 --zones 3 --data 1gib --initial-partitions 64");

        assertThat(grown.getInt("new-copies")).isEqualTo(steps.get(1).copyCount());
        assertThat(share(grown, 0)).isCloseTo(grown.getInt("new-copies") / 192.0, within(1e-9));
        assertThat(share(grown, 1)).isCloseTo(1 / 11.0, within(1e-9));
        assertThat(share(grown, 2)).isCloseTo(10 / 11.0, within(1e-9));
    }

    @ParameterizedTest
    @CsvSource({
        "n3, false, false",
        "n2 n3, true, true",
        "n3 n=1, true, true",
        "n3 ack=all, true, false",
        "n2 n3 ack=all, true, false",
        "n3 ack=leader, false, true",
        "n2 n3 AS available, false, true",
        "n3 replication=quorum w=3 r=1, true, false",
        "z1 --nodes 9 --zones 3, false, false",
        "z1 --nodes 8 --zones 2, true, true",
        "eu --nodes 9 --regions eu;us;ap survive=region, false, false",
        "eu --nodes 9 --regions eu;us;ap leader-region=eu survive=zone, true, true",
        "us --nodes 9 --regions eu;us;ap leader-region=eu survive=zone, false, false"
    })
    void aLossStopsTheTablesThatNeedTheLostNodes(String words, boolean stops, boolean losesData) {
        Config table = Run.json("plan lose " + words.replace(';', ','))
                .getConfigList("tables")
                .getFirst();
        assertThat(List.of(table.getBoolean("stops"), table.getBoolean("loses-data")))
                .containsExactly(stops, losesData);
    }

    @ParameterizedTest
    @CsvSource({
        "--data 700mib, 1",
        "--data 800mib, 2",
        "--data 100gib, 256",
        "--data 100mib --nodes 6, 1",
        "--data 700mib --nodes 6, 8",
        "--data 700mib --nodes 6 n=6, 1",
        "--data 700mib split-bytes=200mib, 4",
        "--data 700mib AS available, 64",
        "--data 700mib --initial-partitions 64, 64",
        "--data 700mib --initial-partitions 2, 16"
    })
    void aDescribedClusterHasThePartitionsOfItsSplits(String words, int count) {
        assertThat(Run.json("plan lose n1 " + words).getInt("partitions")).isEqualTo(count);
        assertThat(Run.of("plan lose n1 " + words).out().contains("tables are whole"))
                .isEqualTo(count == 1);
    }

    @Test
    void aSmallLoadNeedsOneNode() {
        assertThat(Run.of("plan size --reads 5k --writes 500 --data 10gib").out())
                .contains("one node is enough");
        assertThat(Run.of("plan size --reads 5k --data 2tib").out()).doesNotContain("one node is enough");
        assertThat(Run.of("plan size --writes 5k --request-bytes 1mib").out()).doesNotContain("one node is enough");
    }

    @Test
    void nodesThatHoldNothingOfATableDoNotHelp() {
        String load = "plan size --writes 200k --regions eu,us,ap ";
        assertThat(Run.json(load + "leader-region=eu survive=zone").getInt("nodes"))
                .isEqualTo(3 * Run.json(load + "n=3").getInt("nodes"));
        assertThat(Run.json(load + "partition=one").getBoolean("fits")).isFalse();
    }

    @Test
    void moreCoresGainLessAndFewDisksFail() {
        assertThat(Run.json("plan size --writes 1m --cores 64").getDouble("effective-cores"))
                .isBetween(7.0, 8.0);
        assertThat(Run.json("plan size --writes 1m --cores 64").getInt("nodes"))
                .isGreaterThan(2
                        * Run.json("plan size --writes 1m --cores 64 --serial-share 0")
                                .getInt("nodes"));
        assertThat(Hazard.USUAL)
                .filteredOn(Hazard::wipes)
                .singleElement()
                .satisfies(disk -> assertThat(disk.perMachine(1_800)).isBetween(0.015, 0.016));
    }

    @Test
    void theSizeFollowsABenchmark(@TempDir Path folder) throws IOException {
        var table = new TextTable("row", "store", "measured", "p50/p99/p99.9 us", "CPU s/M");
        table.add("write 64", "quorate", "10.0k [9.00k-11.0k]", "1/2/3", "200.0");
        table.add("write 64", "etcd", "2.00k", "1/2/3", "900.0");
        List<Path> files = List.of(
                Files.writeString(folder.resolve("text"), table.toString()),
                Files.writeString(
                        folder.resolve("markdown"), table.markdown().replace("\n", "\r\n"), StandardCharsets.UTF_16));
        String size = "plan size --writes 100k --cores 4 --serial-share 0 --bench";
        Path linear = Files.writeString(folder.resolve("linear"), new ScalabilityLaw(1, 0, 0).toString());
        Path half = Files.writeString(folder.resolve("half"), new ScalabilityLaw(0.5, 0, 0).toString());
        Path capped = Files.writeString(folder.resolve("capped"), new ScalabilityLaw(1, 0.2, 0).toString());
        for (Path file : files) {
            // 20 busy cores are half of ten nodes, and one more may fail.
            assertThat(Run.json(size, file.toString(), "--bench", linear.toString())
                            .getInt("nodes"))
                    .isEqualTo(11);
        }
        String costs = files.getFirst().toString();
        assertThat(Run.json(size, costs, "--bench", half.toString()).getInt("nodes"))
                .isEqualTo(21);
        assertThat(Run.of(size, costs, "--bench", capped.toString()).out().replaceAll("\\s+", " "))
                .contains("no cluster carries this load", "has at most 128");
        Path other = Files.writeString(folder.resolve("other"), "no table");
        assertThat(Run.of("plan size --writes 1 --bench", other.toString()).err())
                .contains("none of these rows");
    }

    @Test
    void aWriteIsPaidOnceForEachFurtherRegion() {
        String load =
                "plan size --writes 1024 --reads 1m --request-bytes 1mib --price 2 --regions eu,us,ap leader-region=eu ";
        assertThat(Run.json(load + "survive=zone").getDouble("monthly-cost")).isZero();
        assertThat(Run.json(load + "survive=region").getDouble("monthly-cost"))
                .isCloseTo(2 * 2 * Hazard.YEAR / 12, within(1.0));
    }

    @Test
    @Tag("faults")
    void aRunningClusterIsAskedForItsPlacement(@TempDir Path folder) throws Exception {
        try (var cluster = QuorateCluster.start(3, folder);
                var client = new RespClient(cluster.port(0))) {
            client.call("TABLE", "CREATE", "single", "n=1");
            client.call("TABLE", "CREATE", "carts", "AS", "available");
            String port = " --port " + cluster.port(1);
            long held = ((List<?>) Objects.requireNonNull(client.call("TABLE", "PARTITIONS", "single")))
                    .stream()
                            .filter(part -> part.toString().contains("replicas, [n3]"))
                            .count();

            List<? extends Config> tables = Run.json("plan lose n3" + port).getConfigList("tables");

            assertThat(tables)
                    .extracting(table -> table.getString("table") + " " + table.getInt("lose-all-keys"))
                    .containsExactly("carts 0", "default 0", "single " + held);
            assertThat(held).isPositive();
            assertThat(share(Run.json("plan grow --to 4 --new-zone" + port), 0)).isCloseTo(0.25, within(0.02));
            assertThat(Run.json("plan year --years 20" + port).getConfigList("figures"))
                    .hasSize(18);
            assertThat(Run.json("plan size --reads 1k" + port).getInt("nodes-given"))
                    .isEqualTo(3);
        }
    }
}
