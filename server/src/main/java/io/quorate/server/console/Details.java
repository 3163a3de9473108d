package io.quorate.server.console;

import io.quorate.core.shard.feed.ChangeFeeds;
import io.quorate.core.wire.ByteSink;
import io.quorate.core.wire.ByteSource;
import io.quorate.server.command.Facts;
import io.quorate.server.command.Totals;
import io.quorate.server.stats.Pauses;
import io.quorate.server.stats.TableUse;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.LongStream;

/// The part of a [NodeReport] that is missing while a shard is stuck. Counts and times are since the node's start.
///
/// @param errors the error replies, by their codes
/// @param tables by their names
record Details(
        long processorMillis,
        long pauseMillis,
        long heapBytes,
        Map<String, Long> errors,
        Map<String, TableUse> tables) {
    static Details of(Facts facts, Totals all) {
        return new Details(
                TimeUnit.NANOSECONDS.toMillis(facts.processorNanos()),
                Pauses.read().millis(),
                facts.heapBytes(),
                new TreeMap<>(all.traffic().errorsByCode()),
                all.tableUses());
    }

    Json errorsAsJson() {
        var json = new Json();
        errors.forEach(json::put);
        return json;
    }

    void encode(ByteSink sink) {
        LongStream.of(processorMillis, pauseMillis, heapBytes, errors.size()).forEach(sink::putVarint);
        errors.forEach((code, count) -> {
            sink.putText(code);
            sink.putVarint(count);
        });
        sink.putVarint(tables.size());
        tables.forEach((name, use) -> {
            sink.putText(name);
            LongStream.of(Math.max(0, use.bytes()), use.evictedCount(), use.bytesMax(), use.isFull() ? 1 : 0)
                    .forEach(sink::putVarint);
        });
        tables.forEach((name, use) -> use.feed().ifPresent(feed -> {
            sink.putText(name);
            sink.putVarint(feed.bytes());
            sink.putVarint(feed.delayMillis());
        }));
    }

    static Details decode(ByteSource source) {
        var read = new Details(
                source.getVarint(),
                source.getVarint(),
                source.getVarint(),
                byName(source, source::getVarint),
                byName(
                        source,
                        () -> new TableUse(
                                source.getVarint(),
                                source.getVarint(),
                                source.getVarint(),
                                source.getVarint() == 1,
                                Optional.empty())));
        // The change feeds fill the rest of the message.
        while (source.remaining() > 0) {
            String table = source.getText();
            var feed = new ChangeFeeds.Figures(source.getVarint(), source.getVarint());
            read.tables.computeIfPresent(table, (_, use) -> use.with(feed));
        }
        return read;
    }

    private static <T> Map<String, T> byName(ByteSource source, Supplier<T> next) {
        Map<String, T> all = new TreeMap<>();
        for (int left = source.getCount(1); left > 0; left--) all.put(source.getText(), next.get());
        return all;
    }
}
