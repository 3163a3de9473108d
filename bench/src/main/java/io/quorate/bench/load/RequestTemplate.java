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

    /// The part of [#encoded] that is overwritten with an argument for each request; `offset` is its first byte.
    private record Hole(int offset, Argument argument) {}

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
                case Argument.Key _ -> found.add(new Hole(numbered(out, keys.prefix()), argument));
                case Argument.Member member -> found.add(new Hole(numbered(out, member.prefix()), argument));
                case Argument.Derived derived -> found.add(new Hole(numbered(out, derived.prefix()), argument));
                case Argument.Token _ ->
                    found.add(new Hole(numbered(out, "0".repeat(KeySpace.DIGITS)) - KeySpace.DIGITS, argument));
                case Argument.Value(int bytes) -> {
                    header(out, '$', bytes);
                    found.add(new Hole(out.size(), argument));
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
            int at = start + hole.offset;
            switch (hole.argument) {
                case Argument.Key(int step) -> digits(out, at, key + step);
                case Argument.Member member -> digits(out, at, random.nextLong(member.count()));
                case Argument.Derived from -> digits(out, at, (key * from.factor() + from.offset()) % from.count());
                case Argument.Token _ -> {
                    digits(out, at, tokenPrefix);
                    digits(out, at + KeySpace.DIGITS, tokenCount++);
                }
                case Argument.Value(int bytes) -> out.put(at, pool, random.nextInt(POOL_BYTES), bytes);
                case Argument.Literal _ -> {}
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
