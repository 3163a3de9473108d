package io.quorate.core.node.host;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class LullTest {
    private final Lull lull = new Lull(100);

    @Test
    void theFirstWorkIsNotLeftOut() {
        assertThat(lull.lasts(0)).isFalse();
    }

    @Test
    void aLullEndsAfterItsTime() {
        lull.begin(-50);
        assertThat(lull.lasts(49)).isTrue();
        assertThat(lull.lasts(50)).isFalse();
    }

    @Test
    void aChangeEndsALullAtOnce() {
        lull.begin(0);
        lull.end();
        assertThat(lull.lasts(0)).isFalse();
    }
}
