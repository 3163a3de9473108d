package io.quorate.core.table;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The options `max-bytes` and `evict`.
///
/// @param bytesMax bound on the keys and values of one copy of a table; 0 for none
public record Capacity(long bytesMax, Eviction eviction) {
    /// The options of a table that names neither.
    public static final Capacity UNBOUNDED = new Capacity(0, Eviction.NONE);

    public static final long BYTES_MAX = 1L << 50;

    /// These options with some of them changed.
    ///
    /// @throws IllegalArgumentException if a value is invalid
    Capacity changed(Optional<String> size, Optional<String> evict) {
        long bytes = size.map(Capacity::bytesOf).orElse(bytesMax);
        Eviction kept = size.isPresent() && bytes == 0 ? Eviction.NONE : eviction;
        return new Capacity(bytes, evict.map(Capacity::evictionOf).orElse(kept));
    }

    private static long bytesOf(String value) {
        if (value.equalsIgnoreCase("off")) return 0;
        return SizeWords.parse(value, 0, BYTES_MAX)
                .orElseThrow(() -> new IllegalArgumentException(
                        "max-bytes=" + value + " (must be off, or a size up to 1024tib, as in 1gib)"));
    }

    private static Eviction evictionOf(String value) {
        return Eviction.of(value)
                .orElseThrow(() -> new IllegalArgumentException("evict=" + value + " (must be one of "
                        + String.join(
                                ", ",
                                Stream.of(Eviction.values()).map(Eviction::word).toList()) + ")"));
    }

    public boolean isBounded() {
        return bytesMax > 0;
    }

    public boolean evicts() {
        return eviction != Eviction.NONE;
    }

    /// Both options as users write them.
    public List<String> words() {
        return List.of("max-bytes=" + (isBounded() ? SizeWords.of(bytesMax) : "off"), "evict=" + eviction.word());
    }

    /// A line for `TABLE EXPLAIN`.
    public String explain(long usedBytes) {
        String full = evicts()
                ? "it evicts " + eviction.victims() + ", whatever is said above about losing no write"
                : "writes that may add data are refused with OOM";
        return "size: about " + usedBytes + " bytes of keys and values. At " + words().getFirst() + " " + full + ".";
    }
}
