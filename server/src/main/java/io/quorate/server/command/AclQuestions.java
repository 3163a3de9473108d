package io.quorate.server.command;

import io.quorate.core.acl.Account;
import io.quorate.core.acl.Accounts;
import io.quorate.core.acl.Denial;
import io.quorate.core.command.Command;
import io.quorate.core.command.Command.Category;
import io.quorate.core.command.CommandTable;
import io.quorate.core.command.Errors;
import io.quorate.core.command.Execution;
import io.quorate.core.command.NamedValues;
import io.quorate.core.command.Refusal;
import io.quorate.core.command.Reply;
import io.quorate.core.shard.request.Invocation;
import io.quorate.server.stats.DenialLog;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Locale;
import java.util.stream.Stream;

/// The subcommands of `ACL` that change no user.
record AclQuestions(Host host) {
    private static final int ENTRIES_BY_DEFAULT = 10;
    private static final int BITS_BY_DEFAULT = 256;
    private static final int BITS_MAX = 4_096;
    private static final int BITS_PER_DIGIT = 4;

    private Accounts accounts(Execution execution) {
        return UserChanges.seenBy(execution, host.shard().rights().accounts());
    }

    Reply user(Execution execution) {
        return accounts(execution)
                .find(Arguments.text(execution, 2))
                .map(Account::details)
                .orElse(Reply.NULL);
    }

    Reply list(Execution execution) {
        return Reply.bulks(
                accounts(execution).all().stream().map(Account::describe).toList());
    }

    Reply names(Execution execution) {
        return Reply.array(accounts(execution).all().stream()
                .map(each -> Reply.bulk(each.name()))
                .toList());
    }

    Reply whoAmI(Execution execution) {
        return Reply.bulk(host.shard().rights().accountOf(execution.caller()).name());
    }

    Reply categories(Execution execution) {
        requireAtMostOneArgument(execution);
        if (execution.count() == 2) {
            return Reply.array(Stream.of(Category.values())
                    .map(each -> Reply.bulk(each.name().toLowerCase(Locale.ROOT)))
                    .toList());
        }
        Category category = Stream.of(Category.values())
                .filter(each -> execution.says(2, each.name()))
                .findFirst()
                .orElseThrow(() -> new Refusal("ERR Unknown category '" + Errors.quoted(execution.argument(2)) + "'"));
        return Reply.array(host.shard().commands().listed().stream()
                .flatMap(each -> Stream.concat(Stream.of(each), CommandEntry.listed(each.subcommands()).stream()))
                .filter(each -> each.aclCategories().contains(category))
                .map(each -> Reply.bulk(each.name()))
                .toList());
    }

    Reply password(Execution execution) {
        requireAtMostOneArgument(execution);
        long bits = execution.count() == 3 ? execution.integer(2) : BITS_BY_DEFAULT;
        if (bits <= 0 || bits > BITS_MAX) {
            throw new Refusal("ERR ACL GENPASS argument must be the number of bits for the output password, a positive"
                    + " number up to " + BITS_MAX);
        }
        byte[] random = new byte[Math.ceilDiv((int) bits, Byte.SIZE)];
        new SecureRandom().nextBytes(random);
        return Reply.bulk(HexFormat.of().formatHex(random).substring(0, Math.ceilDiv((int) bits, BITS_PER_DIGIT)));
    }

    Reply dryRun(Execution execution) {
        Account account = accounts(execution)
                .find(Arguments.text(execution, 2))
                .orElseThrow(() -> new Refusal("ERR User '" + Errors.quoted(execution.argument(2)) + "' not found"));
        CommandTable commands = host.shard().commands();
        Invocation request =
                host.shard().parser().parse(Arrays.copyOfRange(execution.arguments(), 3, execution.count()), 0);
        byte[][] arguments = request.arguments();
        Command named = commands.find(arguments[0]);
        Command command = named == null || !named.isListed() ? null : CommandTable.resolve(named, arguments);
        if (command == null || arguments.length > 1 && !command.subcommands().isEmpty()) {
            throw new Refusal("ERR Command '" + Errors.quoted(arguments[0]) + "' not found");
        }
        if (!command.accepts(arguments.length)) throw new Refusal(Errors.wrongArity(command.name()));
        Denial denial = host.shard().rights().denial(account, request);
        if (denial == null) return Reply.OK;
        var text = new ByteArrayOutputStream();
        text.writeBytes(denial.beforeObject().getBytes(StandardCharsets.UTF_8));
        text.writeBytes(denial.object());
        text.writeBytes(denial.behindObject().getBytes(StandardCharsets.UTF_8));
        return Reply.bulk(text.toByteArray());
    }

    Reply log(Execution execution) {
        requireAtMostOneArgument(execution);
        DenialLog log = host.denials().log();
        if (execution.count() == 3 && execution.says(2, "RESET")) {
            execution.effect(log::clear);
            return Reply.OK;
        }
        long count = execution.count() == 3 ? execution.integer(2) : ENTRIES_BY_DEFAULT;
        long nowMillis = System.currentTimeMillis();
        return Reply.array(log.newest(count).stream()
                .map(entry -> describe(entry, nowMillis))
                .toList());
    }

    private static Reply describe(DenialLog.Entry entry, long nowMillis) {
        DenialLog.Event event = entry.event();
        return new NamedValues()
                .with("count", entry.count())
                .with("reason", event.reason())
                .with("context", event.context())
                .with("object", Reply.bulk(event.object()))
                .with("username", event.user())
                .with("age-seconds", new Reply.Real((nowMillis - entry.lastMillis()) / 1_000.0))
                .with("client-info", entry.client())
                .with("entry-id", entry.id())
                .with("timestamp-created", entry.firstMillis())
                .with("timestamp-last-updated", entry.lastMillis())
                .reply();
    }

    private static void requireAtMostOneArgument(Execution execution) {
        if (execution.count() <= 3) return;
        throw new Refusal("ERR unknown subcommand or wrong number of arguments for '"
                + Errors.quoted(execution.argument(1)) + "'. Try ACL HELP.");
    }
}
