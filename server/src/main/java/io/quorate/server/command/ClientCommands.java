package io.quorate.server.command;

import static io.quorate.core.command.Command.Flag.ADMIN;
import static io.quorate.core.command.Command.Flag.LOADING;
import static io.quorate.core.command.Command.Flag.NOSCRIPT;
import static io.quorate.core.command.Command.Flag.STALE;

import io.quorate.core.command.Command;
import io.quorate.core.command.Errors;
import io.quorate.core.command.Execution;
import io.quorate.core.command.HelpText;
import io.quorate.core.command.Refusal;
import io.quorate.core.command.Reply;
import io.quorate.core.runtime.WholeCluster.Others;
import io.quorate.core.shard.blocking.BlockingRequests;
import io.quorate.server.net.ClientConnection;
import io.quorate.server.net.Pause;
import io.quorate.server.net.ReplySwitch;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// `CLIENT`: names and options of a client's own connection, and the administration of all connections.
record ClientCommands(Host host) {
    /// `CLIENT LIST` joins the names of all clients.
    private static final int NAME_BYTES_MAX = 1_024;

    private static final String HELP = """
        CACHING (YES|NO)
            Enable/disable tracking of the keys for next command in OPTIN/OPTOUT modes.
        GETREDIR
            Return the client ID we are redirecting to when tracking is enabled.
        GETNAME
            Return the name of the current connection.
        ID
            Return the ID of the current connection.
        INFO
            Return information about the current client connection.
        KILL <ip:port>
            Kill connection made from <ip:port>.
        KILL <option> <value> [<option> <value> [...]]
            Kill connections. Options are:
            * ADDR <ip:port>
              Kill connections made from the specified address
            * LADDR <ip:port>
              Kill connections made to specified local address
            * ID <client-id>
              Kill connections by client id.
            * TYPE (NORMAL|MASTER|REPLICA|PUBSUB)
              Kill connections by type.
            * USER <username>
              Kill connections authenticated by <username>.
            * SKIPME (YES|NO)
              Skip killing current connection (default: yes).
            * MAXAGE <seconds>
              Kill connections older than the specified age.
        LIST [options ...]
            Return information about client connections. Options:
            * TYPE (NORMAL|MASTER|REPLICA|PUBSUB)
              Return clients of specified type.
            * ID <client-id> [<client-id> [...]]
              Return clients of specified IDs only.
        NO-EVICT (ON|OFF)
            Protect current client connection from eviction.
        NO-TOUCH (ON|OFF)
            Will not touch LRU/LFU stats when this mode is on.
        PAUSE <timeout> [WRITE|ALL]
            Suspend all, or just write, clients for <timeout> milliseconds.
        REPLY (ON|OFF|SKIP)
            Control the replies sent to the current connection.
        SETINFO <option> <value>
            Set client meta attr. Options are:
            * LIB-NAME: the client lib name.
            * LIB-VER: the client lib version.
        SETNAME <name>
            Assign the name <name> to the current connection.
        TRACKING (ON|OFF) [REDIRECT <id>] [BCAST] [PREFIX <prefix> [...]]
                 [OPTIN] [OPTOUT] [NOLOOP]
            Control server assisted client side caching.
        TRACKINGINFO
            Report tracking status for the current connection.
        UNBLOCK <clientid> [TIMEOUT|ERROR]
            Unblock the specified blocked client.
        UNPAUSE
            Stop the current client pause, resuming traffic.\
        """;

