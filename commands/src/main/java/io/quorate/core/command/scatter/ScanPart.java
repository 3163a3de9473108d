package io.quorate.core.command.scatter;

import io.quorate.core.command.Course;
import io.quorate.core.command.Numbers;
import io.quorate.core.command.Reply;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;

/// The part of a plan that lists keys: `SCAN` of one partition, and its reply.
///
/// @param next the place at which to continue; 0 after the last key of the partition
/// @param keys bulk strings, in the order of keys
public record ScanPart(long next, List<Reply> keys) {
    private static final byte[] SCAN = ascii("SCAN");
    private static final byte[] COUNT = ascii("COUNT");
    private static final byte[] MATCH = ascii("MATCH");

    /// Requests the keys that match a pattern.
    ///
    /// @param from the place at which to begin
    /// @param count approximate number of keys to read
    public static Course.Part of(int partition, long from, int count, byte[] pattern) {
        byte[][] request = {SCAN, Numbers.bytes(from), COUNT, Numbers.bytes(count), MATCH, pattern};
        return new Course.Part(partition, request);
    }

    /// @param reply reply to a `SCAN`, not an error
    public static ScanPart of(Reply reply) {
        List<Reply> both = ((Reply.Array) reply).elements();
        return new ScanPart(Numbers.unsigned(bytes(both.getFirst())), ((Reply.Array) both.getLast()).elements());
    }

    /// The bytes of a bulk string.
    public static byte[] bytes(Reply reply) {
        var bulk = (Reply.Bulk) reply;
        if (bulk.length() == bulk.bytes().length) return bulk.bytes();
        return Arrays.copyOfRange(bulk.bytes(), bulk.offset(), bulk.offset() + bulk.length());
    }

    private static byte[] ascii(String word) {
        return word.getBytes(StandardCharsets.US_ASCII);
    }
}
