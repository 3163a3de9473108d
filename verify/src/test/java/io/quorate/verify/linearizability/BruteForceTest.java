package io.quorate.verify.linearizability;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.verify.history.Call;
import io.quorate.verify.history.History;
import io.quorate.verify.history.Outcome.Completed;
import io.quorate.verify.history.Outcome.Unknown;
import io.quorate.verify.linearizability.Verdict.Linearizable;
import io.quorate.verify.linearizability.Verdict.Violation;
import io.quorate.verify.model.Model;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Compares the checker with the definition on thousands of small histories, right and wrong.
class BruteForceTest {
    private static final int HISTORIES = 4_000;

    static Stream<Workload<?, ?, ?>> workloads() {
        return Stream.of(
                Workload.register(1),
                Workload.register(2),
                Workload.register(3),
                Workload.uniqueWrites(),
                Workload.counter(),
                Workload.appendList(1),
                Workload.appendList(3),
                Workload.namedElements());
    }

    @ParameterizedTest
    @MethodSource("workloads")
    void theVerdictIsThatOfTheDefinition(Workload<?, ?, ?> workload) {
        compare(workload);
    }

    /// Clients send writes and reads of a register without waiting for replies. Some follow the earlier ones.
    @Test
    void theVerdictOnPipelinesIsThatOfTheDefinition() {
        var model = new Pipelined();
        int violations = 0;
        for (int seed = 0; seed < HISTORIES; seed++) {
            var random = new SplittableRandom(seed);
            var history = new History<Step, Integer>();
            for (int number = 0; number < 6; number++) {
                var step = new Step(number, random.nextBoolean() ? random.nextInt(3) : -1, random.nextInt(4) > 0);
                var call = history.invoke(random.nextInt(2), "key", step, 10L * number);
                if (random.nextInt(8) > 0)
                    history.complete(call, random.nextInt(3), 10L * (number + random.nextInt(6)) + number + 1);
            }
            boolean expected = BruteForce.isLinearizable(model, history.calls());
            assertThat(Linearizability.check(model, history))
                    .as("seed %d: %s", seed, history.calls())
                    .isInstanceOf(expected ? Linearizable.class : Violation.class);
            if (!expected) violations++;
        }
        assertThat(violations).isBetween(HISTORIES / 10, HISTORIES * 9 / 10);
    }

    /// @param written -1 for a read
    private record Step(int number, int written, boolean isOrdered) {}

    private static final class Pipelined implements Model<Integer, Step, Integer> {
        @Override
        public Integer initial() {
            return 0;
        }

        @Override
        public Integer after(Integer state, Step step) {
            return step.written() < 0 ? state : step.written();
        }

        @Override
        public boolean allows(Integer state, Step step, Integer result) {
            return step.written() >= 0 || state.equals(result);
        }

        @Override
        public boolean isObservation(Integer state, Step step, Integer result) {
            return step.written() < 0;
        }

        @Override
        public boolean follows(Step later, Step earlier) {
            return later.isOrdered() && earlier.number() < later.number();
        }
    }

    private static <S, O, R> void compare(Workload<S, O, R> workload) {
        int linearizable = 0;
        int violations = 0;
        for (int seed = 0; seed < HISTORIES; seed++) {
            var random = new SplittableRandom(seed);
            int wrong = random.nextInt(3);
            var history = workload.run(random, 2 + random.nextInt(3), 1, 3 + random.nextInt(5), 30, 20, wrong);
            var calls = history.calls();
            boolean expected = BruteForce.isLinearizable(workload.model(), calls);
            var verdict = Linearizability.check(workload.model(), history);
            if (wrong == 0) assertThat(expected).as("seed %d", seed).isTrue();
            assertThat(verdict)
                    .as("seed %d: %s", seed, calls)
                    .isInstanceOf(expected ? Linearizable.class : Violation.class);
            if (verdict instanceof Violation violation) {
                violations++;
                assertIsTheFirstUnexplained(workload, calls, violation, seed);
            } else {
                linearizable++;
            }
        }
        assertThat(linearizable).isGreaterThan(HISTORIES / 4);
        assertThat(violations).isGreaterThan(HISTORIES / 10);
    }

    private static <S, O, R> void assertIsTheFirstUnexplained(
            Workload<S, O, R> workload, List<Call<O, R>> calls, Violation violation, int seed) {
        long end = violation.unexplained().outcome().end();
        var until = calls.stream()
                .filter(call -> call.invoked() < end)
                .map(call -> call.outcome().end() <= end ? call : open(call))
                .toList();
        var before = calls.stream()
                .filter(call -> call.invoked() < end)
                .map(call -> call.outcome().end() < end ? call : open(call))
                .toList();
        assertThat(BruteForce.isLinearizable(workload.model(), until))
                .as("seed %d until %s", seed, violation)
                .isFalse();
        assertThat(BruteForce.isLinearizable(workload.model(), before))
                .as("seed %d before %s", seed, violation)
                .isTrue();

        S state = workload.model().initial();
        var missing = new ArrayList<>(before);
        for (var call : violation.order()) {
            var known = before.stream()
                    .filter(other -> other.invoked() == call.invoked())
                    .findFirst()
                    .orElseThrow();
            if (known.outcome() instanceof Completed<R>(long _, R result)) {
                assertThat(workload.model().allows(state, known.operation(), result))
                        .as("seed %d %s", seed, violation)
                        .isTrue();
            }
            assertThat(missing)
                    .as("seed %d %s", seed, violation)
                    .noneMatch(other -> other.outcome() instanceof Completed<R> && other.precedes(known));
            state = workload.model().after(state, known.operation());
            missing.remove(known);
        }
        assertThat(missing)
                .as("seed %d %s", seed, violation)
                .noneMatch(other -> other.outcome() instanceof Completed<R>);
        assertThat(violation.state()).isEqualTo(workload.model().print(state));
    }

    private static <O, R> Call<O, R> open(Call<O, R> call) {
        return new Call<>(call.client(), call.key(), call.operation(), call.invoked(), new Unknown<>(Unknown.FOREVER));
    }
}