    Command command() {
        var tracking = new TrackingCommands(host);
        return Command.named("client")
                .arity(-2)
                .group("connection")
                .since("2.4.0")
                .complexity("Depends on subcommand.")
                .summary("A container for client connection commands.")
                .subcommand(own("id", 2, "5.0.0", "Returns the unique client ID of the connection.")
                        .does(execution -> Reply.integer(execution.caller().id())))
                .subcommand(own("info", 2, "6.2.0", "Returns information about the connection.")
                        .tips("nondeterministic_output")
                        .does(execution -> report(List.of(ClientConnection.of(execution.caller())))))
                .subcommand(own("getname", 2, "2.6.9", "Returns the name of the connection.")
                        .does(ClientCommands::getName))
                .subcommand(own("setname", 3, "2.6.9", "Sets the connection name.")
                        .syntax("connection-name")
                        .examples("%value")
                        .does(ClientCommands::setName))
                .subcommand(own("setinfo", 4, "7.2.0", "Sets information specific to the client or connection.")
                        .syntax("<LIB-NAME libname | LIB-VER libver>")
                        .examples("LIB-NAME %value")
                        .does(ClientCommands::setInfo))
                .subcommand(own("reply", 3, "3.2.0", "Instructs the server whether to reply to commands.")
                        .syntax("<ON | OFF | SKIP>")
                        .examples("ON")
                        .does(ClientCommands::reply))
                .subcommand(own("no-touch", 3, "7.2.0", "Controls whether commands affect the LRU/LFU of keys.")
                        .syntax("<ON | OFF>")
                        .examples("ON", "OFF")
                        .does(ClientCommands::noTouch))
                .subcommand(own(
                                "capa",
                                -3,
                                "8.0.0",
                                "Takes a client's capabilities, as in Valkey. Only key-order has an effect: the connection gets pipeline-order=key.")
                        .syntax("capability [capability ...]")
                        .examples("redirect")
                        .does(ClientCommands::capabilities))
                .subcommand(tracking.tracking())
                .subcommand(tracking.caching())
                .subcommand(tracking.information())
                .subcommand(tracking.redirection())
                .subcommand(administrative("no-evict", 3, "7.0.0", "Sets the client eviction mode of the connection.")
                        .syntax("<ON | OFF>")
                        .examples("ON", "OFF")
                        .does(ClientCommands::noEvict))
                .subcommand(administrative("list", -2, "2.4.0", "Lists open connections.")
                        .tips("nondeterministic_output")
                        .complexity("O(N) where N is the number of client connections")
                        .syntax("[TYPE <NORMAL | MASTER | REPLICA | PUBSUB>] [ID client-id [client-id ...]]")
                        .examples("", "TYPE NORMAL")
                        .does(execution -> host.inHalt(_ -> list(execution))))
                .subcommand(administrative("kill", -3, "2.4.0", "Terminates open connections.")
                        .complexity("O(N) where N is the number of client connections")
                        .syntax("<ip:port | filter value [filter value ...]>")
                        .examples("ID %client")
                        .does(execution -> host.inHalt(_ -> kill(execution))))
                .subcommand(administrative("pause", -3, "3.0.0", "Suspends commands processing.")
                        .syntax("timeout [WRITE | ALL]")
                        .examples("%wait WRITE")
                        .does(this::pause))
                .subcommand(administrative("unpause", 2, "6.2.0", "Resumes processing commands.")
                        .complexity("O(N) Where N is the number of paused clients")
                        .does(this::unpause))
                .subcommand(administrative("unblock", -3, "5.0.0", "Unblocks a client that waits in a command.")
                        .syntax("client-id [TIMEOUT | ERROR]")
                        .examples("%client")
                        .does(execution -> host.inHalt(all -> unblock(execution, all))))
                .subcommand(HelpText.of("CLIENT", "connection", HELP, Command.Category.CONNECTION))
                .does(execution -> Reply.error(Errors.unknownSubcommand("client", execution.argument(1))));
    }

    /// Begins the declaration of a subcommand of `CLIENT` that concerns the client's own connection.
    static Command.Declaration own(String name, int arity, String since, String summary) {
        return Command.named("client|" + name)
                .arity(arity)
                .flags(NOSCRIPT, LOADING, STALE)
                .categories(Command.Category.CONNECTION)
                .group("connection")
                .since(since)
                .summary(summary);
    }

    private static Command.Declaration administrative(String name, int arity, String since, String summary) {
        return own(name, arity, since, summary).flags(ADMIN);
    }

    // ---- About itself ----

    private static Reply getName(Execution execution) {
        String name = ClientConnection.of(execution.caller()).state().name();
        return name.isEmpty() ? Reply.NULL : Reply.bulk(name);
    }

    private static Reply setName(Execution execution) {
        String name = name(execution, 2);
        execution.effect(() -> ClientConnection.of(execution.caller()).state().name(name));
        return Reply.OK;
    }

    /// Reads a name that `CLIENT LIST` can print.
    ///
    /// @throws Refusal if it is too long, or contains a space or an unprintable character
    static String name(Execution execution, int place) {
        checkLength(execution.argument(place));
        if (!isPrintable(execution.argument(place))) {
            throw new Refusal("ERR Client names cannot contain spaces, newlines or special characters.");
        }
        return Arguments.text(execution, place);
    }

    private static void checkLength(byte[] name) {
        if (name.length > NAME_BYTES_MAX)
            throw new Refusal(
                    "ERR the name of a client or of its library may have " + NAME_BYTES_MAX + " bytes at most");
    }

    private static boolean isPrintable(byte[] name) {
        for (byte b : name) if (b < '!' || b > '~') return false;
        return true;
    }

