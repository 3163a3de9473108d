package io.quorate.core.control.metadata;

import static io.quorate.core.control.metadata.Samples.apply;
import static io.quorate.core.control.metadata.Samples.node;
import static io.quorate.core.control.metadata.Samples.refusal;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.identity.NodeId;
import io.quorate.core.identity.ProcessId;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Nodes that join, restart and leave, and the seats that they hold meanwhile.
class MembersTest {
    private static final int WEIGHT_MAX = Description.WEIGHT_MAX;

    /// Nodes 1 to 3, with the seats 0 to 2.
    private final Metadata three = Samples.cluster(3, 1);

    private static Newcomer newcomer(int number, long start, int weight) {
        Description usual = Samples.newcomer(number).description();
        return new Newcomer(
                new ProcessId(node(number), start),
                new Description(usual.name(), usual.addresses(), usual.zone(), weight));
    }

    private static Metadata joined(Metadata metadata, int number, int weight) {
        return apply(metadata, new Change.Joined(newcomer(number, 1, weight)));
    }

    private static Metadata admitted(Metadata metadata, int number) {
        return apply(metadata, new Change.Admitted(node(number)));
    }

    private static Member member(Metadata metadata, int number) {
        return metadata.members().find(node(number)).orElseThrow();
    }

    private static List<Integer> seats(Metadata metadata, int number) {
        return member(metadata, number).seats();
    }

    @Test
    void aNodeHasSeatsByWeightOnceItTakesPart() {
        Metadata spare = joined(three, 4, 2);
        assertThat(seats(spare, 4)).isEmpty();
        assertThat(seats(admitted(spare, 4), 4)).containsExactly(3, 4);
    }

    @Test
    void aRestartedNodeKeepsItsSeatsAndGetsMoreOrFewerByItsNewWeight() {
        Metadata heavier = apply(three, new Change.Started(newcomer(2, 2, 3)));
        assertThat(seats(heavier, 2)).containsExactly(1, 3, 4);
        assertThat(seats(apply(heavier, new Change.Started(newcomer(2, 3, 2))), 2))
                .containsExactly(1, 3);
        Metadata spare = apply(joined(three, 4, 1), new Change.Started(newcomer(4, 2, 5)));
        assertThat(seats(spare, 4)).isEmpty();
    }

    @Test
    void aStartIsAnnouncedOnce() {
        assertThat(refusal(three, new Change.Started(newcomer(2, 1, 1))))
                .isEqualTo("node n2: start 1 is not after start 1");
        assertThat(refusal(three, new Change.Started(newcomer(9, 1, 1))))
                .isEqualTo("no node n9 belongs to this cluster");
        assertThat(refusal(three, new Change.Joined(newcomer(2, 2, 1)))).isEqualTo("node n2 has joined already");
    }

    @Test
    void theSumOfAllWeightsIsBounded() {
        Metadata full = three;
        for (int number = 4; number <= 18; number++) full = admitted(joined(full, number, WEIGHT_MAX), number);
        // 3 + 15 * 16 = 243 of 256 seats are taken.
        full = admitted(joined(full, 19, 13), 19);
        assertThat(seats(full, 19)).endsWith(255);
        assertThat(refusal(joined(full, 20, 1), new Change.Admitted(node(20))))
                .isEqualTo("weight 1: fewer seats than that are free of the ring's 256 (the sum of all weights)");
    }

    @Test
    void aNameIsFreeAgainOnceItsNodeIsRemoved() {
        Description taken = member(three, 3).description();
        var renamed = new Newcomer(new ProcessId(node(2), 2), taken);
        assertThat(refusal(three, new Change.Started(renamed))).startsWith("the name n3 belongs to node n3");
        Metadata removed = apply(three, new Change.Removed(node(3)));
        assertThat(member(apply(removed, new Change.Started(renamed)), 2).description())
                .isEqualTo(taken);
    }

    @Test
    void aReplacedNodeHasNoSecondSuccessor() {
        Metadata spares = joined(joined(three, 4, 1), 5, 1);
        assertThat(refusal(spares, new Change.Replaced(node(4), node(5))))
                .isEqualTo("node n4 is SPARE and has no place to take");
        assertThat(refusal(spares, new Change.Replaced(node(2), node(3))))
                .isEqualTo("node n3 is MEMBER, not spare: it has a place of its own");
        Metadata replaced = apply(spares, new Change.Replaced(node(2), node(4)));
        assertThat(member(replaced, 2).is(Member.State.LEAVING)).isTrue();
        assertThat(seats(replaced, 4)).containsExactly(1);
        assertThat(refusal(replaced, new Change.Replaced(node(2), node(5))))
                .isEqualTo("node n2 is being replaced already");
    }

    @Test
    void aLeavingNodeCanBeReplacedOrStay() {
        Metadata leaving = apply(joined(three, 4, 1), new Change.Leaving(node(2)));
        assertThat(seats(leaving, 2)).containsExactly(1);
        assertThat(seats(apply(leaving, new Change.Replaced(node(2), node(4))), 4))
                .containsExactly(1);
        assertThat(member(admitted(leaving, 2), 2)).isEqualTo(member(three, 2));
        assertThat(refusal(leaving, new Change.Leaving(node(2)))).isEqualTo("node n2 is LEAVING and cannot leave");
        assertThat(refusal(three, new Change.Admitted(node(2))))
                .isEqualTo("node n2 is MEMBER, neither spare nor leaving");
    }

    @Test
    void aSpareNodeCanAlwaysLeave() {
        Metadata alone = joined(Samples.cluster(1, 1), 2, 1);
        assertThat(member(apply(alone, new Change.Leaving(node(2))), 2).is(Member.State.LEAVING))
                .isTrue();
        assertThat(refusal(alone, new Change.Removed(node(1))))
                .isEqualTo("node n1 is the last member: without it the data is gone");
    }

    @Test
    void aRemovedNodeIsKnownButNotPresent() {
        Metadata removed = apply(three, new Change.Removed(node(3)));
        assertThat(removed.members().isPresent(node(3))).isFalse();
        assertThat(removed.members().isPresent(node(2))).isTrue();
        assertThat(removed.members().isPresent(node(9))).isFalse();
        assertThat(removed.members().isRunning(new ProcessId(node(3), 1))).isFalse();
        assertThat(removed.members().isRunning(new ProcessId(node(2), 1))).isTrue();
        assertThat(removed.members().isRunning(new ProcessId(node(2), 2))).isFalse();
        assertThat(removed.members().takingPart()).extracting(Member::id).containsExactly(node(1), node(2));
        assertThat(refusal(removed, new Change.Removed(node(3)))).isEqualTo("node n3 was removed before");
        assertThat(refusal(removed, new Change.Replaced(node(3), node(2))))
                .isEqualTo("node n3 is REMOVED and has no place to take");
    }

    @Test
    void onlyANodeThatTakesPartIsGivenReplicas() {
        Metadata spare = joined(three, 4, 1);
        NodeId id = node(4);
        var partition = new PartitionId(1, 0);
        assertThat(refusal(spare, new Change.LearnerAdded(partition, id)))
                .isEqualTo("node n4 is SPARE and is given no replicas");
        Metadata learning = apply(admitted(spare, 4), new Change.LearnerAdded(partition, id));
        assertThat(learning.isInvolved(id)).isTrue();
        assertThat(apply(learning, new Change.LearnerDropped(partition)).isInvolved(id))
                .isFalse();
    }
}
