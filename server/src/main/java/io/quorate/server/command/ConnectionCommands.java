package io.quorate.server.command;

import static io.quorate.core.command.Command.Flag.ALLOW_BUSY;
import static io.quorate.core.command.Command.Flag.FAST;
import static io.quorate.core.command.Command.Flag.LOADING;
import static io.quorate.core.command.Command.Flag.NOSCRIPT;
import static io.quorate.core.command.Command.Flag.NO_AUTH;
import static io.quorate.core.command.Command.Flag.STALE;
import static io.quorate.core.command.Command.Flag.UNQUEUED;

import io.quorate.core.acl.Account;
import io.quorate.core.command.Command;
import io.quorate.core.command.Command.Trait;
import io.quorate.core.command.Errors;
import io.quorate.core.command.Execution;
import io.quorate.core.command.Refusal;
import io.quorate.core.command.Reply;
import io.quorate.core.command.Secrets;
import io.quorate.core.identity.User;
import io.quorate.server.guard.Audit;
import io.quorate.server.guard.Guard;
import io.quorate.server.guard.Origin;
import io.quorate.server.log.NodeLog;
import io.quorate.server.net.ClientConnection;
import io.quorate.server.resp.ReplyEncoder;
import java.util.List;

/// `HELLO AUTH PING ECHO QUIT RESET`: the protocol and the state of a connection.
record ConnectionCommands(Host host) {
    /// The version of Redis whose commands and error texts Quorate implements. Clients choose their features by it.
    static final String REDIS_VERSION = "7.4.0";

    static final String WRONG_PASSWORD = "WRONGPASS invalid username-password pair or user is disabled.";

    private static final int PROTOCOL_MAX = 3;

    List<Command> commands() {
        return List.of(
                named("hello")
                        .arity(-1)
                        .flags(NOSCRIPT, LOADING, STALE, FAST, NO_AUTH, ALLOW_BUSY)
                        .since("6.0.0")
                        .summary("Handshakes with the server: sets the protocol version, and authenticates and names"
                                + " the client.")
                        .syntax("[protover [AUTH username password] [SETNAME clientname]]")
                        .examples("", "2 SETNAME %value")
                        .does(this::hello),
                named("auth")
                        .arity(-2)
                        .flags(NOSCRIPT, LOADING, STALE, FAST, NO_AUTH, ALLOW_BUSY)
                        .complexity("O(N) where N is the number of passwords defined for the user")
                        .summary("Authenticates the connection.")
                        .syntax("[username] password")
                        .examples("default %value")
                        .does(this::auth),
                named("ping")
                        .arity(-1)
                        .flags(FAST)
                        .tips("request_policy:all_shards", "response_policy:all_succeeded")
                        .summary("Returns the server's liveliness response.")
                        .syntax("[message]")
                        .examples("", "%value")
                        .traits(Trait.SAME_ANYWHERE, Trait.FOR_SUBSCRIBERS)
                        .does(ConnectionCommands::ping),
                named("echo")
                        .arity(2)
                        .flags(LOADING, STALE, FAST)
                        .summary("Returns the given string.")
                        .syntax("message")
                        .examples("%value")
                        .traits(Trait.SAME_ANYWHERE)
                        .does(execution -> Reply.bulk(execution.argument(1))),
                named("quit")
                        .arity(-1)
                        .flags(NOSCRIPT, LOADING, STALE, FAST, NO_AUTH, ALLOW_BUSY, UNQUEUED)
                        .summary("Closes the connection.")
                        .deprecated("7.2.0", "just closing the connection")
                        .traits(Trait.FOR_SUBSCRIBERS)
                        .does(_ -> new Reply.Closing(Reply.OK)),
                named("reset")
                        .arity(1)
                        .flags(NOSCRIPT, LOADING, STALE, FAST, NO_AUTH, ALLOW_BUSY, UNQUEUED)
                        .since("6.2.0")
                        .summary("Resets the connection to the state of a new one.")
                        .traits(Trait.FOR_SUBSCRIBERS)
                        .does(this::reset));
    }

    private static Command.Declaration named(String name) {
        return Command.named(name).group("connection").categories(Command.Category.CONNECTION);
    }

    /// The error for a wrong option of `HELLO`. A word behind a login is not shown: it may be the rest of a password.
    static String wrongOption(byte[] word, boolean followsLogin) {
        return "ERR Syntax error in HELLO option '" + (followsLogin ? Secrets.HIDDEN : Errors.quoted(word)) + "'";
    }

