package io.quorate.core.shard.request;

/// The source of a script, which may be invalid.
///
/// @param hash SHA-1 of the bytes, 40 hexadecimal digits in lower case
/// @param bytes not to be changed
public record ScriptSource(String hash, byte[] bytes) {
    /// Memory that a source takes beside its bytes: its hash, and its entries in maps.
    private static final int OVERHEAD_BYTES = 256;

    /// Memory that the source takes, roughly. It takes less in a message.
    public long memoryBytes() {
        return (long) OVERHEAD_BYTES + bytes.length;
    }
}
