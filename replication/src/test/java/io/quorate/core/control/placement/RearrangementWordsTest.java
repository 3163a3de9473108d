package io.quorate.core.control.placement;

import static io.quorate.core.control.metadata.Samples.apply;
import static io.quorate.core.control.metadata.Samples.newcomer;
import static io.quorate.core.control.metadata.Samples.node;
import static io.quorate.core.control.metadata.Samples.process;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.control.bootstrap.Founding;
import io.quorate.core.control.metadata.Change;
import io.quorate.core.control.metadata.Metadata;
import io.quorate.core.control.metadata.Newcomer;
import io.quorate.core.control.metadata.Samples;
import io.quorate.core.control.placement.Rearrangement.Answer;
import io.quorate.core.partition.Partitioning;
import io.quorate.core.table.Preset;
import io.quorate.core.table.Table;
import io.quorate.core.table.TableOptions;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/// What operators read when they change the members, and which node they mean by a name.
class RearrangementWordsTest {
    private static Metadata cluster(int nodes, int copies) {
        Table table = TableOptions.altered(Preset.STRONG.table("default"), List.of("n=" + copies));
        List<Newcomer> founders =
                IntStream.rangeClosed(1, nodes).mapToObj(Samples::newcomer).toList();
        return apply(Metadata.EMPTY, Founding.formed(77, new Partitioning(4), founders, table));
    }

    private static String words(Metadata metadata, Rearrangement wish) {
        return switch (wish.judge(metadata, _ -> true)) {
            case Answer.Make make -> make.words();
            case Answer.Begun begun -> "begun: " + begun.words();
            case Answer.Refused refused -> "refused: " + refused.reason();
        };
    }

    @Test
    void anOperatorLearnsHowManyCopiesAreLeftAndMayFail() {
        String leaves = "n2 leaves, its replicas move to the others";
        assertThat(words(cluster(4, 3), new Rearrangement.Remove("n2"))).isEqualTo(leaves);
        assertThat(words(cluster(2, 3), new Rearrangement.Remove("n2")))
                .isEqualTo(leaves + "; tables with n=3 then have 1 replica, of which none may fail");
        assertThat(words(cluster(5, 5), new Rearrangement.Remove("n2")))
                .isEqualTo(leaves + "; tables with n=5 then have 4 replicas, of which 1 may fail");
        assertThat(words(cluster(6, 7), new Rearrangement.Remove("n2")))
                .isEqualTo(leaves + "; tables with n=7 then have 5 replicas, of which 2 may fail");
    }

    @Test
    void aNameMeansTheNodeThatHasItNow() {
        Metadata removed = apply(cluster(4, 3), new Change.Removed(node(3)));
        assertThat(words(removed, new Rearrangement.Remove("n3"))).isEqualTo("begun: n3 is removed");
        assertThat(words(removed, new Rearrangement.Add("n3")))
                .isEqualTo("refused: n3 is REMOVED, neither spare nor leaving");
        assertThat(words(removed, new Rearrangement.Add("n9")))
                .isEqualTo("refused: no node of this cluster is named n9: there are n1, n2, n4");
        var namesake = new Newcomer(process(1_000), newcomer(3).description());
        Metadata again = apply(removed, new Change.Joined(namesake));
        assertThat(new Rearrangement.Add("n3").judge(again, _ -> true))
                .isEqualTo(
                        new Answer.Make(new Change.Admitted(node(1_000)), "n3 gets its share, about 1/4 of the data"));
    }

    @Test
    void aReplacementThatIsCompleteStaysSo() {
        Metadata spare = apply(cluster(3, 3), new Change.Joined(newcomer(4)));
        var wish = new Rearrangement.Replace("n3", "n4");
        assertThat(words(spare, wish)).isEqualTo("n4 takes the place of n3");
        Metadata replaced = apply(spare, new Change.Replaced(node(3), node(4)));
        assertThat(words(replaced, wish)).isEqualTo("begun: n4 takes the place of n3");
        assertThat(words(apply(replaced, new Change.Removed(node(3))), wish))
                .isEqualTo("begun: n4 takes the place of n3");
        Metadata leaving = apply(spare, new Change.Leaving(node(3)));
        assertThat(words(leaving, wish)).as("its seats are still its own").isEqualTo("n4 takes the place of n3");
        assertThat(words(replaced, new Rearrangement.Add("n4"))).isEqualTo("begun: n4 has a share of the data");
    }

    @Test
    void aMajorityOfEverySetMustAnswer() {
        Metadata metadata = cluster(4, 3);
        Answer answer = new Rearrangement.Remove("n4").judge(metadata, id -> !id.equals(node(4)));
        assertThat(answer).as("the silent node leaves").isInstanceOf(Answer.Make.class);
        answer = new Rearrangement.Remove("n4").judge(metadata, id -> id.equals(node(1)));
        assertThat(answer).isInstanceOf(Answer.Refused.class);
    }
}
