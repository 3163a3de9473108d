package io.quorate.core.table;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.core.wire.ByteSink;
import io.quorate.core.wire.ByteSource;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class RegionsTest {
    private static final TableSetting SETTING = new TableSetting(
            true,
            5,
            4,
            new TreeMap<>(Map.of(
                    "eu",
                    new TableSetting.Size(3, 2),
                    "us",
                    new TableSetting.Size(1, 1),
                    "ap",
                    new TableSetting.Size(1, 1))));

    private static Table created(String line) {
        return TableOptions.created("t", List.of(line.split(" ", -1)));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "leader-region=eu",
                "survive=region partition=one",
                "leader-region=eu survive=zone follower-regions=us,ap partition=range buckets=4 split-bytes=1mib",
                "replication=quorum survive=region"
            })
    void theOptionsAreListedAndStored(String line) {
        Table table = created(line);
        SETTING.check(table.placement());
        assertThat(TableOptions.created("t", TableOptions.of(table))).isEqualTo(table);
        var sink = new ByteSink(16);
        Table.encode(table.placement(), sink);
        assertThat(Table.decodePlacement(new ByteSource(sink.toByteArray()))).isEqualTo(table.placement());
    }

    @Test
    void eachOptionCanBeTakenBack() {
        Table table = created("leader-region=eu survive=zone follower-regions=us");
        assertThat(TableOptions.altered(table, List.of("leader-region=any", "survive=any", "follower-regions=none")))
                .isEqualTo(created("n=3"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
survive=zone; name it with leader-region
survive=region n=2; needs n=3 or more
leader-region=; must be 1 to 64 letters
follower-regions=us,,ap; must be 1 to 64 letters
follower-regions=a,b,c,d,e,f; must be at most 5
replication=quorum leader-region=eu; need leaders
leader-region=mars; the members are in ap, eu, us
leader-region=us survive=zone; needs three members in us
leader-region=eu survive=zone zones=spread; needs three zones in eu
leader-region=eu survive=zone n=4; needs 4 members in eu, which has 3
survive=region n=5; use n=3
survive=region n=4; use n=3
zones=spread n=5; the 5 members are in 4 zones
zones=spread n=9 replication=quorum; a zone for each of 5 replicas
""")
    void whatCannotBeKeptIsRefused(String line, String reason) {
        assertThatThrownBy(() -> SETTING.check(created(line).placement()))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining(reason);
    }

    @Test
    void votersThatWouldGiveOneRegionTheMajorityAreLeftOut() {
        assertThat(SETTING.replicaCount(created("n=5").placement())).isEqualTo(5);
        assertThat(SETTING.replicaCount(created("n=5 survive=region").placement()))
                .isEqualTo(3);
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
leader-region=us survive=zone; 3
leader-region=us survive=zone n=5; 3
leader-region=eu survive=zone zones=spread; 3
leader-region=mars survive=zone n=5; 5
zones=spread n=5; 5
""")
    void aTableWhoseZonesOrRegionsHaveShrunkKeepsItsVoters(String line, int count) {
        assertThat(SETTING.replicaCount(created(line).placement())).isEqualTo(count);
    }

    @Test
    void aClusterWithoutRegionsSurvivesNone() {
        assertThatThrownBy(() -> new TableSetting(true, 3, 3)
                        .check(created("survive=region").placement()))
                .hasMessageContaining("start the nodes of a cluster with --region");
    }
}
