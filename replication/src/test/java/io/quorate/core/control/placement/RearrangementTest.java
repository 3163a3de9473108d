package io.quorate.core.control.placement;

import static io.quorate.core.control.metadata.Samples.apply;
import static io.quorate.core.control.metadata.Samples.newcomer;
import static io.quorate.core.control.metadata.Samples.node;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.control.metadata.Change;
import io.quorate.core.control.metadata.Description;
import io.quorate.core.control.metadata.Metadata;
import io.quorate.core.control.metadata.Newcomer;
import io.quorate.core.control.metadata.Samples;
import io.quorate.core.control.placement.Rearrangement.Answer;
import io.quorate.core.identity.FeatureLevel;
import io.quorate.core.identity.NodeId;
import io.quorate.core.identity.ProcessId;
import io.quorate.core.table.PipelineOrder;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class RearrangementTest {
    private final Metadata three = Samples.cluster(3, 16);
    private final Metadata withSpare = apply(three, new Change.Joined(newcomer(4)));

    private static Answer judge(Metadata metadata, Rearrangement wish, Integer... silent) {
        List<NodeId> dead = List.of(silent).stream().map(Samples::node).toList();
        return wish.judge(metadata, node -> !dead.contains(node));
    }

    private static Change made(Answer answer) {
        assertThat(answer).isInstanceOf(Answer.Make.class);
        return ((Answer.Make) answer).change();
    }

    private static String refusal(Answer answer) {
        assertThat(answer).isInstanceOf(Answer.Refused.class);
        return ((Answer.Refused) answer).reason();
    }

    @Test
    void aSpareNodeTakesTheSeatsOfADeadOneAndAskingAgainChangesNothing() {
        var wish = new Rearrangement.Replace("n3", "n4");
        Change change = made(judge(withSpare, wish, 3));
        assertThat(change).isEqualTo(new Change.Replaced(node(3), node(4)));
        Metadata after = apply(withSpare, change);
        assertThat(after.members().find(node(4)).orElseThrow().seats())
                .isEqualTo(three.members().find(node(3)).orElseThrow().seats());
        assertThat(judge(after, wish, 3)).isEqualTo(new Answer.Begun("n4 takes the place of n3"));
        assertThat(judge(apply(after, new Change.Removed(node(3))), wish)).isInstanceOf(Answer.Begun.class);
    }

    /// A cluster of the last release with the order by key, whose nodes have restarted with this release.
    private Metadata upgraded(Map<String, String> settingsOfN2) {
        Metadata metadata = three;
        for (int number = 1; number <= 3; number++) {
            Description its = newcomer(number).description().at(FeatureLevel.CURRENT);
            metadata = apply(
                    metadata,
                    new Change.Started(new Newcomer(
                            new ProcessId(node(number), 2), number == 2 ? its.naming(settingsOfN2) : its)));
        }
        metadata = apply(metadata, new Change.Raised(FeatureLevel.PREVIOUS));
        assertThat(metadata.members().pipelineOrder()).isEqualTo(PipelineOrder.KEY);
        return metadata;
    }

    @Test
    void theEndOfAnUpgradeOrdersPipelinesByConnectionAndSaysSo() {
        Metadata before = upgraded(Map.of("gather", "manual"));
        Answer answer = judge(before, new Rearrangement.FinishUpgrade());
        assertThat(((Answer.Make) answer).words()).contains("pipeline-order=connection");
        assertThat(apply(before, made(answer)).members().pipelineOrder()).isEqualTo(PipelineOrder.CONNECTION);
    }

    @Test
    void theEndOfAnUpgradeKeepsTheOrderByKeyThatANodeNames() {
        Metadata before = upgraded(Map.of("pipeline-order", "key"));
        Answer answer = judge(before, new Rearrangement.FinishUpgrade());
        assertThat(((Answer.Make) answer).words()).contains("pipeline-order=key, as the settings of n2 say");
        assertThat(apply(before, made(answer)).members().pipelineOrder()).isEqualTo(PipelineOrder.KEY);
    }

    @Test
    void whatWouldLeaveNoMajorityIsRefused() {
        assertThat(refusal(judge(three, new Rearrangement.Remove("n2"), 3)))
                .startsWith("some keys then lie on n1, n3, and of these n3 does not answer: that leaves no majority for"
                        + " table default. Start n3.")
                .contains("`quorate node remove n3 --force`");
        assertThat(refusal(judge(withSpare, new Rearrangement.Replace("n3", "n4"), 2, 3)))
                .startsWith("too few replicas of table default are left, because n2, n3 do not answer")
                .contains("`quorate recover FOLDER`");
        assertThat(refusal(judge(withSpare, new Rearrangement.Replace("n3", "n4"), 4)))
                .isEqualTo("n4 does not answer: start it first");
        assertThat(refusal(judge(Samples.cluster(1, 1), new Rearrangement.Remove("n1"))))
                .isEqualTo("n1 is the last member: there is nowhere to move its data");
    }

    @Test
    void fewerMembersThanCopiesAreWantedIsSaid() {
        Answer answer = judge(three, new Rearrangement.Remove("n3"));
        assertThat(((Answer.Make) answer).words())
                .isEqualTo("n3 leaves, its replicas move to the others; tables with n=3 then have 2 replicas, of which"
                        + " none may fail");
        Metadata leaving = apply(three, made(answer));
        assertThat(judge(leaving, new Rearrangement.Remove("n3"))).isEqualTo(new Answer.Begun("n3 leaves"));
        assertThat(made(judge(leaving, new Rearrangement.Add("n3")))).isEqualTo(new Change.Admitted(node(3)));
    }

    @Test
    void whoHasAPlaceOfItsOwnTakesNoOther() {
        assertThat(refusal(judge(three, new Rearrangement.Replace("n3", "n2"))))
                .startsWith("n2 has data of its own")
                .contains("--join");
        assertThat(refusal(judge(three, new Rearrangement.Replace("n3", "n9"))))
                .isEqualTo("no node of this cluster is named n9: there are n1, n2, n3");
    }

    @Test
    void aSpareNodeGetsAShareOrLeaves() {
        assertThat(judge(withSpare, new Rearrangement.Add("n4")))
                .isEqualTo(new Answer.Make(new Change.Admitted(node(4)), "n4 gets its share, about 1/4 of the data"));
        assertThat(made(judge(withSpare, new Rearrangement.Remove("n4")))).isEqualTo(new Change.Leaving(node(4)));
    }
}
