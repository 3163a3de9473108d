package io.quorate.core.table;

import static io.quorate.core.table.Ack.ALL;
import static io.quorate.core.table.Ack.LEADER;
import static io.quorate.core.table.Ack.MAJORITY;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class DemandTest {
    @Test
    void ofTwoTablesTheStricterDialCounts() {
        assertThat(new Demand(LEADER, false, false, true).and(new Demand(LEADER, false, false, true)))
                .isEqualTo(new Demand(LEADER, false, false, true));
        assertThat(new Demand(LEADER, true, false, true).and(new Demand(MAJORITY, false, true, false)))
                .isEqualTo(new Demand(MAJORITY, true, true, false));
        assertThat(new Demand(MAJORITY, false, true, false).and(new Demand(LEADER, true, false, true)))
                .isEqualTo(new Demand(MAJORITY, true, true, false));
        assertThat(ALL.stricter(LEADER)).isEqualTo(ALL);
        assertThat(LEADER.stricter(ALL)).isEqualTo(ALL);
        assertThat(ALL.stricter(MAJORITY)).isEqualTo(ALL);
        assertThat(MAJORITY.stricter(MAJORITY)).isEqualTo(MAJORITY);
    }

    @Test
    void aReplyIsEarlyThatWaitsForTheLeaderOnlyOrForNoSync() {
        assertThat(new Demand(MAJORITY, true, true).isEarly()).isFalse();
        assertThat(new Demand(ALL, true, true).isEarly()).isFalse();
        assertThat(new Demand(LEADER, true, true).isEarly()).isTrue();
        assertThat(new Demand(ALL, false, true).isEarly()).isTrue();
    }
}
