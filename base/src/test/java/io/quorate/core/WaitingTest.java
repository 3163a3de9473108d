package io.quorate.core;

import static io.quorate.core.Waiting.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

class WaitingTest {
    @Test
    void theConditionRunsInTheThreadOfTheTestAndNoBugsKeepsItsHandler() {
        var handler = Thread.getDefaultUncaughtExceptionHandler();
        assertThat(await().until(Thread::currentThread, _ -> true)).isSameAs(Thread.currentThread());
        assertThat(await().until(Thread::getDefaultUncaughtExceptionHandler, _ -> true))
                .isSameAs(handler);
        assertThat(Thread.getDefaultUncaughtExceptionHandler()).isSameAs(handler);
    }

    /// JUnit ends a test at its time-out by an interrupt.
    @Test
    void anInterruptEndsTheWait() {
        assertThatThrownBy(() -> await().until(() -> {
                    Thread.currentThread().interrupt();
                    return false;
                }))
                .hasMessage("the test was interrupted");
        assertThat(Thread.interrupted()).isTrue();
    }
}
