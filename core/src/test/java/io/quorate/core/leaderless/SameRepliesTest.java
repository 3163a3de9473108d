package io.quorate.core.leaderless;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.command.CommandRunner;
import io.quorate.core.command.ComparableReply;
import io.quorate.core.command.RandomCommands;
import io.quorate.core.command.RandomSequence;
import io.quorate.core.command.Reply;
import io.quorate.core.table.Conflict;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Runs random commands on a table without leaders, through changing replicas, and on one with a leader. Where both
/// carry a command out, the replies are the same.
@Tag("slow")
class SameRepliesTest {
    private static final int SEQUENCES = 1_500;
    /// Commands whose replies depend on time or chance. With a leader, `DBSIZE` counts expired keys for a while.
    private static final Set<String> VARYING =
            Set.of("ttl", "pttl", "expiretime", "pexpiretime", "randomkey", "dbsize");

    /// The first difference of each command.
    private final Map<String, String> differences = new TreeMap<>();

    @AfterEach
    void thereIsNoDifference() {
        assertThat(differences).isEmpty();
    }

    @Test
    void valuesThatMergeAreAnsweredAsWithALeader() {
        for (int seed = 0; seed < SEQUENCES; seed++) {
            compare(seed, Story.of(Conflict.CRDT, 2, 2), new RandomSequence(seed).next(12));
        }
    }

    @Test
    void wholeStringsAreAnsweredAsWithALeader() {
        int seed = 0;
        for (Conflict conflict : Conflict.values()) {
            var random = new RandomCommands(++seed);
            List<byte[][]> commands = new ArrayList<>();
            for (int i = 0; i < 3_000; i++) commands.add(random.next());
            compare(seed, Story.of(conflict, 2, 2), commands);
        }
    }

    private void compare(int seed, Story story, List<byte[][]> commands) {
        var runner = new CommandRunner(CommandRunner.Where.STORE, Story.BYTES_MAX);
        List<byte[][]> before = new ArrayList<>();
        for (byte[][] command : commands) {
            String name = new String(command[0], StandardCharsets.ISO_8859_1).toLowerCase(Locale.ROOT);
            if (VARYING.contains(name)) continue;
            Reply reply = story.run(1 + before.size() % 3, command);
            if (isRefused(reply)) continue;
            before.add(command);
            String expected = ComparableReply.of(command, runner.run(command));
            String answered = ComparableReply.of(command, reply);
            if (answered.equals(expected)) continue;
            differences.putIfAbsent(
                    name,
                    "sequence " + seed + ": " + answered + " for " + expected + "\n" + ComparableReply.lines(before));
            return;
        }
        assertThat(before).isNotEmpty();
    }

    private static boolean isRefused(Reply reply) {
        return reply instanceof Reply.Error(String text)
                && (text.contains("leader") || text.contains("replication=log"));
    }
}
