package io.quorate.core.route;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.rule.Rules;
import org.junit.jupiter.api.Test;

class InflowTest {
    private static final int AHEAD_MAX = 65_536;

    private final Inflow inflow = new Inflow(Rules.ALL);

    private static byte[] body(int what) {
        return new byte[] {(byte) what};
    }

    @Test
    void messagesAreTakenInOrderAndOnce() {
        assertThat(inflow.take()).isNull();
        assertThat(inflow.arrived(2, body(2))).isTrue();
        assertThat(inflow.arrived(2, body(9))).as("again before it was taken").isFalse();
        assertThat(inflow.take()).isNull();
        assertThat(inflow.isTellingDue()).isFalse();
        assertThat(inflow.arrived(1, body(1))).isTrue();
        assertThat(inflow.take()).containsExactly(1);
        assertThat(inflow.take()).containsExactly(2);
        assertThat(inflow.take()).isNull();
        assertThat(inflow.isTellingDue()).isTrue();
        assertThat(inflow.tell()).isEqualTo(2);
        assertThat(inflow.isTellingDue()).isFalse();
    }

    @Test
    void whoSaysAgainWhatWasTakenIsToldSo() {
        inflow.arrived(1, body(1));
        inflow.take();
        inflow.tell();
        assertThat(inflow.arrived(1, body(1))).isFalse();
        assertThat(inflow.isTellingDue()).isTrue();
        assertThat(inflow.tell()).isEqualTo(1);
        assertThat(inflow.take()).isNull();
    }

    @Test
    void whatIsFarAheadIsNotKept() {
        assertThat(inflow.arrived(AHEAD_MAX + 1, body(1))).isTrue();
        assertThat(inflow.arrived(AHEAD_MAX + 1, body(1))).as("it was not kept").isTrue();
        assertThat(inflow.arrived(AHEAD_MAX, body(1))).isTrue();
        assertThat(inflow.arrived(AHEAD_MAX, body(1))).isFalse();
    }

    @Test
    void howFarAheadAMessageMayBeCountsFromTheLastOneTaken() {
        inflow.arrived(1, body(1));
        inflow.take();
        assertThat(inflow.arrived(AHEAD_MAX + 1, body(1))).isTrue();
        assertThat(inflow.arrived(AHEAD_MAX + 1, body(1))).as("it was kept").isFalse();
    }
}
