package io.quorate.server.command;

import io.quorate.core.commitlog.CommitLog;
import io.quorate.core.shard.partition.KeyspaceCounts;
import io.quorate.core.shard.partition.RowStats;
import io.quorate.server.net.Clients;
import io.quorate.server.stats.CommandStats;
import io.quorate.server.stats.Rate;
import io.quorate.server.stats.Rates;
import io.quorate.server.stats.TableUse;
import io.quorate.server.stats.Traffic;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.ToLongFunction;

/// The figures of all shards of a node, during a halt: see [Host#inHalt].
///
/// @param shards the first one first
public record Totals(List<? extends Host> shards) {
    public long sum(ToLongFunction<Host> figure) {
        return shards.stream().mapToLong(figure).sum();
    }

    public long max(ToLongFunction<Host> figure) {
        return shards.stream().mapToLong(figure).max().orElseThrow();
    }

    public Traffic traffic() {
        var all = new Traffic();
        for (Host shard : shards) all.add(shard.clients().traffic());
        return all;
    }

    public CommandStats commands() {
        var all = new CommandStats();
        for (Host shard : shards) all.add(shard.commandStats());
        return all;
    }

    public RowStats rows() {
        return shards.stream()
                .map(host -> host.shard().rows())
                .reduce(RowStats::plus)
                .orElseThrow();
    }

    /// The sum of a rate, each second.
    public double rate(Function<Rates, Rate> which) {
        return shards.stream()
                .mapToDouble(host -> which.apply(host.rates()).perSecond())
                .sum();
    }

    /// The sum of a figure of the commit logs.
    public long ofLogs(ToLongFunction<CommitLog> figure) {
        return sum(host -> figure.applyAsLong(host.shard().log()));
    }

    /// The sum of a count of lookups or expiries.
    public long ofKeyspace(ToLongFunction<KeyspaceCounts> figure) {
        return sum(host -> figure.applyAsLong(host.shard().keyspaceCounts()));
    }

    /// The sum of a figure of the clients.
    public long ofClients(ToLongFunction<Clients> figure) {
        return sum(host -> figure.applyAsLong(host.clients()));
    }

    public SortedMap<String, TableUse> tableUses() {
        SortedMap<String, TableUse> all = new TreeMap<>();
        for (Host shard : shards) shard.tableUses().forEach((name, use) -> all.merge(name, use, TableUse::plus));
        return all;
    }
}
