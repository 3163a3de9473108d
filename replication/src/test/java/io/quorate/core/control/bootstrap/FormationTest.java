package io.quorate.core.control.bootstrap;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.Soak;
import io.quorate.core.control.bootstrap.Formation.Step;
import io.quorate.core.control.bootstrap.Introduction.State;
import io.quorate.core.control.metadata.Addresses;
import io.quorate.core.control.metadata.Addresses.Endpoint;
import io.quorate.core.control.metadata.Description;
import io.quorate.core.control.metadata.Newcomer;
import io.quorate.core.control.metadata.Samples;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class FormationTest {
    private static Introduction empty(int number, int listed) {
        return introduction(number, listed, new State.Empty(Optional.empty()));
    }

    private static Introduction alone(int number, int listed) {
        return introduction(number, listed, new State.Alone(Optional.empty()));
    }

    private static Introduction pledged(int number, int listed, int former) {
        return introduction(number, listed, new State.Empty(Optional.of(Samples.node(former))));
    }

    private static Introduction settled(int number, int listed, long clusterId) {
        return introduction(number, listed, new State.Settled(clusterId));
    }

    static Introduction introduction(int number, int listed, State state) {
        List<String> list = new ArrayList<>();
        for (int each = 1; each <= listed; each++) list.add(peer(each).toString());
        return new Introduction(newcomer(number), list, state);
    }

    private static Newcomer newcomer(int number) {
        var addresses = new Addresses(peer(number), new Endpoint("h" + number, 2), new Endpoint("h" + number, 3));
        var description = new Description("n" + number, addresses.entries(), "z", 1);
        return new Newcomer(Samples.newcomer(number).process(), description);
    }

    private static Endpoint peer(int number) {
        return new Endpoint("h" + number, 1);
    }

    private static Step next(Introduction self, Introduction... heard) {
        return Formation.next(self, List.of(heard));
    }

    @Test
    void theFirstOfTheListFormsTheClusterOfAllThatAreUp() {
        assertThat(next(empty(1, 3), empty(2, 3), empty(3, 3))).isEqualTo(new Step.Promise(Samples.node(1)));
        assertThat(next(empty(2, 3), empty(1, 3), empty(3, 3))).isInstanceOf(Step.Wait.class);
        assertThat(next(empty(2, 3), pledged(1, 3, 1), empty(3, 3))).isEqualTo(new Step.Promise(Samples.node(1)));
        assertThat(next(pledged(1, 3, 1), pledged(2, 3, 1), pledged(3, 3, 1)))
                .isEqualTo(new Step.Form(List.of(newcomer(1), newcomer(2), newcomer(3))));
    }

    private static Introduction pooled(Introduction introduction) {
        return introduction.listing(List.of("pool:1"));
    }

    @Test
    void nodesBehindOneNameFormAClusterOnceEnoughAreUp() {
        Introduction first = pooled(pledged(1, 3, 1));
        List<Introduction> others = List.of(pooled(pledged(2, 3, 1)), pooled(pledged(3, 3, 1)));
        assertThat(Formation.next(pooled(empty(1, 3)), List.of(), 3))
                .isEqualTo(new Step.Wait("has found 1 of 3 nodes at pool:1: all must be up to form a cluster"));
        assertThat(Formation.next(first, others, 4)).isInstanceOf(Step.Wait.class);
        assertThat(Formation.next(first, others, 3))
                .isEqualTo(new Step.Form(List.of(newcomer(1), newcomer(2), newcomer(3))));
    }

    @Test
    void aNodeThatExpectsNoneOnlyJoins() {
        Introduction self = pooled(empty(1, 3));
        assertThat(Formation.next(self, List.of(), 0)).isInstanceOf(Step.Wait.class);
        assertThat(Formation.next(self, List.of(settled(2, 3, 7)), 0))
                .isEqualTo(new Step.Join(7, List.of(Samples.node(2))));
    }

    @Test
    void oneThatStaysAwayIsWaitedForHoweverLongThatIs() {
        assertThat(next(pledged(2, 3, 2), pledged(3, 3, 2)))
                .isEqualTo(new Step.Wait("waits until these nodes let it form the cluster: [h1:1]"));
        assertThat(next(empty(2, 3), empty(3, 3)))
                .isEqualTo(new Step.Wait("waits for [h1:1]: all nodes of the list must be up to form a cluster"));
    }

    @Test
    void whoHoldsDataFormsTheClusterWhereverItStandsOnTheList() {
        assertThat(next(alone(3, 3), empty(1, 3), empty(2, 3))).isEqualTo(new Step.Promise(Samples.node(3)));
        assertThat(next(empty(1, 3), empty(2, 3), alone(3, 3))).isInstanceOf(Step.Wait.class);
        Introduction former = introduction(3, 3, new State.Alone(Optional.of(Samples.node(3))));
        assertThat(next(empty(1, 3), empty(2, 3), former)).isEqualTo(new Step.Promise(Samples.node(3)));
        assertThat(next(pledged(1, 3, 1), pledged(2, 3, 1), former)).isEqualTo(new Step.Promise(Samples.node(3)));
        assertThat(next(former, pledged(1, 3, 3), pledged(2, 3, 3)))
                .isEqualTo(new Step.Form(List.of(newcomer(3), newcomer(1), newcomer(2))));
    }

    @Test
    void dataOfTwoNodesOrBesideAClusterAreRefusedInWords() {
        assertThat(next(alone(1, 3), alone(2, 3), empty(3, 3)))
                .isEqualTo(new Step.Refuse("n1 and n2 both hold single-node data, and only one node can bring its data:"
                        + " start the other with an empty folder"));
        assertThat(next(alone(1, 3), settled(2, 3, 0xa)))
                .isInstanceOfSatisfying(
                        Step.Refuse.class,
                        refused -> assertThat(refused.reason()).contains("belong to cluster a already"));
    }

    @Test
    void aNodeAloneFormsAClusterOnlyIfItAloneIsListed() {
        assertThat(next(pledged(1, 1, 1))).isEqualTo(new Step.Form(List.of(newcomer(1))));
        assertThat(next(empty(1, 2))).isInstanceOf(Step.Wait.class);
        assertThat(next(pledged(1, 2, 1))).isInstanceOf(Step.Wait.class);
    }

    @Test
    void anEmptyNodeJoinsTheClusterThatAnotherBelongsTo() {
        assertThat(next(pledged(3, 3, 2), settled(1, 3, 77))).isEqualTo(new Step.Join(77, List.of(Samples.node(1))));
    }

    @Test
    void theSecondOfTwoFormersGivesUpAndThosePledgedToItFollow() {
        assertThat(next(pledged(2, 3, 2), pledged(1, 3, 1), empty(3, 3))).isEqualTo(new Step.Promise(Samples.node(1)));
        assertThat(next(pledged(1, 3, 1), pledged(2, 3, 2), empty(3, 3))).isInstanceOf(Step.Wait.class);
        assertThat(next(pledged(3, 3, 2), pledged(2, 3, 1), pledged(1, 3, 1)))
                .isEqualTo(new Step.Promise(Samples.node(1)));
    }

    @Test
    void whatNobodyCanWantIsRefusedInWords() {
        assertThat(next(empty(4, 3)))
                .isEqualTo(new Step.Wait("n4 has the address h4:1, which is not on its own list [h1:1, h2:1, h3:1]: it"
                        + " can only wait until these nodes have a cluster to join"));
        assertThat(next(empty(1, 3), empty(2, 4)))
                .isEqualTo(new Step.Refuse(
                        "node n1 lists [h1:1, h2:1, h3:1] and node n2 lists [h1:1, h2:1, h3:1, h4:1]: give all nodes"
                                + " the same list"));
        assertThat(next(empty(1, 3), empty(1, 3))).isEqualTo(new Step.Refuse("two nodes are named n1: rename one"));
        assertThat(next(empty(1, 3), settled(2, 3, 0xa), settled(3, 3, 0xb)))
                .isEqualTo(
                        new Step.Refuse("the nodes of the list belong to different clusters, a, b: list only the nodes"
                                + " of the one to join"));
    }

    @Test
    @Tag("fast")
    @Tag("seeds")
    void nodesThatHearEachOtherBadlyNeverFormTwoClustersAndOneOnceTheyHearWell() {
        for (long seed = 1; seed <= Soak.count(300, 2_000); seed++) {
            assertThat(FormationStorm.run(seed)).as("seed %d", seed).isEmpty();
        }
    }
}
