package io.quorate.core.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.command.catalog.DataCommands;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CommandTableTest {
    private static final int ARGUMENTS_MAX = 8;

    private final CommandTable table = new CommandTable(DataCommands.all(CommandLimits.of(1)));

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "GET k | [1]",
                "MSET a 1 b 2 | [1, 3]",
                "XINFO STREAM k | [2]",
                "GET | []",
                "XINFO STREAM | []",
                "XINFO NOSUCH k | []",
                "NOSUCH k | []"
            })
    void onlyAcceptedRequestsHaveKeys(String request, String places) {
        assertThat(Arrays.toString(table.keyPlaces(Transcript.arguments(request))))
                .isEqualTo(places);
    }

    @Test
    void noKeyLiesBehindTheEndOfARequest() {
        List<Command> all = new ArrayList<>(table.listed());
        for (Command command : table.listed()) all.addAll(command.subcommands());
        for (Command command : all) {
            for (int count = 0; count <= ARGUMENTS_MAX; count++) {
                String line = command.name().replace('|', ' ') + " 2".repeat(count);
                byte[][] request = Transcript.arguments(line);
                for (int place : table.keyPlaces(request)) {
                    assertThat(place).as(line).isBetween(1, request.length - 1);
                }
            }
        }
    }
}
