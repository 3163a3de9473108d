package io.quorate.core.leaderless;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.command.CommandLimits;
import io.quorate.core.command.CommandTable;
import io.quorate.core.command.Reply;
import io.quorate.core.command.Transcript;
import io.quorate.core.command.catalog.DataCommands;
import io.quorate.core.command.table.Lateness;
import io.quorate.core.merge.Cell;
import io.quorate.core.quorum.Answer;
import io.quorate.core.quorum.Copy;
import io.quorate.core.quorum.Edits;
import io.quorate.core.quorum.Found;
import io.quorate.core.quorum.QuorumConfig;
import io.quorate.core.quorum.Replicas;
import io.quorate.core.store.RowKey;
import io.quorate.core.table.Conflict;
import io.quorate.core.time.HybridTime;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;

/// Clients of three replicas, as a text that is played again. `1> GET k` is a request to replica 1, with its reply in
/// the next lines; `~ 50` lets that many milliseconds pass; `cut 3` cuts a replica off from the others, and `heal`
/// connects all again.
final class Story {
    static final long BYTES_MAX = 1 << 20;
    /// Longer than any request takes.
    private static final long PATIENCE_MILLIS = 10_000;

    private final Replicas replicas;
    private final LeaderlessCommands commands = new LeaderlessCommands(
            new CommandTable(
                    DataCommands.all(CommandLimits.of(BYTES_MAX)),
                    LeaderlessCommands.commands(),
                    List.of(Lateness.command(CommandLimits.of(BYTES_MAX)))),
            BYTES_MAX,
            BYTES_MAX);
    private final LeaderlessCommands.Terms terms;

    private Story(LeaderlessCommands.Terms terms, SortedMap<RowKey, Cell> rows) {
        this.terms = terms;
        replicas = new Replicas(3, terms.w(), QuorumConfig.DEFAULT, rows);
    }

    static Story of(Conflict conflict, int r, int w) {
        return of(conflict, r, w, Collections.emptySortedMap());
    }

    /// @param rows that all replicas have from the beginning
    static Story of(Conflict conflict, int r, int w, SortedMap<RowKey, Cell> rows) {
        return new Story(new LeaderlessCommands.Terms(conflict, r, w), rows);
    }

    Replicas replicas() {
        return replicas;
    }

    void play(String text) {
        var played = new StringBuilder();
        for (String line : text.lines().toList()) {
            if (line.startsWith("~ ")) {
                replicas.pass(Long.parseLong(line.substring(2)));
            } else if (line.startsWith("cut ")) {
                replicas.cutOff(Integer.parseInt(line.substring(4)));
            } else if (line.equals("heal")) {
                replicas.heal();
            } else if (!line.matches("[0-9]> .*")) {
                continue;
            }
            played.append(line).append('\n');
            if (!line.matches("[0-9]> .*")) continue;
            Reply reply = run(line.charAt(0) - '0', Transcript.arguments(line.substring(3)));
            played.append(Transcript.print(reply)).append('\n');
        }
        assertThat(played.toString()).isEqualTo(text);
    }

    void cutOff(int number) {
        replicas.cutOff(number);
    }

    /// Lets a clock be ahead.
    void setAhead(int number, long millis) {
        replicas.member(number).aheadMillis = millis;
    }

    void heal() {
        replicas.heal();
    }

    void pass(long millis) {
        replicas.pass(millis);
    }

    void passNanos(long nanos) {
        replicas.passNanos(nanos);
    }

    /// The reply of a replica.
    ///
    /// @param number from 1
    Reply run(int number, byte[]... request) {
        return run(number, () -> {}, request);
    }

    /// @param meanwhile runs after the request has begun
    Reply run(int number, Runnable meanwhile, byte[]... request) {
        List<Reply> replies = new ArrayList<>();
        commands.run(request, terms, new At(replicas.member(number)), replies::add);
        meanwhile.run();
        for (int i = 0; i < PATIENCE_MILLIS && replies.isEmpty(); i++) replicas.pass(1);
        assertThat(replies).hasSize(1);
        return replies.getFirst();
    }

    /// Number of rows of a replica that are not removed.
    long storedValues(int number) {
        return replicas.member(number).cells().stream()
                .filter(cell -> !cell.isRemoved())
                .count();
    }

    /// Removes what deadlines hide.
    void expire(int number) {
        List<Optional<RowKey>> ends = new ArrayList<>();
        commands.expire(new At(replicas.member(number)), terms.w(), Optional.empty(), ends::add);
        replicas.pass(10);
        assertThat(ends).containsExactly(Optional.empty());
    }

    /// The context that `SIBLINGS` returns.
    String context(int number, String key) {
        Reply reply = run(number, Transcript.arguments("SIBLINGS " + key));
        assertThat(reply).isInstanceOf(Reply.Array.class);
        String context = Transcript.print(((Reply.Array) reply).elements().getFirst());
        return context.substring(1, context.length() - 1);
    }

    private record At(Replicas.Member member) implements Coordinator {
        @Override
        public void read(RowKey from, RowKey to, int rowsMax, int wanted, Answer<Found> answer) {
            member.replica.read(from, to, rowsMax, wanted, answer);
        }

        @Override
        public void read(List<RowKey> rows, int wanted, Answer<Found> answer) {
            member.replica.read(rows, wanted, answer);
        }

        @Override
        public <T> void write(Copy.Step<T> step, int wanted, Answer<T> answer) {
            member.replica.write(step, wanted, answer);
        }

        @Override
        public <T> void change(SortedSet<RowKey> rows, Copy.Step<T> step, int wanted, Answer<T> answer) {
            member.replica.change(rows, step, wanted, answer);
        }

        @Override
        public void siblingRefused() {
            // Not counted here.
        }

        @Override
        public Edits edits() {
            return member.edits;
        }

        @Override
        public long now() {
            return HybridTime.of(member.wallMillis(), 0);
        }

        @Override
        public void later(Runnable task) {
            member.schedule(0, task);
        }
    }
}
