package io.quorate.server.stats;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.command.Command;
import io.quorate.core.command.Reply;
import java.util.List;
import org.junit.jupiter.api.Test;

class CommandStatsTest {
    private static final Command GET = Command.named("get").does(_ -> Reply.OK);
    private static final Command SET = Command.named("set").does(_ -> Reply.OK);

    private final CommandStats stats = new CommandStats();

    @Test
    void eachRunCountsForItsOwnCommand() {
        for (Command command : List.of(GET, GET, SET, GET)) stats.ran(command, 1, false);

        assertThat(counts()).containsExactly("get 3", "set 1");
    }

    @Test
    void theCommandBeforeAResetIsCountedAnewAfterIt() {
        stats.ran(GET, 1, false);
        stats.reset();
        stats.ran(GET, 1, false);

        assertThat(counts()).containsExactly("get 1");
    }

    private List<String> counts() {
        return stats.all().stream()
                .map(runs -> runs.command().name() + " " + runs.latency().count())
                .toList();
    }
}
