package io.quorate.server.console;

import io.quorate.core.rpc.Timers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.Consumer;
import java.util.function.Function;

/// The last answers to questions that go to other nodes. All consoles share them, and a question is asked again only
/// when its answer is old. On the shard's thread.
final class Latest {
    /// Longest wait for a new answer. The old one is then shown with its age.
    private static final long WAIT_NANOS = 1_200_000_000;

    /// Time after which a question without an answer is asked again.
    private static final long LOST_NANOS = 60_000_000_000L;

    /// Most answers; the least recently used one makes room.
    private static final int ENTRIES_MAX = 200;

    /// A question.
    @FunctionalInterface
    interface Question<T> {
        /// Calls one of the two receivers, once.
        void ask(Consumer<T> answered, Consumer<String> failed);
    }

    /// What is known about a question.
    ///
    /// @param value the last answer
    /// @param ageMillis the time since it came
    /// @param error why there is no newer one; empty if it is as new as wanted
    record Known<T>(Optional<T> value, long ageMillis, Optional<String> error) {
        /// A part that is not shown.
        static <T> Known<T> withheld(String why) {
            return new Known<>(Optional.empty(), 0, Optional.of(why));
        }

        /// As a section of an answer of the API.
        Json section(Function<T, Object> shown) {
            return new Json()
                    .put("value", value.map(shown))
                    .put("age-ms", ageMillis)
                    .put("error", error);
        }
    }

    private final class Entry<T> {
        Optional<T> value = Optional.empty();
        Optional<String> error = Optional.empty();
        long valueNanos;
        long askedNanos;
        boolean isAsked;
        boolean wasAsked;
        final List<Consumer<Known<T>>> waiting = new ArrayList<>();

        void get(Duration fresh, Question<T> question, Consumer<Known<T>> then) {
            waiting.add(then);
            long since = timers.monotonicNanos() - askedNanos;
            if (wasAsked && since < (isAsked ? LOST_NANOS : fresh.toNanos())) {
                if (!isAsked || since >= WAIT_NANOS) tell();
                return;
            }
            long asked = timers.monotonicNanos();
            askedNanos = asked;
            isAsked = true;
            wasAsked = true;
            timers.schedule(WAIT_NANOS, () -> {
                if (!isAsked || askedNanos != asked) return;
                error = Optional.of("the other nodes have not answered yet");
                tell();
            });
            try {
                question.ask(
                        answer -> {
                            value = Optional.of(answer);
                            valueNanos = timers.monotonicNanos();
                            end(Optional.empty());
                        },
                        why -> end(Optional.of(why)));
            } catch (RuntimeException bug) {
                // No answer will come, so the next request must not wait for one.
                isAsked = false;
                wasAsked = false;
                waiting.clear();
                throw bug;
            }
        }

        private void end(Optional<String> why) {
            isAsked = false;
            error = why;
            tell();
        }

        private void tell() {
            var known =
                    new Known<>(value, value.isEmpty() ? 0 : (timers.monotonicNanos() - valueNanos) / 1_000_000, error);
            List<Consumer<Known<T>>> all = List.copyOf(waiting);
            waiting.clear();
            // In turns of their own: a fault in showing an answer must not reach the protocol that has brought it.
            for (Consumer<Known<T>> each : all) timers.schedule(0, () -> each.accept(known));
        }
    }

    private final Timers timers;
    private final SequencedMap<String, Entry<?>> entries = new LinkedHashMap<>();

    Latest(Timers timers) {
        this.timers = timers;
    }

    /// @param name tells the question from others
    /// @param fresh the age up to which an answer is good
    /// @param then receives what is known, soon and never inside the call
    @SuppressWarnings("unchecked") // a name always stands for the same question
    <T> void get(String name, Duration fresh, Question<T> question, Consumer<Known<T>> then) {
        var entry = (Entry<T>) entries.computeIfAbsent(name, _ -> new Entry<T>());
        entries.putLast(name, entry);
        if (entries.size() > ENTRIES_MAX) entries.pollFirstEntry();
        entry.get(fresh, question, then);
    }
}
