package io.quorate.server.command;

import static io.quorate.core.command.Command.Flag.READONLY;

import io.quorate.core.collection.Extent;
import io.quorate.core.command.Command;
import io.quorate.core.command.Command.Trait;
import io.quorate.core.command.Errors;
import io.quorate.core.command.Execution;
import io.quorate.core.command.HelpText;
import io.quorate.core.command.KeyRange;
import io.quorate.core.command.Leaderless.Way;
import io.quorate.core.command.Refusal;
import io.quorate.core.command.Reply;
import io.quorate.core.shard.partition.KeyCounts;
import io.quorate.core.store.Head;
import io.quorate.core.store.RowKey;
import io.quorate.server.net.Clients;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;

/// `MEMORY USAGE`, with which `redis-cli --memkeys` finds the largest keys, and `MEMORY STATS`.
final class MemoryCommands {
    private static final String HELP = """
        STATS
            Return the figures of INFO memory, and the number of keys.
        USAGE <key> [SAMPLES <count>]
            Return the bytes that <key> and its value take in the store.\
        """;

    private MemoryCommands() {}

    static Command command(Host host) {
        return Command.named("memory")
                .arity(-2)
                .group("server")
                .since("4.0.0")
                .complexity("Depends on subcommand.")
                .summary("A container for memory diagnostics commands.")
                .subcommand(Command.named("memory|stats")
                        .arity(2)
                        .tips("nondeterministic_output", "request_policy:all_shards", "response_policy:special")
                        .group("server")
                        .since("4.0.0")
                        .summary("Returns the figures of `INFO memory`, and the number of keys.")
                        .does(execution -> stats(host, execution)))
                .subcommand(Command.named("memory|usage")
                        .arity(-3)
                        .flags(READONLY)
                        .keys(KeyRange.one(2, KeyRange.Use.RO))
                        .group("server")
                        .since("4.0.0")
                        .summary("Returns the bytes that a key and its value take in the store.")
                        .syntax("key [SAMPLES count]")
                        .examples("%key")
                        .leaderless(Way.DESCRIBE)
                        .traits(Trait.LOOKS_ONLY)
                        .does(MemoryCommands::usage))
                .subcommand(HelpText.of("MEMORY", "server", HELP))
                .does(execution -> Reply.error(Errors.unknownSubcommand("memory", execution.argument(1))));
    }

    /// The size of a key. Its head row has the size of its other rows, so `SAMPLES` is not needed and ignored.
    private static Reply usage(Execution execution) {
        boolean hasSamples = execution.count() == 5 && Arguments.is(execution, 3, "SAMPLES");
        if (execution.count() != 3 && !hasSamples) throw new Refusal(Errors.SYNTAX);
        if (hasSamples && Arguments.integer(execution, 4, Errors.NOT_AN_INTEGER) < 0) throw new Refusal(Errors.SYNTAX);
        Head head = execution.transaction().head(execution.key(2));
        if (head == null) return Reply.NULL;
        long elsewhere =
                head.generation() == Head.NO_GENERATION ? 0 : Extent.of(head).bytes();
        return Reply.integer(execution.key(2).head().bytes().length + head.row().length + elsewhere);
    }

    private static Reply stats(Host host, Execution execution) {
        Mode mode = Mode.of(host, execution.caller());
        return host.inHalt(all -> stats(host, all, mode));
    }

    /// The fields of Redis, except those of its allocator and hash tables. Structures that a node lacks have 0 bytes.
    private static Reply stats(Host host, Totals all, Mode mode) {
        MemoryUse use = MemoryUse.of(host, all);
        KeyCounts counts = new InfoSections(host, all).keyCounts(mode);
        long keyCount = IntStream.range(0, RowKey.DATABASES_MAX)
                .mapToLong(counts::keysIn)
                .sum();
        List<Reply> fields = new ArrayList<>();
        BiConsumer<String, Reply> add = (name, value) -> fields.addAll(List.of(Reply.bulk(name), value));
        add.accept("peak.allocated", Reply.integer(use.peakBytes()));
        add.accept("total.allocated", Reply.integer(use.usedBytes()));
        for (String name : List.of("startup.allocated", "replication.backlog", "clients.slaves", "aof.buffer"))
            add.accept(name, Reply.ZERO);
        add.accept("clients.normal", Reply.integer(all.ofClients(Clients::heldBytes)));
        add.accept("overhead.total", Reply.integer(use.usedBytes() - use.datasetBytes()));
        add.accept("keys.count", Reply.integer(keyCount));
        add.accept("keys.bytes-per-key", Reply.integer(keyCount == 0 ? 0 : use.usedBytes() / keyCount));
        add.accept("dataset.bytes", Reply.integer(use.datasetBytes()));
        add.accept("dataset.percentage", percentage(use.datasetBytes(), use.usedBytes()));
        add.accept("peak.percentage", percentage(use.usedBytes(), use.peakBytes()));
        add.accept("fragmentation", new Reply.Real(use.fragmentation()));
        add.accept("fragmentation.bytes", Reply.integer(use.residentBytes() - use.processBytes()));
        return new Reply.Pairs(fields);
    }

    private static Reply percentage(long part, long whole) {
        return new Reply.Real(100.0 * (double) part / (double) Math.max(1, whole));
    }
}
