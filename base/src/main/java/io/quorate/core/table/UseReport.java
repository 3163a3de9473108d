package io.quorate.core.table;

import io.quorate.core.identity.NodeId;
import io.quorate.core.partition.KeySpan;
import io.quorate.core.wire.ByteSink;
import io.quorate.core.wire.ByteSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.LongStream;

/// The way in which requests have used the keys on one shard since its last report. Rates are requests a second.
///
/// A request is **joint** if its keys lie in several slots of one placement by hash.
///
/// @param figures those of the prefixes that the controller has asked for, in that order
/// @param divisible the placements that most of the shard's requests are for, and whose split would divide them
/// @param clients by partition, the node through which nearly all its requests have come
public record UseReport(
        Work work,
        List<Group> groups,
        List<Figures> figures,
        List<Integer> divisible,
        SortedMap<Integer, NodeId> clients) {
    public static final UseReport NONE =
            new UseReport(Work.UNKNOWN, List.of(), List.of(), List.of(), Collections.emptySortedMap());

    /// The use of processors, in percent of one core.
    ///
    /// @param threadPercent the time for which the shard's thread has run
    /// @param idlePercent the time that all cores of its machine had left
    public record Work(long threadPercent, long idlePercent) {
        public static final Work UNKNOWN = new Work(0, 0);
    }

    /// The prefixes of the keys that are used together with one frequent key. Not all of them are gathered.
    ///
    /// @param rate that of the joint requests with that key which write or block
    public record Group(int placement, List<String> prefixes, long rate) {}

    /// The requests that have a key with one prefix, and the size of these keys unless they are gathered.
    public record Figures(long jointRate, long singleRate, long bytes) {
        public static final Figures NONE = new Figures(0, 0, 0);

        public Figures plus(Figures more) {
            return new Figures(jointRate + more.jointRate, singleRate + more.singleRate, bytes + more.bytes);
        }
    }

    public void encode(ByteSink sink) {
        LongStream.of(work.threadPercent(), work.idlePercent(), groups.size()).forEach(sink::putVarint);
        for (Group group : groups) {
            sink.putVarint(group.prefixes().size());
            for (String prefix : group.prefixes()) sink.putSized(KeySpan.bytes(prefix));
            sink.putInt(group.placement());
            sink.putVarint(group.rate());
        }
        sink.putVarint(figures.size());
        for (Figures each : figures)
            LongStream.of(each.jointRate(), each.singleRate(), each.bytes()).forEach(sink::putVarint);
        sink.putVarint(divisible.size());
        divisible.forEach(sink::putInt);
        sink.putVarint(clients.size());
        clients.forEach((partition, node) -> {
            sink.putInt(partition);
            node.encode(sink);
        });
    }

    public static UseReport decode(ByteSource source) {
        var work = new Work(source.getVarint(), source.getVarint());
        List<Group> groups = list(source, () -> {
            List<String> prefixes = list(source, () -> KeySpan.bound(source.getSized()));
            return new Group(source.getInt(), prefixes, source.getVarint());
        });
        List<Figures> figures =
                list(source, () -> new Figures(source.getVarint(), source.getVarint(), source.getVarint()));
        List<Integer> divisible = list(source, source::getInt);
        SortedMap<Integer, NodeId> clients = new TreeMap<>();
        for (int left = source.getCount(NodeId.BYTES); left > 0; left--)
            clients.put(source.getInt(), NodeId.decode(source));
        return new UseReport(work, groups, figures, divisible, clients);
    }

    private static <T> List<T> list(ByteSource source, Supplier<T> decoder) {
        List<T> all = new ArrayList<>();
        for (int left = source.getCount(1); left > 0; left--) all.add(decoder.get());
        return all;
    }
}
