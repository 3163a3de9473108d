package io.quorate.core.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.rule.Rules;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Followers that answer later than a leader expects, because they are far away or busy.
class SlowFollowerStoryTest {
    private final StoryCluster cluster = new StoryCluster(3, Rules.ALL);
    private final StoryNode one = cluster.node(1);
    private final StoryNode two = cluster.node(2);

    private static List<String> entries(Message.Append append) {
        return append.entries().stream()
                .map(entry -> Long.toString(entry.offset()))
                .toList();
    }

    /// Takes the appends on their way to the follower, oldest first.
    private List<Message.Append> takeAppends() {
        var taken = new ArrayList<>(cluster.under(1, 2, Message.Append.class));
        for (int i = 0; i < taken.size(); i++) cluster.take(1, 2, Message.Append.class);
        return taken;
    }

    @Test
    void whatIsUnderWayIsNotSentAgain() {
        cluster.lead(1, 1);
        one.write("a");
        one.write("b");
        List<Message.Append> late = takeAppends();
        for (int i = 0; i < 5; i++) cluster.tick(1);
        late.addAll(takeAppends());
        cluster.deliver(1, 2, late.removeFirst());
        two.sync();
        cluster.deliver(2, 1, Message.Accepted.class);
        assertThat(takeAppends()).flatMap(SlowFollowerStoryTest::entries).isEmpty();
        one.write("c");
        late.addAll(takeAppends());
        for (Message.Append each : late) cluster.deliver(1, 2, each);
        assertThat(late).flatMap(SlowFollowerStoryTest::entries).containsExactly("3", "4");
        assertThat(two.log()).containsExactly("epoch 1", "a", "b", "c");
    }

    /// As after a pause: all waiting messages arrive together, and are answered before their entries are written.
    @Test
    void whoTakesEntriesAndTheQuestionTogetherIsSentNothingAgain() {
        cluster.lead(1, 1);
        one.write("a");
        one.write("b");
        for (int i = 0; i < 5; i++) cluster.tick(1);
        for (Message.Append each : takeAppends()) cluster.deliver(1, 2, each);
        for (Message.Accepted each : cluster.under(2, 1, Message.Accepted.class)) cluster.deliver(2, 1, each);
        assertThat(takeAppends()).flatMap(SlowFollowerStoryTest::entries).isEmpty();
        cluster.tickAndSettle();
        assertThat(two.log()).containsExactly("epoch 1", "a", "b");
        assertThat(two.applied).containsExactly("epoch 1", "a", "b");
    }

    @Test
    void whatWasLostIsSentAgainOnceTheFollowerAnswers() {
        cluster.lead(1, 1);
        one.write("a");
        cluster.loseAll();
        cluster.tickAndSettle();
        cluster.tickAndSettle();
        assertThat(two.log()).containsExactly("epoch 1", "a");
    }

    @Test
    void aLeaderLearnsHowLongAnswersTakeAndSendsWhatIsWrittenMeanwhile() {
        cluster.lead(1, 1);
        List<Message.Append> late = new ArrayList<>();
        for (int i = 0; i < 100; i++) {
            one.write("w" + i);
            List<Message.Append> sent = takeAppends();
            if (i >= 20)
                assertThat(sent).flatMap(SlowFollowerStoryTest::entries).hasSize(1);
            late.addAll(sent);
            cluster.tick(1);
            late.addAll(takeAppends());
            if (i % 5 != 4) continue;
            late.forEach(each -> cluster.deliver(1, 2, each));
            late.clear();
            two.sync();
            cluster.deliver(2, 1, Message.Accepted.class);
        }
    }
}
