package io.quorate.sim.cluster.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.command.Reply;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class SetHistoryTest {
    private final List<String> violations = new ArrayList<>();
    private final SetHistory history = new SetHistory("m", violations::add);

    @Test
    void onlyAReadThatBeganBeforeTheAcknowledgementMayMissAChange() {
        var early = history.read("early");
        history.add().outcome().accept(Reply.OK);
        history.add().outcome().accept(Reply.OK);
        history.remove("m1").outcome().accept(Reply.OK);
        early.accept(List.of("m1"));
        history.read("late").accept(List.of("m1"));
        assertThat(violations).containsExactly("late lacks the acknowledged m0", "late has the removed m1");
    }

    @Test
    void anUncertainChangeMayShowButARefusedOneMustNot() {
        history.add().outcome().accept(Reply.error("UNCERTAIN no reply"));
        history.add().outcome().accept(Reply.error("TRYAGAIN later"));
        history.read("one").accept(List.of());
        history.read("two").accept(List.of("m0", "m1"));
        assertThat(violations).containsExactly("two has m1, which was refused");
    }

    @Test
    void doubledAndUnknownMembersAreWrong() {
        history.read("one").accept(List.of("x", "x"));
        assertThat(violations).containsExactly("one has a member twice: [x, x]", "one has [x], which nobody has added");
    }
}
