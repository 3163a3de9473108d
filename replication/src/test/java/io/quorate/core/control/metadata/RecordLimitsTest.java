package io.quorate.core.control.metadata;

import static io.quorate.core.control.metadata.Samples.node;
import static io.quorate.core.control.metadata.Samples.replicas;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.quorate.core.control.controller.ControllerConfig;
import io.quorate.core.control.metadata.Addresses.Endpoint;
import io.quorate.core.identity.FeatureLevel;
import io.quorate.core.identity.NodeId;
import io.quorate.core.identity.ProcessId;
import io.quorate.core.table.PlacementClass;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The ranges that the records of the metadata accept, up to and beyond their limits.
class RecordLimitsTest {
    private static Description description(String name, List<String> addresses, String zone, int weight) {
        return new Description(name, addresses, zone, weight);
    }

    private static Description withAddresses(String... addresses) {
        return description("n1", List.of(addresses), "", 1);
    }

    private static void assertRefused(Runnable construction, String message) {
        assertThatIllegalArgumentException().isThrownBy(construction::run).withMessageContaining(message);
    }

    @Test
    void aDescriptionHasBoundedFields() {
        List<String> nine = Collections.nCopies(9, "a".repeat(255));
        Description largest = description("N".repeat(64), nine, "z".repeat(64), 16);
        assertThat(largest.addresses()).hasSize(9);
        assertThat(description("n", List.of("a"), "", 1).weight()).isEqualTo(1);

        assertRefused(() -> description("", nine, "", 1), "node name ''");
        assertRefused(() -> description("n".repeat(65), nine, "", 1), "must be 1 to 64 letters");
        assertRefused(() -> description("n", List.of(), "", 1), "0 addresses");
        assertRefused(() -> description("n", Collections.nCopies(10, "a"), "", 1), "10 addresses");
        assertRefused(() -> description("n", List.of(""), "", 1), "an address of 0 characters");
        assertRefused(() -> description("n", List.of("a".repeat(256)), "", 1), "an address of 256 characters");
        assertRefused(() -> description("n", nine, "z".repeat(65), 1), "a zone of 65 characters");
        assertRefused(() -> description("n", nine, "", -1), "weight -1");
        assertRefused(() -> description("n", nine, "", 17), "weight 17");
    }

    @Test
    void aLevelThatIsNoNumberCountsAsTheFirst() {
        assertThat(withAddresses("peer=h:1", "level=new").level()).isEqualTo(0);
        assertThat(withAddresses("peer=h:1", "level=-3").level()).isEqualTo(0);
        assertThat(withAddresses("peer=h:1", "level=4").level()).isEqualTo(4);
    }

    @Test
    void aDescriptionOfThisProgramNamesItsAddressesAndLevel() {
        var addresses = new Addresses(new Endpoint("h", 1), new Endpoint("h", 2), new Endpoint("h", 3));
        Description description = Description.ofThisProgram("n1", addresses, "z", 2);
        assertThat(Addresses.of(description)).contains(addresses);
        assertThat(description.level()).isEqualTo(FeatureLevel.CURRENT);
    }

    @Test
    void anEndpointIsReadOnlyWithAHostAndAPort() {
        assertThat(Endpoint.parse("h:65535")).contains(new Endpoint("h", 65_535));
        assertThat(Endpoint.parse("[::1]:1")).contains(new Endpoint("::1", 1));
        assertThat(Endpoint.parse("h")).isEmpty();
        assertThat(Endpoint.parse(":1")).isEmpty();
        assertThat(Endpoint.parse("h:65536")).isEmpty();
    }

    @Test
    void aPartitionIsASingleNumberInTheCommitLog() {
        for (PartitionId id : List.of(
                PartitionId.SYSTEM, new PartitionId(1, 16_383), new PartitionId(PartitionId.PLACEMENT_MAX, 16_383))) {
            assertThat(id.code()).isNotNegative();
            assertThat(PartitionId.of(id.code())).isEqualTo(id);
        }
        assertThat(new PartitionId(1, 2).code()).isEqualTo(16_386);
        assertRefused(() -> new PartitionId(-1, 0), "partition -1/0");
        assertRefused(() -> new PartitionId(PartitionId.PLACEMENT_MAX + 1, 0), "partition ");
        assertRefused(() -> new PartitionId(1, -1), "partition 1/-1");
        assertRefused(() -> new PartitionId(1, 16_384), "partition 1/16384");
    }

    @Test
    void partitionsAreOrderedByPlacementFirst() {
        assertThat(new PartitionId(1, 9)).isLessThan(new PartitionId(2, 0)).isGreaterThan(new PartitionId(1, 8));
    }