    private static Reply setInfo(Execution execution) {
        var state = ClientConnection.of(execution.caller()).state();
        checkLength(execution.argument(3));
        String attribute = Arguments.text(execution, 2).toUpperCase(Locale.ROOT);
        String value = Arguments.text(execution, 3);
        Runnable effect = switch (attribute) {
            case "LIB-NAME" -> () -> state.libraryName(value);
            case "LIB-VER" -> () -> state.libraryVersion(value);
            default -> throw new Refusal("ERR Unrecognized option '" + Errors.quoted(execution.argument(2)) + "'");
        };
        if (!isPrintable(execution.argument(3))) {
            throw new Refusal("ERR " + attribute.toLowerCase(Locale.ROOT)
                    + " cannot contain spaces, newlines or special characters.");
        }
        execution.effect(effect);
        return Reply.OK;
    }

    private static Reply reply(Execution execution) {
        Reply mark;
        if (execution.says(2, "ON")) mark = ReplySwitch.ON;
        else if (execution.says(2, "OFF")) mark = ReplySwitch.OFF;
        else if (execution.says(2, "SKIP")) mark = ReplySwitch.SKIP_NEXT;
        else throw new Refusal(Errors.SYNTAX);
        // Redis leaves elements out of the reply to EXEC, which then has fewer than it announces.
        if (!execution.isAlone()) throw new Refusal("ERR CLIENT REPLY is not allowed inside a transaction");
        return mark;
    }

    private static Reply capabilities(Execution execution) {
        for (int i = 2; i < execution.count(); i++)
            if (execution.says(i, "KEY-ORDER"))
                execution.effect(
                        () -> ClientConnection.of(execution.caller()).state().orderByKey());
        return Reply.OK;
    }

    private static Reply noTouch(Execution execution) {
        boolean on = onOrOff(execution, 2);
        execution.effect(() -> ClientConnection.of(execution.caller()).state().touchNothing(on));
        return Reply.OK;
    }

    private static Reply noEvict(Execution execution) {
        boolean on = onOrOff(execution, 2);
        execution.effect(() -> ClientConnection.of(execution.caller()).state().keepFromEviction(on));
        return Reply.OK;
    }

    private static boolean onOrOff(Execution execution, int place) {
        if (execution.says(place, "ON")) return true;
        if (execution.says(place, "OFF")) return false;
        throw new Refusal(Errors.SYNTAX);
    }

    // ---- About others ----

    private Reply list(Execution execution) {
        List<ClientConnection> found = new ArrayList<>();
        if (execution.count() == 4 && execution.says(2, "TYPE")) {
            Predicate<ClientConnection> isWanted = ofType(execution, 3);
            host.clients().node().list().stream().filter(isWanted).forEach(found::add);
        } else if (execution.count() > 3 && execution.says(2, "ID")) {
            for (int i = 3; i < execution.count(); i++) {
                ClientConnection client =
                        host.clients().node().find(Arguments.integer(execution, i, "ERR Invalid client ID"));
                if (client != null) found.add(client);
            }
            if (found.size() == execution.count() - 3) return report(found);
        } else if (execution.count() == 2) {
            found.addAll(host.clients().node().list());
        } else {
            throw new Refusal(Errors.SYNTAX);
        }
        String own = report(found).text();
        // The clients of a node that does not answer are left out.
        return ClientNodes.withOthers(
                host,
                execution,
                Others.RUNNING,
                execution.arguments(),
                others -> new Reply.Verbatim(
                        "txt",
                        others.stream()
                                .map(each -> each instanceof Reply.Verbatim list ? list.text() : "")
                                .collect(Collectors.joining("", own, ""))));
    }

    private static Reply.Verbatim report(List<ClientConnection> clients) {
        return new Reply.Verbatim(
                "txt",
                clients.stream().map(client -> ClientLine.of(client) + "\n").collect(Collectors.joining()));
    }

    /// Finds the clients of a type. Those with subscriptions are of type `pubsub`, all others `normal`.
    static Predicate<ClientConnection> ofType(Execution execution, int place) {
        return switch (Arguments.text(execution, place).toLowerCase(Locale.ROOT)) {
            case "normal" -> client -> !client.subscriber().isSubscribed();
            case "pubsub" -> client -> client.subscriber().isSubscribed();
            case "master", "replica", "slave" -> _ -> false;
            default -> throw new Refusal("ERR Unknown client type '" + Errors.quoted(execution.argument(place)) + "'");
        };
    }