    private Reply hello(Execution execution) {
        ClientConnection client = ClientConnection.of(execution.caller());
        int protocol = execution.count() > 1 ? protocol(execution) : client.protocol();
        User proven = client.user();
        boolean hasLogin = false;
        for (int i = 2; i < execution.count(); ) {
            int left = execution.count() - i;
            if (execution.says(i, "AUTH") && left >= 3) {
                String name = Arguments.text(execution, i + 1);
                proven = logIn(execution, name, i + 2);
                hasLogin = true;
                i += 3;
            } else if (execution.says(i, "SETNAME") && left >= 2) {
                String name = ClientCommands.name(execution, i + 1);
                execution.effect(() -> client.state().name(name));
                i += 2;
            } else {
                throw new Refusal(wrongOption(execution.argument(i), hasLogin));
            }
        }
        if (proven.equals(User.ANONYMOUS)) {
            throw new Refusal("NOAUTH HELLO must be called with the client already authenticated, otherwise the HELLO "
                    + "<proto> AUTH <user> <pass> option can be used to authenticate the client and select the RESP "
                    + "protocol version at the same time");
        }
        User user = proven;
        execution.effect(() -> {
            client.authenticate(user);
            client.state().protocol(protocol);
        });
        return new Reply.Switching(
                protocol,
                Greeting.of(
                        client.id(),
                        protocol,
                        Mode.of(host, client.connection()).printed(),
                        host.facts()));
    }

    private static int protocol(Execution execution) {
        long protocol = Arguments.integer(execution, 1, "ERR Protocol version is not an integer or out of range");
        if (protocol < ReplyEncoder.FIRST_PROTOCOL || protocol > PROTOCOL_MAX) {
            throw new Refusal("NOPROTO unsupported protocol version");
        }
        return (int) protocol;
    }

    private Reply auth(Execution execution) {
        if (execution.count() > 3) throw new Refusal(Errors.SYNTAX);
        ClientConnection client = ClientConnection.of(execution.caller());
        boolean hasUser = execution.count() == 3;
        if (!hasUser && host.users().accounts().defaultAccount().needsNoPassword()) {
            throw new Refusal("ERR AUTH <password> called without any password configured for the default user. "
                    + "Are you sure your configuration is correct?");
        }
        String name = hasUser ? Arguments.text(execution, 1) : User.DEFAULT.name();
        User user = logIn(execution, name, execution.count() - 1);
        execution.effect(() -> client.authenticate(user));
        return Reply.OK;
    }

    /// Checks a password, and notes a wrong one for `ACL LOG`.
    ///
    /// @param place index of the password among the arguments
    /// @throws Refusal `WRONGPASS` if the login is wrong or the user is off; another error for a limit
    private User logIn(Execution execution, String name, int place) {
        ClientConnection client = ClientConnection.of(execution.caller());
        Guard guard = host.facts().guard();
        Origin origin = client.state().origin();
        Guard.Verdict verdict =
                guard.check(host.users().accounts(), origin, Audit.Via.CLIENT, name, execution.argument(place));
        if (verdict instanceof Guard.Verdict.TooEarly early) throw new Refusal(early.error());
        if (verdict instanceof Guard.Verdict.Accepted(Account account)) {
            String full = account.user().equals(client.user())
                    ? null
                    : host.clients().entrance().userRefusal(origin, account.user());
            if (full != null) throw new Refusal(full);
            guard.audit().login(origin, Audit.Via.CLIENT, name);
            return account.user();
        }
        if (host.clients().mayLogMisuse()) {
            NodeLog.warn("client.wrong-password", "id", client.id(), "address", origin.address());
        }
        host.denials().refusedLogin(client, name, Arguments.text(execution, 0));
        throw new Refusal(WRONG_PASSWORD);
    }

    private static Reply ping(Execution execution) {
        if (execution.count() <= 2 && ClientConnection.isOnlySubscriber(execution.caller())) {
            return Reply.bulks(List.of(PONG_WORD, execution.count() == 1 ? NO_BYTES : execution.argument(1)));
        }
        return switch (execution.count()) {
            case 1 -> PONG;
            case 2 -> Reply.bulk(execution.argument(1));
            default -> throw new Refusal(Errors.wrongArity("ping"));
        };
    }

    private static final Reply PONG = new Reply.Simple("PONG");
    private static final byte[] PONG_WORD = {'p', 'o', 'n', 'g'};
    private static final byte[] NO_BYTES = {};

    private Reply reset(Execution execution) {
        ClientConnection client = ClientConnection.of(execution.caller());
        execution.effect(() -> {
            host.shard().reset(client.connection());
            host.clients().exchange().subscriptions().forget(client.subscriber());
            client.state().reset();
            client.nearCache().end();
            host.clients().monitors().end(client);
            client.sendReplies();
            client.authenticate(host.clients().firstUser());
        });
        return new Reply.Switching(ReplyEncoder.FIRST_PROTOCOL, new Reply.Simple("RESET"));
    }
}
