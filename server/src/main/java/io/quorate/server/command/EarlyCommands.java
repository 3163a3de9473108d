package io.quorate.server.command;

import static io.quorate.core.command.Command.Category.ADMIN;
import static io.quorate.core.command.Command.Category.CONNECTION;
import static io.quorate.core.command.Command.Category.DANGEROUS;
import static io.quorate.core.command.Command.Category.FAST;
import static io.quorate.core.command.Command.Category.SLOW;

import io.quorate.core.acl.Account;
import io.quorate.core.command.Errors;
import io.quorate.core.command.Reply;
import io.quorate.core.identity.User;
import io.quorate.server.guard.Audit;
import io.quorate.server.guard.Guard;
import io.quorate.server.net.EarlyClient;
import io.quorate.server.resp.ReplyEncoder;
import io.quorate.server.users.Users;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Supplier;

/// `HELLO AUTH CLIENT INFO SHUTDOWN QUIT` on a node that waits for its cluster. Any other command is refused
/// with `-LOADING`, as by a Redis that loads its data: clients know that reply and try again.
///
/// A node that has met its cluster and does not know the users yet refuses everything, logins included.
///
/// @param reason gives the reason why the node does not serve yet
/// @param stop stops the node
public record EarlyCommands(Users users, Facts facts, Supplier<String> reason, Runnable stop)
        implements EarlyClient.Service {
    private static final Reply NOAUTH = Reply.error("NOAUTH Authentication required.");
    private static final Reply USERS_UNKNOWN = Reply.error(
            "LOADING this node does not know the users of its cluster yet (it needs a majority of the nodes;"
                    + " its log says what it waits for)");
    private static final Reply LATE = Reply.error("LOADING this request began while the node was starting");

    @Override
    public User firstUser() {
        return refusalOfAll().isEmpty() && users.accounts().isOpen() ? User.DEFAULT : User.ANONYMOUS;
    }

    /// Only a node that serves checks the addresses for `protected-mode`. A request that began before still comes here.
    @Override
    public Optional<Reply> refusalOfAll() {
        if (users.known().isEmpty()) return Optional.of(USERS_UNKNOWN);
        return users.keepsOthersOut() ? Optional.of(LATE) : Optional.empty();
    }

    @Override
    public Reply answer(EarlyClient client, byte[][] request) {
        String name = word(request, 0);
        if (changesLaterRequests(name, request)) client.forbidHandOver();
        // Only the hand-over checks a login against the users that have come from the cluster since.
        Optional<Reply> refusal = client.isLate() ? Optional.of(LATE) : refusalOfAll();
        if (refusal.isPresent() && !name.equals("QUIT")) return refusal.get();
        switch (name) {
            case "HELLO" -> {
                return hello(client, request);
            }
            case "AUTH" -> {
                return auth(client, request);
            }
            case "QUIT" -> {
                return new Reply.Closing(Reply.OK);
            }
            default -> {}
        }
        if (!client.isAuthenticated()) return NOAUTH;
        if (!mayRun(client, name)) {
            facts.guard()
                    .audit()
                    .refused(
                            client.origin(),
                            Audit.Via.CLIENT,
                            client.user().name(),
                            "command",
                            name.toLowerCase(Locale.ROOT));
            return Reply.error("NOPERM User " + client.user().name() + " has no permissions to run the '"
                    + name.toLowerCase(Locale.ROOT) + "' command");
        }
        return switch (name) {
            case "INFO" -> new Reply.Verbatim("txt", info());
            case "CLIENT" -> client(client, request);
            case "SHUTDOWN" -> {
                facts.guard()
                        .audit()
                        .did(client.origin(), Audit.Via.CLIENT, client.user().name(), "shutdown", List.of());
                stop.run();
                yield new Reply.Closing(new Reply.Sequence(List.of()));
            }
            default -> loading();
        };
    }

    /// Redis takes these commands while it loads, so a client may overlook their refusal.
    private static boolean changesLaterRequests(String name, byte[][] request) {
        String argument = request.length > 1 ? word(request, 1) : "";
        return switch (name) {
            case "MULTI", "WATCH", "RESET", "SUBSCRIBE", "PSUBSCRIBE", "SSUBSCRIBE" -> true;
            case "SELECT" -> !argument.equals("0");
            case "CLIENT" -> argument.equals("TRACKING") || argument.equals("REPLY");
            default -> false;
        };
    }

    /// False if the client's user has no right to a command that tells or does something here.
    private boolean mayRun(EarlyClient client, String command) {
        Optional<Account> account = users.accounts().find(client.user().name());
        return switch (command) {
            case "PING" ->
                account.filter(its -> its.mayRun("ping", FAST, CONNECTION)).isPresent();
            case "INFO" ->
                account.filter(its -> its.mayRun("info", SLOW, DANGEROUS)).isPresent();
            case "SHUTDOWN" ->
                account.filter(its -> its.mayRun("shutdown", ADMIN, SLOW, DANGEROUS))
                        .isPresent();
            default -> true;
        };
    }

    private Reply loading() {
        return Reply.error("LOADING " + reason.get().replaceAll("\\s+", " "));
    }

    private Reply client(EarlyClient client, byte[][] request) {
        return switch (request.length > 1 ? word(request, 1) : "") {
            case "ID" -> Reply.integer(client.id());
            case "GETNAME" -> Reply.bulk("");
            case "INFO", "LIST" -> new Reply.Verbatim("txt", "id=" + client.id() + " resp=" + client.protocol() + "\n");
            case "SETNAME", "NO-EVICT", "NO-TOUCH" -> note(client, request, 3);
            case "SETINFO" -> note(client, request, 4);
            case "CAPA" -> {
                for (int i = 2; i < request.length; i++)
                    if (word(request, i).equals("KEY-ORDER")) client.set("CAPA", "");
                yield Reply.OK;
            }
            case "" -> Reply.error(Errors.wrongArity("client"));
            default -> loading();
        };
    }

    /// @param count the number of words, of which the last two are an attribute and its value
    private static Reply note(EarlyClient client, byte[][] request, int count) {
        boolean isTaken =
                request.length == count && client.set(word(request, count - 2), Arguments.text(request[count - 1]));
        return isTaken ? Reply.OK : Reply.error(Errors.SYNTAX);
    }

    @Override
    public Optional<User> logInAgain(EarlyClient client, byte[] password) {
        return facts.guard()
                                .check(
                                        users.accounts(),
                                        client.origin(),
                                        Audit.Via.CLIENT,
                                        client.user().name(),
                                        password)
                        instanceof Guard.Verdict.Accepted(Account account)
                ? Optional.of(account.user())
                : Optional.empty();
    }

    private Reply auth(EarlyClient client, byte[][] request) {
        if (request.length < 2 || request.length > 3) return Reply.error(Errors.wrongArity("auth"));
        String user = request.length == 3 ? Arguments.text(request[1]) : "default";
        return authenticate(client, user, request[request.length - 1]);
    }

    /// @return `OK` or an error
    private Reply authenticate(EarlyClient client, String user, byte[] password) {
        Guard guard = facts.guard();
        return switch (guard.check(users.accounts(), client.origin(), Audit.Via.CLIENT, user, password)) {
            case Guard.Verdict.Wrong _ -> Reply.error(ConnectionCommands.WRONG_PASSWORD);
            case Guard.Verdict.TooEarly early -> Reply.error(early.error());
            case Guard.Verdict.Accepted(Account account) -> {
                client.authenticate(account.user(), password);
                guard.audit().login(client.origin(), Audit.Via.CLIENT, user);
                yield Reply.OK;
            }
        };
    }

    private Reply hello(EarlyClient client, byte[][] request) {
        String version = request.length > 1 ? Arguments.text(request[1]) : Integer.toString(client.protocol());
        if (!version.equals("2") && !version.equals("3")) return Reply.error("NOPROTO unsupported protocol version");
        boolean hasLogin = false;
        for (int i = 2; i < request.length; ) {
            if (word(request, i).equals("AUTH") && i + 2 < request.length) {
                if (authenticate(client, Arguments.text(request[i + 1]), request[i + 2]) instanceof Reply.Error error)
                    return error;
                hasLogin = true;
                i += 3;
            } else if (word(request, i).equals("SETNAME") && i + 1 < request.length) {
                if (!client.set("SETNAME", Arguments.text(request[i + 1]))) return Reply.error(Errors.SYNTAX);
                i += 2;
            } else {
                return Reply.error(ConnectionCommands.wrongOption(request[i], hasLogin));
            }
        }
        if (!client.isAuthenticated()) return NOAUTH;
        int protocol = version.equals("3") ? 3 : ReplyEncoder.FIRST_PROTOCOL;
        return new Reply.Switching(protocol, Greeting.of(client.id(), protocol, "standalone", facts));
    }

    /// The sections of `INFO` that clients need while they wait for `loading:0`.
    private String info() {
        List<String> lines = new ArrayList<>();
        lines.add("# Server");
        lines.add("redis_version:" + ConnectionCommands.REDIS_VERSION);
        lines.add("redis_mode:standalone");
        lines.add("process_id:" + facts.processId());
        lines.add("run_id:" + facts.runId());
        lines.add("tcp_port:" + facts.port());
        lines.add("uptime_in_seconds:" + (System.currentTimeMillis() - facts.startedMillis()) / 1_000);
        lines.add("");
        lines.add("# Persistence");
        lines.add("loading:1");
        lines.add("");
        lines.add("# Replication");
        lines.add("role:master");
        lines.add("");
        lines.add("# Quorate");
        lines.add("quorate_version:" + facts.version());
        lines.add("waits_for:" + reason.get().replaceAll("\\s+", " "));
        return String.join("\r\n", lines) + "\r\n";
    }

    private static String word(byte[][] request, int place) {
        return Arguments.text(request[place]).toUpperCase(Locale.ROOT);
    }
}
