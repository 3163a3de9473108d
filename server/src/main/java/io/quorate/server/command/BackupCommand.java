package io.quorate.server.command;

import static io.quorate.core.command.Command.Flag.ADMIN;
import static io.quorate.core.command.Command.Flag.NOSCRIPT;
import static io.quorate.core.command.Command.Flag.NO_ASYNC_LOADING;
import static io.quorate.core.command.Command.Flag.NO_MULTI;

import io.quorate.core.backup.Gaps;
import io.quorate.core.command.Command;
import io.quorate.core.command.Errors;
import io.quorate.core.command.Execution;
import io.quorate.core.command.Reach;
import io.quorate.core.command.Refusal;
import io.quorate.core.command.Reply;
import io.quorate.core.store.OrderedStore;
import io.quorate.server.config.BackupKeys;
import io.quorate.server.config.S3Address;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.SortedSet;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/// `BACKUP`, which makes and lists backups.
record BackupCommand(Host host) {
    private static final String HELP = """
        BACKUP <place> [PARTIAL]
            Back up all data to a new folder on this node, or to s3://bucket/path.
            With PARTIAL, partitions that are unavailable are left out.
        BACKUP LIST [<place>]
            List the complete backups that this node has made, and those of the schedule.
            With a folder or s3://bucket/path, list those directly below it.
        BACKUP HELP
            Print this help.\
        """;

    /// Words that are far more likely meant as a subcommand than as a folder.
    private static final Pattern KEYWORD = Pattern.compile(
            "[A-Z]+|-.*|(?i:abort|cancel|cleanup|create|del|delete|get"
                    + "|help|info|kill|ls|now|partial|remove|restore|rm|save|schedule|seal|show|start|stats|status|stop|verify)");

    /// An address of any store, which must not become a folder with a colon in its name.
    private static final Pattern ADDRESS = Pattern.compile("(?s)[A-Za-z][A-Za-z0-9+.-]*:/.*");

    Command command() {
        return Command.named("backup")
                .group("server")
                .arity(-2)
                .flags(ADMIN, NOSCRIPT, NO_ASYNC_LOADING, NO_MULTI)
                .since("0.1.0")
                .complexity("O(N) where N is the size of the data")
                .summary("Backs up all data of the node, or of its whole cluster, to a folder on this node or to"
                        + " `s3://bucket/path`, while clients are served. `LIST` lists the backups.")
                .syntax("<folder [PARTIAL] | LIST [folder] | HELP>")
                .examples("%value", "LIST")
                .reach(_ -> Reach.READS_ALL)
                .does(this::run);
    }

    private Reply run(Execution execution) {
        if (execution.count() > 3) throw new Refusal(Errors.SYNTAX);
        if (execution.says(1, "LIST")) return list(execution);
        if (execution.count() == 2 && execution.says(1, "HELP"))
            return Reply.array(HELP.lines().<Reply>map(Reply.Simple::new).toList());
        String word = Arguments.text(execution, 1);
        if (KEYWORD.matcher(word).matches())
            throw new Refusal("ERR unknown subcommand '" + word + "'. Try BACKUP HELP, or write a folder as ./" + word);
        return make(execution, placeOf(word));
    }

    private Reply make(Execution execution, String place) {
        boolean isPartial = execution.count() == 3;
        if (isPartial && !execution.says(2, "PARTIAL")) throw new Refusal(Errors.SYNTAX);
        var reply = new Reply.Later();
        var gaps = new Gaps(isPartial);
        Consumer<OrderedStore.Outcome> then = outcome -> {
            if (outcome instanceof OrderedStore.Outcome.Done)
                host.backups().add(place, () -> reply.complete(made(gaps)));
            else reply.complete(ServerCommands.answer(outcome));
        };
        execution.effect(() -> {
            if (S3Address.isMeant(place)) host.backUp(S3Address.parse(place), gaps, then);
            else host.backUp(Path.of(place), gaps, then);
        });
        return reply;
    }

    private static Reply made(Gaps gaps) {
        if (gaps.tables().isEmpty()) return Reply.OK;
        return new Reply.Simple("OK but partial: keys are left out of " + String.join(", ", gaps.tables()));
    }

    private Reply list(Execution execution) {
        var reply = new Reply.Later();
        Consumer<SortedSet<String>> then = places -> reply.complete(
                Reply.array(places.stream().<Reply>map(Reply::bulk).toList()));
        Consumer<String> failed = why -> reply.complete(Reply.error("ERR the backups cannot be listed: " + why));
        if (execution.count() == 2) {
            execution.effect(() -> host.backups().ofNode(host.configuration().get(BackupKeys.TO), then, failed));
        } else {
            String place = placeOf(Arguments.text(execution, 2));
            execution.effect(() -> host.backups().below(place, then, failed));
        }
        return reply;
    }

    /// An address in S3, or the absolute path of a folder.
    private static String placeOf(String word) {
        try {
            return ADDRESS.matcher(word).matches()
                    ? S3Address.parse(word).toString()
                    : Path.of(word).toAbsolutePath().toString();
        } catch (InvalidPathException wrong) {
            throw new Refusal("ERR not a folder: " + wrong.getMessage());
        } catch (IllegalArgumentException wrong) {
            throw new Refusal("ERR the address " + wrong.getMessage());
        }
    }
}
