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
import io.quorate.core.command.NamedValues;
import io.quorate.core.command.Refusal;
import io.quorate.core.command.Reply;
import io.quorate.core.shard.partition.KeyCounts;
import io.quorate.core.store.Head;
import io.quorate.core.store.RowKey;
import io.quorate.server.net.Clients;
import java.util.List;
import java.util.stream.IntStream;

/// `MEMORY USAGE`, with which `redis-cli --memkeys` finds the largest keys, and `MEMORY STATS`.
record MemoryCommands(Host host) {
    private static final String HELP = """
        STATS
            Return the figures of INFO memory, and the number of keys.
        USAGE <key> [SAMPLES <count>]
            Return the bytes that <key> and its value take in the store.\
        """;

    Command command() {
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
                        .does(this::stats))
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
        boolean hasSamples = execution.count() == 5 && execution.says(3, "SAMPLES");
        if (execution.count() != 3 && !hasSamples) throw new Refusal(Errors.SYNTAX);
        if (hasSamples && Arguments.integer(execution, 4, Errors.NOT_AN_INTEGER) < 0) throw new Refusal(Errors.SYNTAX);
        Head head = execution.transaction().head(execution.key(2));
        if (head == null) return Reply.NULL;
        long elsewhere =
                head.generation() == Head.NO_GENERATION ? 0 : Extent.of(head).bytes();
        return Reply.integer(execution.key(2).head().bytes().length + head.row().length + elsewhere);
    }

    private Reply stats(Execution execution) {
        Mode mode = Mode.of(host, execution.caller());
        return host.inHalt(all -> stats(all, mode));
    }

    /// The fields of Redis, except those of its allocator and hash tables. Structures that a node lacks have 0 bytes.
    private Reply stats(Totals all, Mode mode) {
        MemoryUse use = MemoryUse.of(host, all);
        KeyCounts counts = new InfoSections(host, all).keyCounts(mode);
        long keyCount = IntStream.range(0, RowKey.DATABASES_MAX)
                .mapToLong(counts::keysIn)
                .sum();
        var fields = new NamedValues();
        fields.with("peak.allocated", use.peakBytes());
        fields.with("total.allocated", use.usedBytes());
        for (String name : List.of("startup.allocated", "replication.backlog", "clients.slaves", "aof.buffer"))
            fields.with(name, 0);
        fields.with("clients.normal", all.ofClients(Clients::heldBytes));
        fields.with("overhead.total", use.usedBytes() - use.datasetBytes());
        fields.with("keys.count", keyCount);
        fields.with("keys.bytes-per-key", keyCount == 0 ? 0 : use.usedBytes() / keyCount);
        fields.with("dataset.bytes", use.datasetBytes());
        fields.with("dataset.percentage", percentage(use.datasetBytes(), use.usedBytes()));
        fields.with("peak.percentage", percentage(use.usedBytes(), use.peakBytes()));
        fields.with("fragmentation", new Reply.Real(use.fragmentation()));
        fields.with("fragmentation.bytes", use.residentBytes() - use.processBytes());
        return fields.reply();
    }

    private static Reply percentage(long part, long whole) {
        return new Reply.Real(100.0 * (double) part / (double) Math.max(1, whole));
    }
}
