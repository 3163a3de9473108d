package io.quorate.core.command;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The conditions under which a command is carried out: `ONCE token` and `FENCED lock token`.
public record Guards(Optional<byte[]> once, Optional<Fence> fence) {
    /// No conditions.
    public static final Guards NONE = new Guards(Optional.empty(), Optional.empty());

    /// Longest token of `ONCE`.
    public static final int TOKEN_BYTES_MAX = 256;

    private static final byte[] ONCE = ascii("ONCE");
    private static final byte[] FENCED = ascii("FENCED");

    /// The token that has to be the newest one of a lock.
    public record Fence(byte[] lock, long token) {}

    private static byte[] ascii(String word) {
        return word.getBytes(StandardCharsets.US_ASCII);
    }

    /// True if there are no conditions.
    public boolean isEmpty() {
        return once.isEmpty() && fence.isEmpty();
    }

    Guards withOnce(byte[] token) {
        if (token.length == 0 || token.length > TOKEN_BYTES_MAX) {
            throw new Refusal("ERR a token of ONCE has 1 to " + TOKEN_BYTES_MAX + " bytes, not " + token.length);
        }
        return new Guards(Optional.of(token), fence);
    }

    Guards withFence(byte[] lock, byte[] token) {
        return new Guards(once, Optional.of(new Fence(lock, Numbers.integer(token, 0, token.length))));
    }

    /// The keys of a command, followed by the name of the lock, which has to lie in their partition.
    public List<byte[]> withLock(List<byte[]> keys) {
        if (fence.isEmpty()) return keys;
        List<byte[]> all = new ArrayList<>(keys);
        all.add(fence.get().lock());
        return all;
    }

    /// A request with these conditions in front of it.
    public byte[][] on(byte[][] request) {
        if (isEmpty()) return request;
        List<byte[]> words = new ArrayList<>();
        once.ifPresent(token -> words.addAll(List.of(ONCE, token)));
        fence.ifPresent(its -> words.addAll(List.of(FENCED, its.lock(), ascii(Long.toString(its.token())))));
        words.addAll(List.of(request));
        return words.toArray(byte[][]::new);
    }
}
