package io.quorate.server.console;

import io.quorate.core.command.Refusal;
import io.quorate.core.identity.NodeId;
import io.quorate.core.log.Reign;
import io.quorate.core.wire.ByteSink;
import io.quorate.core.wire.ByteSource;
import io.quorate.server.cluster.ClusterNode;
import io.quorate.server.command.Facts;
import io.quorate.server.command.Host;
import io.quorate.server.command.Totals;
import io.quorate.server.config.Ports;
import io.quorate.server.stats.RequestHistory;
import io.quorate.server.stats.SlowLog;
import io.quorate.storage.StoreEstimates;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/// What a node says about itself.
///
/// @param adminScheme `http` or `https`; empty if it has no admin port
/// @param whyNotReady empty once it has caught up with its cluster
/// @param lags of the followers of the partitions that it leads, if they lack entries
/// @param slow its newest slow requests, if they were asked for
/// @param wallMillis its clock
/// @param steps the part of its [RequestHistory] that the asking node lacks
record NodeReport(
        String version,
        String adminScheme,
        int adminPort,
        Usage usage,
        String whyNotReady,
        List<String> alarms,
        List<Lag> lags,
        List<Slow> slow,
        long wallMillis,
        SortedMap<Long, RequestHistory.Step> steps,
        Optional<Details> details) {
    /// Most slow requests of a node, and most of their arguments.
    private static final int SLOW_MAX = 10;

    private static final int ARGUMENTS_MAX = 8;

    record Usage(long upMillis, long diskFreeBytes, long dataBytes, long memoryBytes, long clientCount) {}

    record Lag(int partition, NodeId follower, long entries) {}

    record Slow(long millis, long micros, String request, String client) {}

    /// The report of this node.
    ///
    /// @param knownStep the last step that the asking node has
    static NodeReport of(ConsoleApi.Parts parts, long knownStep, boolean withSlow) {
        try {
            return parts.host().inHalt(all -> of(parts, all, knownStep, withSlow));
        } catch (Refusal _) {
            return of(parts, null, knownStep, withSlow); // a shard is stuck
        }
    }

    /// @param all null if the other shards cannot be looked at
    private static NodeReport of(ConsoleApi.Parts parts, @Nullable Totals all, long knownStep, boolean withSlow) {
        Host host = parts.host();
        Facts facts = host.facts();
        long now = System.currentTimeMillis();
        var usage = new Usage(
                Math.max(0, now - facts.startedMillis()),
                facts.vitals().diskFreeBytes(),
                facts.vitals().store().map(StoreEstimates::fileBytes).orElse(0L),
                facts.vitals().residentBytes(),
                host.clients().node().count());
        Ports ports = facts.ports();
        boolean isTls = ports.tlsAdmin() != Ports.NONE;
        int port = isTls ? ports.tlsAdmin() : ports.admin();
        return new NodeReport(
                facts.version(),
                port == Ports.NONE ? "" : isTls ? "https" : "http",
                port,
                usage,
                parts.cluster().flatMap(ClusterNode::whyNotCaughtUp).orElse(""),
                facts.alarms(),
                parts.cluster().filter(_ -> all != null).map(NodeReport::lags).orElse(List.of()),
                host.slowLog().newest(withSlow ? SLOW_MAX : 0).stream()
                        .map(NodeReport::slow)
                        .toList(),
                now,
                all == null
                        ? Collections.emptySortedMap()
                        : RequestHistory.after(
                                knownStep,
                                all.shards().stream()
                                        .map(its -> its.clients().traffic().history())
                                        .toList()),
                Optional.ofNullable(all).map(its -> Details.of(facts, its)));
    }

    private static List<Lag> lags(ClusterNode cluster) {
        List<Lag> lags = new ArrayList<>();
        cluster.node().metadata().placements().forEach((id, state) -> {
            Reign reign = cluster.reignOf(id, state).orElse(null);
            if (reign == null) return;
            for (NodeId follower : state.copies()) {
                long entries = follower.equals(cluster.self()) ? 0 : reign.lagEntries(follower);
                if (entries > 0) lags.add(new Lag(id.code(), follower, entries));
            }
        });
        return lags;
    }

    private static Slow slow(SlowLog.Entry entry) {
        String request =
                entry.arguments().stream().limit(ARGUMENTS_MAX).map(Json::text).collect(Collectors.joining(" "));
        return new Slow(
                entry.unixSeconds() * 1_000,
                entry.micros(),
                request + (entry.arguments().size() > ARGUMENTS_MAX ? " ..." : ""),
                entry.address());
    }

    /// The same report without its steps, which are kept only as a sum.
    NodeReport withoutSteps() {
        return new NodeReport(
                version,
                adminScheme,
                adminPort,
                usage,
                whyNotReady,
                alarms,
                lags,
                slow,
                wallMillis,
                Collections.emptySortedMap(),
                details);
    }

    void encode(ByteSink sink) {
        sink.putText(version);
        sink.putText(adminScheme);
        sink.putInt(adminPort);
        LongStream.of(
                        usage.upMillis(),
                        usage.diskFreeBytes(),
                        usage.dataBytes(),
                        usage.memoryBytes(),
                        usage.clientCount())
                .forEach(sink::putVarint);
        sink.putText(whyNotReady);
        put(sink, alarms, sink::putText);
        put(sink, lags, lag -> {
            sink.putInt(lag.partition());
            lag.follower().encode(sink);
            sink.putVarint(lag.entries());
        });
        put(sink, slow, its -> {
            sink.putVarint(its.millis());
            sink.putVarint(its.micros());
            sink.putText(its.request());
            sink.putText(its.client());
        });
        sink.putVarint(wallMillis);
        put(sink, steps.entrySet(), step -> {
            sink.putVarint(step.getKey());
            step.getValue().encode(sink);
        });
        details.ifPresent(its -> its.encode(sink));
    }

    /// @throws MalformedException if the bytes are no report
    static NodeReport decode(ByteSource source) {
        return new NodeReport(
                source.getText(),
                source.getText(),
                source.getInt(),
                new Usage(
                        source.getVarint(),
                        source.getVarint(),
                        source.getVarint(),
                        source.getVarint(),
                        source.getVarint()),
                source.getText(),
                list(source, source::getText),
                list(source, () -> new Lag(source.getInt(), NodeId.decode(source), source.getVarint())),
                list(
                        source,
                        () -> new Slow(source.getVarint(), source.getVarint(), source.getText(), source.getText())),
                source.getVarint(),
                steps(source),
                source.remaining() > 0 ? Optional.of(Details.decode(source)) : Optional.empty());
    }

    private static SortedMap<Long, RequestHistory.Step> steps(ByteSource source) {
        SortedMap<Long, RequestHistory.Step> steps = new TreeMap<>();
        for (int left = source.getCount(1); left > 0; left--)
            steps.put(source.getVarint(), RequestHistory.Step.decode(source));
        return steps;
    }

    private static <T> void put(ByteSink sink, Collection<T> all, Consumer<T> each) {
        sink.putVarint(all.size());
        all.forEach(each);
    }

    private static <T> List<T> list(ByteSource source, Supplier<T> next) {
        List<T> all = new ArrayList<>();
        for (int left = source.getCount(1); left > 0; left--) all.add(next.get());
        return all;
    }
}
