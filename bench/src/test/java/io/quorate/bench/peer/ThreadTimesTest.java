package io.quorate.bench.peer;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ThreadTimesTest {
    @Test
    void threadsOfOneKindAreAddedUpAndThoseThatHaveEndedAreLeftOut() {
        var before = new ThreadTimes(Map.of("1", stat("rows-read-1", 10, 5), "2", stat("C2 CompilerThre", 900, 90)));
        var after = new ThreadTimes(Map.of(
                "1", stat("rows-read-1", 12, 7), "3", stat("rows-read-12", 2, 0), "4", stat("C1 CompilerThre", 2, 0)));
        assertThat(after.sharesSince(before)).isEqualTo(Map.of("rows-read", 0.5, "JIT", 0.25, "kernel", 0.25));
    }

    @Test
    void theThreadsOfAProcessAreFound() {
        ThreadTimes own = ThreadTimes.of(List.of(ProcessHandle.current().pid()));
        assertThat(own.sharesSince(new ThreadTimes(Map.of()))).containsKey("java");
    }

    private static String stat(String name, long user, long kernel) {
        return "7 (" + name + ") S 1 1 1 0 -1 0 0 0 0 0 " + user + " " + kernel + " 0 0";
    }
}
