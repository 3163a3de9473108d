package io.quorate.core.wire;

import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.zip.CRC32C;

/// The standard checksums and hashes. Their results are stored and sent to other nodes, so they must never change.
public final class Digests {
    private Digests() {}

    /// The CRC32C of all bytes.
    public static int crc32c(byte[] bytes) {
        return crc32c(bytes, 0, bytes.length);
    }

    /// The CRC32C of a part of an array.
    public static int crc32c(byte[] bytes, int from, int length) {
        var crc = new CRC32C();
        crc.update(bytes, from, length);
        return (int) crc.getValue();
    }

    /// The SHA-1 of some bytes, 40 hexadecimal digits in lower case.
    public static String sha1Hex(byte[] bytes) {
        return HexFormat.of().formatHex(algorithm("SHA-1").digest(bytes));
    }

    /// The SHA-256 of some bytes, 64 hexadecimal digits in lower case.
    public static String sha256Hex(byte[] bytes) {
        return HexFormat.of().formatHex(sha256().digest(bytes));
    }

    /// A new, empty SHA-256.
    public static MessageDigest sha256() {
        return algorithm("SHA-256");
    }

    /// The finalizer of SplitMix64 (Steele, Lea and Flood 2014), which spreads neighbouring values.
    public static long mixed(long value) {
        long mixed = (value ^ value >>> 30) * 0xBF58476D1CE4E5B9L;
        mixed = (mixed ^ mixed >>> 27) * 0x94D049BB133111EBL;
        return mixed ^ mixed >>> 31;
    }

    private static MessageDigest algorithm(String name) {
        try {
            return MessageDigest.getInstance(name);
        } catch (NoSuchAlgorithmException impossible) {
            throw new IllegalStateException("every Java runtime has " + name, impossible);
        }
    }
}
