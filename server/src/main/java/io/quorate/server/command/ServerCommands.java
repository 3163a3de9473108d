package io.quorate.server.command;

import static io.quorate.core.command.Command.Flag.ADMIN;
import static io.quorate.core.command.Command.Flag.ALLOW_BUSY;
import static io.quorate.core.command.Command.Flag.BLOCKING;
import static io.quorate.core.command.Command.Flag.FAST;
import static io.quorate.core.command.Command.Flag.LOADING;
import static io.quorate.core.command.Command.Flag.NOSCRIPT;
import static io.quorate.core.command.Command.Flag.NO_ASYNC_LOADING;
import static io.quorate.core.command.Command.Flag.NO_MULTI;
import static io.quorate.core.command.Command.Flag.STALE;

import io.quorate.core.command.Command;
import io.quorate.core.command.Command.Trait;
import io.quorate.core.command.Errors;
import io.quorate.core.command.Execution;
import io.quorate.core.command.HelpText;
import io.quorate.core.command.Numbers;
import io.quorate.core.command.Refusal;
import io.quorate.core.command.Reply;
import io.quorate.core.commitlog.CommitLog;
import io.quorate.core.shard.forwarding.SyncCounts;
import io.quorate.core.shard.multi.MultiState;
import io.quorate.core.shard.request.Connection;
import io.quorate.core.shard.session.SessionState;
import io.quorate.core.store.OrderedStore;
import io.quorate.server.net.ClientConnection;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;

/// `TIME ROLE LASTSAVE SAVE BGSAVE WAIT WAITAOF MODULE SHUTDOWN`.
record ServerCommands(Host host) {

    List<Command> commands() {
        return List.of(
                named("time")
                        .arity(1)
                        .flags(LOADING, STALE, FAST)
                        .tips("nondeterministic_output")
                        .since("2.6.0")
                        .summary("Returns the server time.")
                        .traits(Trait.SAME_ANYWHERE)
                        .does(ServerCommands::time),
                named("role")
                        .arity(1)
                        .flags(NOSCRIPT, LOADING, STALE, FAST)
                        .categories(Command.Category.ADMIN, Command.Category.DANGEROUS)
                        .since("2.8.12")
                        .summary("Returns the replication role.")
                        .does(this::role),
                named("lastsave")
                        .arity(1)
                        .flags(LOADING, STALE, FAST)
                        .categories(Command.Category.ADMIN, Command.Category.DANGEROUS)
                        .tips("nondeterministic_output")
                        .summary("Returns the Unix timestamp of the last checkpoint or backup that this node has made.")
                        .does(_ -> Reply.integer(host.inHalt(StoreCheckpoints::lastSaveSeconds))),
                named("save")
                        .arity(1)
                        .flags(ADMIN, NOSCRIPT, NO_ASYNC_LOADING, NO_MULTI)
                        .complexity("O(N) where N is the number of rows written since the last one")
                        .summary("Makes a checkpoint of the store and waits for it. Writes are durable without it.")
                        .does(this::save),
                named("bgsave")
                        .arity(-1)
                        .flags(ADMIN, NOSCRIPT, NO_ASYNC_LOADING)
                        .summary("Starts a checkpoint of the store. Writes are durable without it.")
                        .syntax("[SCHEDULE]")
                        .examples("", "SCHEDULE")
                        .does(this::saveInBackground),
                new BackupCommand(host).command(),
                named("wait")
                        .arity(3)
                        .flags(BLOCKING)
                        .group("generic")
                        .categories(Command.Category.CONNECTION)
                        .tips("request_policy:all_shards", "response_policy:agg_min")
                        .since("3.0.0")
                        .summary("Waits until `numreplicas` followers have the connection's earlier writes, as durably"
                                + " as their tables require, and returns how many have them. A single node has"
                                + " none.")
                        .syntax("numreplicas timeout")
                        .examples("0 0")
                        .does(this::waitForReplicas),
                named("waitaof")
                        .arity(4)
                        .flags(BLOCKING)
                        .group("generic")
                        .categories(Command.Category.CONNECTION)
                        .tips("request_policy:all_shards", "response_policy:agg_min")
                        .since("7.2.0")
                        .summary(
                                "Waits until the leaders, if `numlocal` is 1, and `numreplicas` followers have synced the connection's earlier writes. Returns both numbers.")
                        .syntax("numlocal numreplicas timeout")
                        .examples("0 0 0")
                        .does(this::waitForSyncs),
                named("module")
                        .arity(-2)
                        .since("4.0.0")
                        .complexity("Depends on subcommand.")
                        .summary("A container for module commands.")
                        .subcommand(named("module|list")
                                .arity(2)
                                .flags(ADMIN, NOSCRIPT)
                                .tips("nondeterministic_output_order")
                                .since("4.0.0")
                                .summary("Returns nothing: there are no modules.")
                                .does(_ -> Reply.EMPTY_ARRAY))
                        .subcommand(HelpText.of("MODULE", "server", "LIST\n    Return a list of loaded modules."))
                        .does(execution -> Reply.error(Errors.unknownSubcommand("module", execution.argument(1)))),
                named("shutdown")
                        .arity(-1)
                        .flags(ADMIN, NOSCRIPT, LOADING, STALE, NO_MULTI, ALLOW_BUSY)
                        .complexity("O(N) where N is the number of rows written since the last checkpoint")
                        .summary("Finishes running requests, makes a checkpoint and ends the process.")
                        .syntax("[NOSAVE | SAVE] [NOW] [FORCE] [ABORT]")
                        .examples("", "NOSAVE")
                        .does(this::shutDown));
    }

