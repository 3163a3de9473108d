package io.quorate.server.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.core.rpc.Timers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

class LatestTest implements Timers {
    private static final long SECOND = 1_000_000_000L;

    private record Task(long nanos, Runnable work) {}

    private final Queue<Task> tasks = new PriorityQueue<>(Comparator.comparingLong(Task::nanos));
    private final List<Consumer<String>> questions = new ArrayList<>();
    private final List<Latest.Known<String>> told = new ArrayList<>();
    private final Latest latest = new Latest(this);
    private long nowNanos;

    @Override
    public long monotonicNanos() {
        return nowNanos;
    }

    @Override
    public void schedule(long delayNanos, Runnable task) {
        tasks.add(new Task(nowNanos + delayNanos, task));
    }

    private void pass(long nanos) {
        long until = nowNanos + nanos;
        while (!tasks.isEmpty() && tasks.element().nanos() <= until) {
            nowNanos = tasks.element().nanos();
            tasks.remove().work().run();
        }
        nowNanos = until;
    }

    private void look() {
        latest.<String>get("q", Duration.ofSeconds(5), (answered, _) -> questions.add(answered), told::add);
    }

    @Test
    void viewersShareOneQuestionAndItsAnswer() {
        look();
        look();
        questions.getFirst().accept("a");
        pass(SECOND);
        look();
        pass(0);

        assertThat(questions).hasSize(1);
        assertThat(told).extracting(Latest.Known::ageMillis).containsExactly(0L, 0L, 1_000L);
    }

    @Test
    void withoutANewAnswerTheOldOneIsShownWithItsAge() {
        look();
        questions.getFirst().accept("old");
        pass(10 * SECOND);
        look();
        pass(2 * SECOND);

        assertThat(told.getLast().value()).contains("old");
        assertThat(told.getLast().ageMillis()).isEqualTo(11_200);
        assertThat(told.getLast().error()).isPresent();

        questions.getLast().accept("new");
        look();
        pass(0);
        assertThat(told.getLast()).isEqualTo(new Latest.Known<>(Optional.of("new"), 0, Optional.empty()));
    }

    @Test
    void aQuestionThatHasThrownIsAskedAgainAtOnce() {
        Latest.Question<String> broken = (_, _) -> {
            throw new IllegalStateException("broken");
        };
        assertThatThrownBy(() -> latest.get("q", Duration.ofSeconds(5), broken, told::add))
                .hasMessage("broken");
        look();
        questions.getFirst().accept("a");
        pass(2 * SECOND);

        assertThat(told).singleElement().matches(known -> known.error().isEmpty());
    }
}
