package io.quorate.bench.load;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;

/// A request that is encoded once, with holes for the parts that differ between requests: sending is a copy and a few
/// patches.
///
/// All holes have a fixed width, so all requests of a template have the same length.
final class RequestTemplate {
    private static final int POOL_BYTES = 64 << 10;
    private static final byte[] ALPHABET =
            "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/".getBytes(StandardCharsets.US_ASCII);

    private final byte[] encoded;
    private final Hole[] holes;

    /// The start of all tokens. Not from the seed, which windows share: a token that came again would write nothing.
    private final long tokenPrefix = new SplittableRandom().nextLong(KeySpace.COUNT_MAX);

    private long tokenCount;
    /// Source of the values; [#POOL_BYTES] longer than the longest value.
    private final byte[] pool;

    /// A part of [#encoded] that is overwritten for each request; `offset` is its first byte.
    private sealed interface Hole {
        record Key(int offset, int step) implements Hole {}

        record Member(int offset, long count) implements Hole {}

        record Derived(int offset, Argument.Derived from) implements Hole {}

        record Token(int offset) implements Hole {}

        record Value(int offset, int bytes) implements Hole {}
    }

    /// @param seed seed of the pool of values
    RequestTemplate(Request request, KeySpace keys, long seed) {
        var out = new ByteArrayOutputStream();
        List<Hole> found = new ArrayList<>();
        int longest = -1;
        for (Optional<Request> part = Optional.of(request);
                part.isPresent();
                part = part.get().then()) {
            longest = Math.max(longest, encode(part.get(), keys, out, found));
        }
        this.encoded = out.toByteArray();
        this.holes = found.toArray(Hole[]::new);
        this.pool = longest < 0 ? new byte[0] : randomLetters(longest + POOL_BYTES, seed);
    }

    /// @param out receives the request, with any content in the holes
    /// @param found receives the holes
    /// @return length of the longest value; -1 if there is none
    private static int encode(Request request, KeySpace keys, ByteArrayOutputStream out, List<Hole> found) {
        int longest = -1;
        header(out, '*', request.arguments().size());
        for (Argument argument : request.arguments()) {
            switch (argument) {
                case Argument.Literal(String text) -> {
                    byte[] bytes = text.getBytes(StandardCharsets.ISO_8859_1);
                    header(out, '$', bytes.length);
                    out.writeBytes(bytes);
                }
                case Argument.Key(int step) -> found.add(new Hole.Key(numbered(out, keys.prefix()), step));
                case Argument.Member(String prefix, long count) ->
                    found.add(new Hole.Member(numbered(out, prefix), count));
                case Argument.Derived derived -> found.add(new Hole.Derived(numbered(out, derived.prefix()), derived));
                case Argument.Token() ->
                    found.add(new Hole.Token(numbered(out, "0".repeat(KeySpace.DIGITS)) - KeySpace.DIGITS));
                case Argument.Value(int bytes) -> {
                    header(out, '$', bytes);
                    found.add(new Hole.Value(out.size(), bytes));
                    out.writeBytes(new byte[bytes]);
                    longest = Math.max(longest, bytes);
                }
            }
            out.writeBytes(CRLF);
        }
        return longest;
    }

    /// Length of every request of this template, bytes.
    int bytes() {
        return encoded.length;
    }

    /// Appends one request.
    ///
    /// @param out must have room for [#bytes()]
    /// @param key number of the key, below the key space's count
    void encode(ByteBuffer out, long key, SplittableRandom random) {
        int start = out.position();
        out.put(encoded);
        for (Hole hole : holes) {
            switch (hole) {
                case Hole.Key(int offset, int step) -> digits(out, start + offset, key + step);
                case Hole.Member(int offset, long count) -> digits(out, start + offset, random.nextLong(count));
                case Hole.Derived(int offset, Argument.Derived from) ->
                    digits(out, start + offset, (key * from.factor() + from.offset()) % from.count());
                case Hole.Token(int offset) -> {
                    digits(out, start + offset, tokenPrefix);
                    digits(out, start + offset + KeySpace.DIGITS, tokenCount++);
                }
                case Hole.Value(int offset, int bytes) ->
                    out.put(start + offset, pool, random.nextInt(POOL_BYTES), bytes);
            }
        }
    }

    private static final byte[] CRLF = {'\r', '\n'};

    private static void header(ByteArrayOutputStream out, char type, int number) {
        out.writeBytes((type + Integer.toString(number)).getBytes(StandardCharsets.US_ASCII));
        out.writeBytes(CRLF);
    }

    /// Appends a prefix and a number of zeros, and returns the offset of the number.
    private static int numbered(ByteArrayOutputStream out, String prefix) {
        byte[] bytes = prefix.getBytes(StandardCharsets.UTF_8);
        header(out, '$', bytes.length + KeySpace.DIGITS);
        out.writeBytes(bytes);
        int offset = out.size();
        out.writeBytes("0".repeat(KeySpace.DIGITS).getBytes(StandardCharsets.US_ASCII));
        return offset;
    }

    private static void digits(ByteBuffer out, int offset, long number) {
        long rest = number;
        for (int at = offset + KeySpace.DIGITS - 1; rest > 0; at--) {
            out.put(at, (byte) ('0' + rest % 10));
            rest /= 10;
        }
    }

    private static byte[] randomLetters(int bytes, long seed) {
        var random = new SplittableRandom(seed);
        byte[] letters = new byte[bytes];
        for (int i = 0; i < bytes; i++) letters[i] = ALPHABET[random.nextInt(ALPHABET.length)];
        return letters;
    }
}