    private Reply kill(Execution execution) {
        ClientConnection self = ClientNodes.own(execution.caller()).orElse(null);
        if (execution.count() == 3) {
            String address = Arguments.text(execution, 2);
            ClientConnection found = host.clients().node().list().stream()
                    .filter(client -> client.state().address().equals(address))
                    .findFirst()
                    .orElse(null);
            if (found == null) return killElsewhere(execution);
            return kill(execution, self, List.of(found)) ? new Reply.Closing(Reply.OK) : Reply.OK;
        }
        var filter = ClientFilter.parse(execution, host.users().accounts());
        Optional<Reply> elsewhere = filter.id().flatMap(id -> ClientNodes.passOn(host, execution, id));
        if (elsewhere.isPresent()) return elsewhere.get();
        List<ClientConnection> found = host.clients().node().list().stream()
                .filter(client -> filter.fits(client, self))
                .toList();
        boolean isClosing = kill(execution, self, found);
        Function<List<Reply>, Reply> total = others -> {
            Reply count = errorOr(others, Reply.integer(found.size() + sum(others)));
            return isClosing ? new Reply.Closing(count) : count;
        };
        // Whoever ends the connections of a user relies on it that none is left.
        Others which = filter.namesUser() ? Others.ALL : Others.RUNNING;
        return filter.id().isPresent()
                ? total.apply(List.of())
                : ClientNodes.withOthers(host, execution, which, execution.arguments(), total);
    }

    /// The old form of `KILL`, for an address that no client of this node has.
    private Reply killElsewhere(Execution execution) {
        byte[][] request = {execution.argument(0), execution.argument(1), {'A', 'D', 'D', 'R'}, execution.argument(2)};
        return ClientNodes.withOthers(
                host,
                execution,
                Others.RUNNING,
                request,
                others -> sum(others) > 0 ? Reply.OK : errorOr(others, Reply.error("ERR No such client")));
    }

    private static long sum(List<Reply> counts) {
        return counts.stream()
                .mapToLong(each -> each instanceof Reply.Int(long count) ? count : 0)
                .sum();
    }

    private static Reply errorOr(List<Reply> others, Reply otherwise) {
        return others.stream().filter(Reply.Error.class::isInstance).findFirst().orElse(otherwise);
    }

    /// @param self the calling client; null if it belongs to another node
    /// @return whether the calling client is among them: it gets its reply before its connection closes
    private boolean kill(Execution execution, @Nullable ClientConnection self, List<ClientConnection> found) {
        execution.effect(() -> found.stream()
                .filter(client -> client != self)
                .forEach(client -> client.onItsShard(host.clients(), client::close)));
        return self != null && found.contains(self);
    }

    private Reply pause(Execution execution) {
        long millis = Arguments.timeout(execution, 2);
        Pause.Scope scope = Pause.Scope.ALL;
        if (execution.count() > 4) throw new Refusal(Errors.SYNTAX);
        if (execution.count() == 4) {
            if (execution.says(3, "WRITE")) {
                scope = Pause.Scope.WRITE;
            } else if (!execution.says(3, "ALL")) {
                throw new Refusal("ERR CLIENT PAUSE mode must be WRITE or ALL");
            }
        }
        Pause.Scope wanted = scope;
        execution.effect(() -> host.onAll(its -> its.clients().pause().begin(wanted, millis)));
        return onOthersToo(execution);
    }

    private Reply unpause(Execution execution) {
        execution.effect(() -> host.onAll(its -> its.clients().pause().end()));
        return onOthersToo(execution);
    }

    private Reply onOthersToo(Execution execution) {
        return ClientNodes.withOthers(
                host, execution, Others.RUNNING, execution.arguments(), others -> errorOr(others, Reply.OK));
    }

    private Reply unblock(Execution execution, Totals all) {
        long id = Arguments.integer(execution, 2, Errors.NOT_AN_INTEGER);
        boolean asError = execution.count() == 4 && execution.says(3, "ERROR");
        boolean asTimeout = execution.count() == 3 || execution.says(3, "TIMEOUT");
        if (execution.count() > 4 || asError == asTimeout) {
            throw new Refusal("ERR CLIENT UNBLOCK reason should be TIMEOUT or ERROR");
        }
        Optional<Reply> elsewhere = ClientNodes.passOn(host, execution, id);
        if (elsewhere.isPresent()) return elsewhere.get();
        for (Host its : all.shards()) {
            ClientConnection client = its.clients().find(id);
            if (client == null) continue;
            boolean isBlocked = BlockingRequests.isBlocked(client.connection());
            if (!isBlocked && !its.waits().isWaiting(id)) break;
            execution.effect(() -> client.onItsShard(host.clients(), () -> {
                if (isBlocked) its.shard().unblock(client.connection(), asError);
                else its.waits().end(id, asError);
            }));
            return Reply.ONE;
        }
        return Reply.ZERO;
    }
}