    private static Command.Declaration named(String name) {
        return Command.named(name).group("server");
    }

    private static Reply time(Execution execution) {
        long micros = execution.transaction().repeatable(ChronoUnit.MICROS.between(Instant.EPOCH, Instant.now()));
        Instant now = Instant.EPOCH.plus(micros, ChronoUnit.MICROS);
        return Reply.array(List.of(
                Reply.bulk(Long.toString(now.getEpochSecond())), Reply.bulk(Integer.toString(now.getNano() / 1_000))));
    }

    private Reply role(Execution execution) {
        if (Mode.of(host, execution.caller()) == Mode.SENTINEL) {
            List<Reply> names =
                    host.sentinel().names().stream().<Reply>map(Reply::bulk).toList();
            return Reply.array(List.of(Reply.bulk("sentinel"), Reply.array(names)));
        }
        long offset = host.inHalt(all -> all.ofLogs(CommitLog::appendedLsn));
        return Reply.array(List.of(Reply.bulk("master"), Reply.integer(offset), Reply.EMPTY_ARRAY));
    }

    private Reply save(Execution execution) {
        var reply = new Reply.Later();
        execution.effect(() -> host.save(outcome -> reply.complete(() -> answer(outcome))));
        return reply;
    }

    private Reply saveInBackground(Execution execution) {
        boolean isScheduled = execution.count() == 2 && execution.says(1, "SCHEDULE");
        if (execution.count() > 1 && !isScheduled) throw new Refusal(Errors.SYNTAX);
        if (host.checkpoints().isRunning() && !isScheduled) {
            throw new Refusal("ERR Background save already in progress");
        }
        execution.effect(() -> host.save(_ -> {}));
        return new Reply.Simple("Background saving started");
    }

    static Reply answer(OrderedStore.Outcome outcome) {
        return switch (outcome) {
            case OrderedStore.Outcome.Done _ -> Reply.OK;
            case OrderedStore.Outcome.NoSpace full -> Reply.error("MISCONF the disk is full: " + full.message());
            case OrderedStore.Outcome.Failed(String why) ->
                Reply.error(why.startsWith("UNCERTAIN ") ? why : "ERR " + why);
        };
    }

    private Reply waitForReplicas(Execution execution) {
        long wanted = Arguments.integer(execution, 1, Errors.NOT_AN_INTEGER);
        long millis = Arguments.timeout(execution, 2);
        // A script does not wait, as in Redis. It may run for a client of another node.
        if (execution.isInScript())
            return Reply.integer(
                    SessionState.of(((Connection) execution.caller())).writes().copyCount());
        Connection connection = ClientConnection.of(execution.caller()).connection();
        // A transaction does not wait, as in Redis.
        if (MultiState.isOpen(connection))
            return Reply.integer(SessionState.of(connection).writes().copyCount());
        return host.waits().begin(connection, wanted, millis);
    }

    private Reply waitForSyncs(Execution execution) {
        long local = Arguments.integer(execution, 1, Errors.NOT_AN_INTEGER);
        if (local < 0 || local > 1) throw new Refusal("ERR value is out of range, value must between 0 and 1");
        long followers = Numbers.positive(execution, 2);
        long millis = Arguments.timeout(execution, 3);
        var connection = (Connection) execution.caller();
        SyncCounts syncs = host.shard().syncCounts();
        if (!execution.isAlone()) return replyTo(syncs.known(connection));
        var wanted = new SyncCounts.Synced(local == 1, followers);
        return host.waits()
                .begin(
                        connection,
                        millis,
                        then -> syncs.await(connection, wanted, synced -> then.accept(replyTo(synced))));
    }

    private static Reply replyTo(SyncCounts.Synced synced) {
        return Reply.array(List.of(synced.hasLeader() ? Reply.ONE : Reply.ZERO, Reply.integer(synced.followerCount())));
    }

    /// Stops the node. There is no reply: as in Redis, the client sees its connection close.
    private Reply shutDown(Execution execution) {
        boolean aborts = false;
        boolean saves = false;
        boolean savesNot = false;
        for (int i = 1; i < execution.count(); i++) {
            switch (Arguments.text(execution, i).toUpperCase(Locale.ROOT)) {
                case "SAVE" -> saves = true;
                case "NOSAVE" -> savesNot = true;
                case "NOW", "FORCE" -> {} // a node waits for no replicas here, and nothing can prevent the stop
                case "ABORT" -> aborts = true;
                default -> throw new Refusal(Errors.SYNTAX);
            }
        }
        if (saves && savesNot || aborts && execution.count() > 2) throw new Refusal(Errors.SYNTAX);
        if (aborts) throw new Refusal("ERR No shutdown in progress.");
        execution.effect(host::stop);
        return new Reply.Later();
    }
}
