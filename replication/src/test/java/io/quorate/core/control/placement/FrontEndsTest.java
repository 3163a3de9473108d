package io.quorate.core.control.placement;

import static io.quorate.core.control.metadata.Samples.apply;
import static io.quorate.core.control.metadata.Samples.node;
import static io.quorate.core.control.metadata.Samples.process;
import static io.quorate.core.control.metadata.Samples.refusal;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.core.control.bootstrap.Founding;
import io.quorate.core.control.metadata.Change;
import io.quorate.core.control.metadata.Members;
import io.quorate.core.control.metadata.Metadata;
import io.quorate.core.control.metadata.Newcomer;
import io.quorate.core.control.metadata.PartitionId;
import io.quorate.core.control.metadata.Samples;
import io.quorate.core.control.placement.Rearrangement.Answer;
import io.quorate.core.identity.FeatureLevel;
import io.quorate.core.partition.Partitioning;
import io.quorate.core.table.Preset;
import io.quorate.core.table.Table;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class FrontEndsTest {
    private static final Table DEFAULT = Preset.STRONG.table("default");

    private static Newcomer newcomer(int number, String zone, int weight) {
        Newcomer usual = Samples.newcomer(process(number), zone);
        return new Newcomer(usual.process(), usual.description().at(FeatureLevel.CURRENT)).weighing(weight);
    }

    /// @param zones a letter for each node; a capital one stands for a front end
    private static List<Newcomer> founders(String zones) {
        return IntStream.range(0, zones.length())
                .mapToObj(i -> newcomer(
                        i + 1,
                        Character.toString(Character.toLowerCase(zones.charAt(i))),
                        Character.isUpperCase(zones.charAt(i)) ? 0 : 1))
                .toList();
    }

    private static Metadata cluster(String zones) {
        return Founding.metadata(Founding.formed(1, new Partitioning(8), founders(zones), DEFAULT));
    }

    private static String judged(Metadata metadata, Rearrangement wish) {
        return switch (wish.judge(metadata, _ -> true)) {
            case Answer.Make make -> "make: " + make.words();
            case Answer.Begun(String words) -> "begun: " + words;
            case Answer.Refused(String reason) -> reason;
        };
    }

    @Test
    void tooFewNodesOrZonesAreRefused() {
        assertThat(judged(cluster("abc"), new Rearrangement.Weigh(node(1), 0))).contains("too few nodes");
        assertThat(judged(cluster("abca"), new Rearrangement.Weigh(node(2), 0))).contains("too few zones");
        assertThat(judged(cluster("abca"), new Rearrangement.Weigh(node(1), 0))).isEqualTo("make: OK");
        assertThat(judged(cluster("abcA"), new Rearrangement.Weigh(node(1), 0))).contains("too few nodes");

        assertThatThrownBy(() -> FrontEnds.unlessEnoughRemain(founders("abC"), List.of(DEFAULT)))
                .hasMessageContaining("too few nodes");
        assertThatThrownBy(() -> FrontEnds.unlessEnoughRemain(founders("ABC"), List.of(DEFAULT)))
                .hasMessageContaining("too few nodes");
    }

    @Test
    void aNodeIsRefusedWhileTheOthersCouldNotTakeItsReplicas() {
        Answer answer = new Rearrangement.Weigh(node(1), 0).judge(cluster("abca"), node -> node.value() % 2 == 1);

        assertThat(answer).isInstanceOf(Answer.Refused.class);
    }

    @Test
    void aFounderWithoutWeightGetsNoReplicaAndNoVote() {
        Change.Formed formed = Founding.formed(1, new Partitioning(8), founders("Aabc"), DEFAULT);

        assertThat(Founding.metadata(formed).isInvolved(node(1))).isFalse();
        assertThat(Founding.voters(formed)).containsExactlyInAnyOrder(node(2), node(3), node(4));
    }

    @Test
    void aFrontEndThatJoinsIsNoSpareAndTakesPartOnceItHasAWeight() {
        Metadata joined = apply(cluster("abc"), new Change.Joined(newcomer(4, "a", 0)));

        assertThat(joined.members().spares()).isEmpty();
        assertThat(refusal(joined, new Change.LearnerAdded(new PartitionId(1, 0), node(4))))
                .contains("front end");
        assertThat(judged(joined, new Rearrangement.Add("n4"))).startsWith("begun: n4 is a front end");
        assertThat(judged(joined, new Rearrangement.Replace("n1", "n4"))).contains("give it a weight");
        assertThat(judged(joined, new Rearrangement.Remove("n4"))).isEqualTo("make: n4 has no data and is removed");

        Members weighed = apply(joined, new Change.Weighed(node(4), 2)).members();
        assertThat(weighed.find(node(4)).orElseThrow().seats()).containsExactly(3, 4);
        assertThat(weighed.shareCount()).isEqualTo(5);
        assertThat(weighed.inTurns()).containsExactly(node(1), node(2), node(3), node(4), node(4));
    }
}