    @Test
    void aReplicaSetHasOneToTenNodes() {
        List<NodeId> ten = IntStream.rangeClosed(1, 10).mapToObj(Samples::node).toList();
        assertThat(ReplicaSet.of(ten).size()).isEqualTo(ReplicaSet.NODES_MAX);
        assertRefused(() -> ReplicaSet.of(ten).with(node(11)), "a replica set of 11 nodes");
        assertRefused(() -> replicas(1).without(node(1)), "a replica set of 0 nodes");
    }

    @ParameterizedTest
    @CsvSource({"1, 1", "2, 2", "3, 2", "4, 3", "5, 3", "6, 4"})
    void aMajorityIsMoreThanHalf(int size, int majority) {
        int[] nodes = IntStream.rangeClosed(1, size).toArray();
        assertThat(replicas(nodes).majority()).isEqualTo(majority);
    }

    @Test
    void setsDifferByOneIfOneContainsTheOtherAndASingleNodeMore() {
        ReplicaSet two = replicas(1, 2);
        assertThat(two.differsByOne(replicas(1, 2, 3))).isTrue();
        assertThat(two.differsByOne(replicas(2))).isTrue();
        assertThat(two.differsByOne(two)).isFalse();
        assertThat(two.differsByOne(replicas(1, 3))).isFalse();
        assertThat(two.differsByOne(replicas(3))).isFalse();
        assertThat(two.differsByOne(replicas(1, 3, 4))).isFalse();
        assertThat(two.differsByOne(replicas(1, 2, 3, 4))).isFalse();
    }

    @Test
    void aControllerHasConsistentTimesAndLimits() {
        assertThat(new ControllerConfig(0, 1, 0, 1, 0).handOversMax()).isZero();
        assertRefused(() -> new ControllerConfig(-1, 1, 0, 1, 0), "fail after -1 ns");
        assertRefused(() -> new ControllerConfig(0, 0, 0, 1, 0), "take over within 0 ns");
        assertRefused(() -> new ControllerConfig(2, 1, 1, 1, 0), "steady after 1 ns");
        assertRefused(() -> new ControllerConfig(0, 1, 0, 0, 0), "0 set changes");
        assertRefused(() -> new ControllerConfig(0, 1, 0, 1, -1), "-1 hand-overs");
    }

    @Test
    void aNodeIsCalmAfterAFifteenthOfTheTimeButNotWhileItMayStillFail() {
        assertThat(new ControllerConfig(10, 1, 300, 1, 0).calmAfterNanos()).isEqualTo(20);
        assertThat(new ControllerConfig(100, 1, 300, 1, 0).calmAfterNanos()).isEqualTo(100);
    }

    @Test
    void aProcessHasAStartNumber() {
        Description any = withAddresses("a");
        assertRefused(() -> new Member(node(1), any, 0, Member.State.SPARE, List.of()), "start 0 of node n1");
    }

    @Test
    void anEpochHasALeaderAndZeroHasNone() {
        ReplicaSet set = replicas(1);
        assertRefused(() -> state(set, 1, Optional.empty()), "epoch 1");
        assertRefused(() -> state(set, 0, Optional.of(Samples.process(1))), "epoch 0");
        assertRefused(() -> state(set, -1, Optional.empty()), "epoch -1");
        assertThat(state(set, 1, Optional.of(Samples.process(1))).epoch()).isEqualTo(1);
    }

    private static PartitionState state(ReplicaSet set, long epoch, Optional<ProcessId> leader) {
        return new PartitionState(1, set, Optional.empty(), set, Optional.empty(), epoch, leader);
    }

    @Test
    void placementNumbersGoUpToTheLastOne() {
        var placement = new Placement(2, PlacementClass.DEFAULT, List.of());
        var byId = new TreeMap<Integer, Placement>();
        byId.put(2, placement);
        assertThat(new Placements(2, byId).byId()).hasSize(1);
        assertRefused(() -> new Placements(1, byId), "placement numbers up to 1");
        assertRefused(() -> new Placements(-1, new TreeMap<>()), "placement numbers up to -1");
    }

    @Test
    void theRingHasABoundedNumberOfSeats() {
        assertRefused(() -> SeatOrder.of(SeatOrder.SEATS_MAX + 1), "seats 257");
        List<Integer> none = new ArrayList<>();
        for (int[] arc : SeatOrder.of(0)) for (int seat : arc) none.add(seat);
        assertThat(none).isEmpty();
    }
}
