package io.quorate.core.leaderless;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.command.Command;
import io.quorate.core.command.CommandLimits;
import io.quorate.core.command.CommandTable;
import io.quorate.core.command.Example;
import io.quorate.core.command.Leaderless;
import io.quorate.core.command.Leaderless.Way;
import io.quorate.core.command.Reply;
import io.quorate.core.command.catalog.DataCommands;
import io.quorate.core.table.Conflict;
import java.nio.charset.StandardCharsets;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class RefusalTest {
    @Test
    void aRefusalSaysWhyAndWhatToUseInstead() {
        Story.of(Conflict.LWW, 1, 1).play("""
            1> INCR n
            (error) ERR 'incr' is for values that merge by type, and here a key has a string that is set as \
            a whole: use a table with conflict=crdt or replication=log
            1> GETSET k v
            (error) ERR 'getset' depends on the newest value, which only a leader knows for sure: use a \
            table with replication=log
            1> SIBLINGS k
            (error) ERR 'siblings' needs a table with conflict=siblings: here a key has one value
            1> LPUSH
            (error) ERR wrong number of arguments for 'lpush' command
            """);
    }

    @Test
    void aRefusedCommandWritesNothing() {
        for (Conflict conflict : Conflict.values()) {
            Story story = Story.of(conflict, 1, 1);
            assertThat(story.run(1, bytes("append", "k", "v"))).isInstanceOf(Reply.Error.class);
            assertThat(story.run(1, bytes("exists", "k"))).isEqualTo(Reply.ZERO);
        }
    }

    @Test
    void everyCommandOnKeysIsCarriedOutOrRefusedWithAReason() {
        List<Command> all = DataCommands.all(CommandLimits.of(1 << 20));
        var commands = new LeaderlessCommands(new CommandTable(all, LeaderlessCommands.commands()), 1, 1);
        for (Command command : all) {
            boolean isOfConnection =
                    command.keys().isEmpty() && !command.is(Command.Flag.WRITE) && !command.is(Command.Flag.READONLY);
            if (!command.isListed() || !command.subcommands().isEmpty() || isOfConnection) continue;
            for (Conflict conflict : Conflict.values()) {
                boolean isKnown = commands.carriesOut(command, conflict)
                        || commands.refusal(command, conflict).isPresent();
                assertThat(isKnown).as("%s with %s", command.name(), conflict).isTrue();
            }
        }
    }

    @Test
    void everyCommandOnNamedElementsDeclaresTheirTypeAndPlaces() {
        Set<Way> ways = EnumSet.range(Way.READ_NAMED, Way.REVERSE_RANK);
        assertThat(DataCommands.all(CommandLimits.of(1)))
                .filteredOn(command -> ways.contains(command.leaderless().way()))
                .isNotEmpty()
                .allSatisfy(command -> {
                    Leaderless declared = command.leaderless();
                    assertThat(declared.type()).as(command.name()).isNotZero();
                    for (Example example : command.examples()) {
                        byte[][] request = bytes(example.words().toArray(String[]::new));
                        assertThat(declared.elements().in(request, declared.options()))
                                .as("%s", example)
                                .isNotEmpty()
                                .allSatisfy(name -> assertThat(name)
                                        .asString(StandardCharsets.UTF_8)
                                        .isIn("%member", "%value"));
                    }
                });
    }

    private static byte[][] bytes(String... words) {
        byte[][] bytes = new byte[words.length][];
        for (int i = 0; i < bytes.length; i++) bytes[i] = words[i].getBytes(StandardCharsets.UTF_8);
        return bytes;
    }
}
