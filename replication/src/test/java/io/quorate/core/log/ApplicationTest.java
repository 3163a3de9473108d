package io.quorate.core.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.rule.Rule;
import io.quorate.core.rule.Rules;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ApplicationTest {
    private final HandJournal journal = new HandJournal();
    private final ReplicaLog log = new ReplicaLog(journal, new LossLedger(journal, Rules.ALL), Rules.ALL);
    private final List<Long> state = new ArrayList<>();

    private Application application(Rules rules, long applied) {
        for (long offset = 1; offset <= 4; offset++) {
            log.append(new Entry(new Position(1, offset), false, new byte[0]), true);
        }
        log.commit(3);
        return new Application(log, rules, entry -> state.add(entry.offset()), applied);
    }

    @Test
    void whatIsCommittedIsAppliedOnce() {
        Application application = application(Rules.ALL, 1);
        application.recover();
        application.advance();
        assertThat(state).containsExactly(2L, 3L);
        assertThat(application.applied()).isEqualTo(3);
        log.commit(4);
        application.advance();
        assertThat(state).containsExactly(2L, 3L, 4L);
    }

    @Test
    void nothingIsAppliedWhileASnapshotTakesThePlaceOfTheState() {
        Application application = application(Rules.ALL, 0);
        application.suspend();
        application.advance();
        assertThat(state).isEmpty();
        application.goOnAfter(2);
        assertThat(application.applied()).isEqualTo(2);
        application.advance();
        assertThat(state).containsExactly(3L);
    }

    @Test
    void withoutTheRulesWhatIsNotCommittedIsAppliedToo() {
        application(Rules.without(Rule.REPLAY_ENDS_AT_COMMIT), 3).recover();
        assertThat(state).containsExactly(4L);
    }

    @Test
    void withoutTheRuleWhatIsNotCommittedIsAppliedAtOnce() {
        application(Rules.without(Rule.APPLY_AFTER_COMMIT), 3).advance();
        assertThat(state).containsExactly(4L);
    }
}
