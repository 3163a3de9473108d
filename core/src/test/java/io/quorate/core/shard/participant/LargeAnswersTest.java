package io.quorate.core.shard.participant;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.identity.NodeId;
import io.quorate.core.shard.HandEnv;
import io.quorate.core.shard.env.ReplyMemory;
import io.quorate.core.txn.TxnId;
import io.quorate.core.txn.TxnMessage.Header;
import java.time.Duration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class LargeAnswersTest {
    private static final long MIB = 1 << 20;

    private final HandEnv env = new HandEnv(0);
    private final ReplyMemory replies = new ReplyMemory(env);
    private final LargeAnswers answers = new LargeAnswers(env, replies);

    private static Header question(int attempt, int step) {
        return new Header(new TxnId(new NodeId(1), 1, attempt), 1, step);
    }

    private void endTurn() {
        assertThat(env.step()).isTrue();
    }

    @BeforeEach
    void sendOneAboveTheLimit() {
        replies.limit(5 * MIB);
        assertThat(answers.admits(question(1, 1), 20 * MIB)).isTrue();
    }

    @Test
    void onlySmallAnswersPassUntilTheCoordinatorHasGoneOn() {
        endTurn();
        assertThat(answers.admits(question(2, 1), 1_000)).isTrue();
        answers.heard(question(1, 1));
        assertThat(answers.admits(question(3, 1), MIB)).isFalse();
        answers.heard(question(1, 2));
        assertThat(answers.admits(question(3, 1), MIB)).isTrue();
        assertThat(answers.admits(question(4, 1), 4 * MIB)).isTrue();
        assertThat(answers.admits(question(5, 1), MIB)).isFalse();
    }

    @Test
    void anAnswerCountsUntilItHasLeftTheShard() {
        assertThat(answers.admits(question(1, 1), 20 * MIB)).isFalse();
        answers.heard(question(1, 0));
        assertThat(answers.admits(question(2, 1), MIB)).isFalse();
        endTurn();
        assertThat(answers.admits(question(2, 1), MIB)).isTrue();
    }

    @Test
    void aLostAnswerIsSentAgainAndASilentCoordinatorKeepsNobodyOut() {
        endTurn();
        assertThat(answers.admits(question(1, 1), 20 * MIB)).isTrue();
        endTurn();
        env.advance(Duration.ofSeconds(3));
        assertThat(answers.admits(question(2, 1), 20 * MIB)).isTrue();
    }

    @Test
    void fetchesBehindTheFirstLargeOneShareTheLimit() {
        LargeAnswers.Fetch first = answers.new Fetch();
        LargeAnswers.Fetch second = answers.new Fetch();
        LargeAnswers.Fetch third = answers.new Fetch();
        assertThat(first.test(20 * MIB)).isTrue();
        assertThat(second.test(4 * MIB)).isTrue();
        assertThat(third.test(1_000)).isTrue();
        assertThat(third.test(2 * MIB)).isFalse();
        assertThat(third.test(0)).isTrue();
        assertThat(third.isRefused()).isTrue();
        assertThat(first.test(0)).isTrue();
        assertThat(second.test(20 * MIB)).isTrue();
    }
}
