package io.quorate.core.shard.session;

import io.quorate.core.command.Refusal;
import io.quorate.core.control.metadata.PartitionId;
import io.quorate.core.log.Position;
import io.quorate.core.wire.ByteSink;
import io.quorate.core.wire.ByteSource;
import io.quorate.core.wire.Digests;
import io.quorate.core.wire.MalformedException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/// A session as clients carry it: URL-safe Base64 of these bytes. Several tokens may be joined by dots.
///
/// ```
/// token:  | version u8 | origin u64 | tables index varint | mark ... | crc32c u32 |
/// mark:   | partition, less the one before, varint | 2 * points + is open u8 | point ... |
/// point:  | 2 * epoch + is committed varint | offset varint |
/// ```
/// A token without marks is valid everywhere. Unless it names a tables index, it has only version and checksum.
///
/// @param origin see `Partitions#origin()`
/// @param tablesIndex see `Partitions#tablesIndex()`; on a single node, `Partitions#identity()`
/// @param marks by partition
public record SessionToken(long origin, long tablesIndex, SortedMap<Integer, SessionMark> marks) {
    /// Longest text that is read. It bounds the work of a turn.
    public static final int BYTES_MAX = 1 << 20;

    private static final int VERSION = 1;
    private static final int HEAD_BYTES = 24;
    private static final int USUAL_MARK_BYTES = 8;

    /// A token for the leader of one partition.
    static SessionToken of(long origin, int partition, SessionMark mark) {
        SortedMap<Integer, SessionMark> marks = new TreeMap<>();
        marks.put(partition, mark);
        return new SessionToken(origin, 0, marks);
    }

    byte[] encoded() {
        var sink = new ByteSink(HEAD_BYTES + marks.size() * USUAL_MARK_BYTES);
        sink.putByte(VERSION);
        if (!marks.isEmpty() || tablesIndex > 0) {
            sink.putLong(origin);
            sink.putVarint(tablesIndex);
        }
        int before = 0;
        for (var each : marks.entrySet()) {
            sink.putVarint(each.getKey() - before);
            before = each.getKey();
            encode(each.getValue(), sink);
        }
        byte[] body = sink.toByteArray();
        sink.putInt(Digests.crc32c(body));
        return Base64.getUrlEncoder().withoutPadding().encode(sink.toByteArray());
    }

    private static void encode(SessionMark mark, ByteSink sink) {
        sink.putByte(2 * mark.points().size() + (mark.isOpen() ? 1 : 0));
        for (SessionMark.Point point : mark.points()) {
            sink.putVarint(2 * point.epoch() + (point.isCommitted() ? 1 : 0));
            sink.putVarint(point.position().offset());
        }
    }

    /// Reads one token, or several that are joined by dots.
    ///
    /// @throws Refusal if the text is too long, or a part of it is no token
    static List<SessionToken> decode(byte[] text) {
        checkLength(text.length);
        List<SessionToken> tokens = new ArrayList<>(1);
        int start = 0;
        for (int end = 0; end <= text.length; end++) {
            if (end < text.length && text[end] != '.') continue;
            try {
                tokens.add(decodeOne(Base64.getUrlDecoder().decode(Arrays.copyOfRange(text, start, end))));
            } catch (IllegalArgumentException | MalformedException _) {
                throw new Refusal("ERR invalid session token: use one from SESSION or from a receipt, unchanged");
            }
            start = end + 1;
        }
        return tokens;
    }

    /// @throws Refusal if the tokens of one request are too long
    static void checkLength(long bytes) {
        if (bytes <= BYTES_MAX) return;
        throw new Refusal("ERR invalid session token: it has " + bytes + " bytes, at most " + BYTES_MAX + " are read");
    }

    private static SessionToken decodeOne(byte[] bytes) {
        int length = bytes.length - Integer.BYTES;
        check(length > 0 && new ByteSource(bytes, length, Integer.BYTES).getInt() == Digests.crc32c(bytes, 0, length));
        var source = new ByteSource(bytes, 0, length);
        check(source.getByte() == VERSION);
        SortedMap<Integer, SessionMark> marks = new TreeMap<>();
        if (source.remaining() == 0) return new SessionToken(0, 0, marks);
        long origin = source.getLong();
        long tablesIndex = source.getVarint();
        long partition = 0;
        while (source.remaining() > 0) {
            long step = source.getVarint();
            check(step >= 0 && step <= Integer.MAX_VALUE - partition);
            partition += step;
            check(!PartitionId.of((int) partition).isLeaderless());
            marks.put((int) partition, decodeMark(source));
        }
        return new SessionToken(origin, tablesIndex, marks);
    }

    private static SessionMark decodeMark(ByteSource source) {
        int head = source.getByte();
        check(head / 2 <= SessionMark.POINTS_MAX);
        List<SessionMark.Point> points = new ArrayList<>(head / 2);
        for (int i = 0; i < head / 2; i++) {
            long word = source.getVarint();
            long offset = source.getVarint();
            check(word >= 0 && offset > 0 && (i == 0 || points.getLast().epoch() < word / 2));
            points.add(new SessionMark.Point(new Position(word / 2, offset), word % 2 == 1));
        }
        return new SessionMark(points, head % 2 == 1);
    }

    private static void check(boolean holds) {
        if (!holds) throw new MalformedException("no session token");
    }
}
