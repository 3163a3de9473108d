package io.quorate.server.tls;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/// The queue of the steps of handshakes.
class HandshakeQueueTest {
    private record Step(int number) implements Runnable {
        @Override
        public void run() {}
    }

    @Test
    void aFloodPushesTheOldestStepsOut() {
        int max = Credentials.NewestFirst.TASKS_MAX;
        var queue = new Credentials.NewestFirst();
        for (int i = 0; i <= max; i++) queue.offer(new Step(i));
        assertThat(queue.size()).isEqualTo(max);
        assertThat(queue.peekFirst()).isEqualTo(new Step(max));
        assertThat(queue.peekLast()).isEqualTo(new Step(1));
    }
}
