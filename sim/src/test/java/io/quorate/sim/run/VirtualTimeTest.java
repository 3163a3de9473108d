package io.quorate.sim.run;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

class VirtualTimeTest {
    private final VirtualTime time = new VirtualTime();

    private void spin() {
        time.after(0, this::spin);
    }

    @Test
    void tasksThatNeverLetTimePassFailTheRun() {
        spin();
        assertThatThrownBy(() -> {
                    while (time.step(1)) {}
                })
                .hasMessageContaining("no time passes");
    }
}
