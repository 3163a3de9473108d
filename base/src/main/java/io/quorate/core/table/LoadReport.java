package io.quorate.core.table;

import io.quorate.core.partition.KeySpan;
import io.quorate.core.wire.ByteSink;
import io.quorate.core.wire.ByteSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.LongStream;

/// The measurements of one node about where data and load are.
///
/// @param led the partitions that it leads
/// @param transfers the moves that it sends
/// @param freeBytes the room on its disk
public record LoadReport(List<Led> led, List<Transfer> transfers, Hot hot, long freeBytes) {
    /// The figures of a partition.
    ///
    /// @param bytes of keys and values, estimated
    /// @param rate requests a second
    /// @param isGrowing true if the requests are for ever higher keys
    public record Led(int partition, long epoch, long keyCount, long bytes, long rate, boolean isGrowing) {
        /// The work of a copy of the partition, in bytes.
        public long weight() {
            return bytes + Spreading.KEY_WEIGHT * keyCount;
        }
    }

    /// A move of a span, or of a whole copy.
    ///
    /// @param reason in one word
    /// @param partition the source
    /// @param bytes of the whole move, estimated
    /// @param nanos time since its beginning; negative while it waits
    public record Transfer(String reason, int partition, long sentBytes, long bytes, long nanos) {
        /// The time of a move whose target lacks copies. Any other negative one stands for a lack of room on a disk.
        public static final long WAITS_FOR_COPIES = -2;

        public boolean waitsForCopies() {
            return nanos == WAITS_FOR_COPIES;
        }

        public boolean waitsForRoom() {
            return nanos < 0 && !waitsForCopies();
        }

        /// The state in words.
        public String state() {
            if (waitsForCopies()) return "waits for a replica of its target";
            return waitsForRoom() ? "waits for room on a disk" : "works";
        }

        /// Estimated from the pace so far; empty before the first byte.
        public OptionalLong millisLeft() {
            if (sentBytes == 0) return OptionalLong.empty();
            return OptionalLong.of(
                    Math.round((double) Math.max(0, bytes - sentBytes) / (double) sentBytes * (double) nanos / 1e6));
        }
    }

    /// Numbers of requests.
    public record Use(long reads, long writes) {
        public static final Use NONE = new Use(0, 0);

        public Use plus(Use more) {
            return new Use(reads + more.reads, writes + more.writes);
        }

        public long sum() {
            return reads + writes;
        }
    }

    /// Reads of many keys in a row, each of which has waited for the reply to the last one.
    ///
    /// @param connections those that have read so, each counted once
    /// @param savedTrips the round trips that batches of [#BATCH_KEYS] would have saved
    /// @param nanos the time that the saved round trips have taken
    public record SerialReads(long connections, long keys, long savedTrips, long nanos) {
        public static final SerialReads NONE = new SerialReads(0, 0, 0, 0);
        public static final int BATCH_KEYS = 100;

        public SerialReads plus(SerialReads more) {
            return new SerialReads(
                    connections + more.connections, keys + more.keys, savedTrips + more.savedTrips, nanos + more.nanos);
        }

        /// Not a part of [LoadReport#encode], which older programs read.
        public void encode(ByteSink sink) {
            LongStream.of(connections, keys, savedTrips, nanos).forEach(sink::putVarint);
        }

        public static SerialReads decode(ByteSource source) {
            return new SerialReads(source.getVarint(), source.getVarint(), source.getVarint(), source.getVarint());
        }
    }

    /// The same report with other serial reads.
    public LoadReport with(SerialReads serial) {
        return new LoadReport(led, transfers, new Hot(hot.all(), hot.keys(), serial), freeBytes);
    }

    /// The most frequent keys of recent requests.
    ///
    /// @param all the requests for any key
    /// @param keys by a character for the database, followed by one for each byte of the key
    public record Hot(Use all, SortedMap<String, Use> keys, SerialReads serial) {
        public static final Hot NONE = new Hot(Use.NONE, Collections.emptySortedMap());

        public Hot(Use all, SortedMap<String, Use> keys) {
            this(all, keys, SerialReads.NONE);
        }

        public Hot plus(Hot more) {
            SortedMap<String, Use> sums = new TreeMap<>(keys);
            more.keys.forEach((key, use) -> sums.merge(key, use, Use::plus));
            return new Hot(all.plus(more.all), sums, serial.plus(more.serial));
        }

        /// The keys, the hottest first.
        public List<Map.Entry<String, Use>> ranked() {
            return keys.entrySet().stream()
                    .sorted(Comparator.comparingLong(each -> -each.getValue().sum()))
                    .toList();
        }

        /// Only the hottest keys.
        public Hot first(int count) {
            SortedMap<String, Use> first = new TreeMap<>();
            ranked().stream().limit(count).forEach(each -> first.put(each.getKey(), each.getValue()));
            return new Hot(all, first, serial);
        }
    }

    public void encode(ByteSink sink) {
        sink.putVarint(led.size());
        for (Led each : led) {
            sink.putInt(each.partition());
            LongStream.of(each.epoch(), each.keyCount(), each.bytes(), each.rate(), each.isGrowing() ? 1 : 0)
                    .forEach(sink::putVarint);
        }
        sink.putVarint(transfers.size());
        for (Transfer each : transfers) {
            sink.putText(each.reason());
            sink.putInt(each.partition());
            LongStream.of(each.sentBytes(), each.bytes(), each.nanos()).forEach(sink::putVarint);
        }
        sink.putVarint(hot.keys().size());
        hot.keys().forEach((key, use) -> {
            sink.putSized(KeySpan.bytes(key));
            LongStream.of(use.reads(), use.writes()).forEach(sink::putVarint);
        });
        LongStream.of(hot.all().reads(), hot.all().writes(), freeBytes).forEach(sink::putVarint);
    }

    /// @throws MalformedException if the bytes are no report
    public static LoadReport decode(ByteSource source) {
        List<Led> led = new ArrayList<>();
        for (int left = source.getCount(Integer.BYTES); left > 0; left--) {
            led.add(new Led(
                    source.getInt(),
                    source.getVarint(),
                    source.getVarint(),
                    source.getVarint(),
                    source.getVarint(),
                    source.getVarint() == 1));
        }
        List<Transfer> transfers = new ArrayList<>();
        for (int left = source.getCount(Integer.BYTES); left > 0; left--) {
            transfers.add(new Transfer(
                    source.getText(), source.getInt(), source.getVarint(), source.getVarint(), source.getVarint()));
        }
        SortedMap<String, Use> keys = new TreeMap<>();
        for (int left = source.getCount(3); left > 0; left--) {
            keys.put(KeySpan.bound(source.getSized()), new Use(source.getVarint(), source.getVarint()));
        }
        return new LoadReport(
                led, transfers, new Hot(new Use(source.getVarint(), source.getVarint()), keys), source.getVarint());
    }
}
