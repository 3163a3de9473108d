package io.quorate.cli.migration;

import io.quorate.core.wire.Digests;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;

/// 64 bits of SHA-256 over a sequence of texts and numbers.
final class Digest {
    private final MessageDigest sha = Digests.sha256();
    private final ByteBuffer number = ByteBuffer.allocate(Long.BYTES);

    Digest add(long value) {
        sha.update(number.putLong(0, value).array());
        return this;
    }

    Digest add(String text) {
        return add(text.getBytes(StandardCharsets.ISO_8859_1));
    }

    Digest add(byte[] bytes) {
        add(bytes.length).sha.update(bytes);
        return this;
    }

    /// Ends the sequence, and begins a new one.
    long take() {
        return ByteBuffer.wrap(sha.digest()).getLong();
    }

    static String text(byte[] bytes) {
        return new String(bytes, StandardCharsets.ISO_8859_1);
    }
}
