package io.quorate.core.table;

import java.util.Optional;
import java.util.stream.Stream;

/// The option `evict`: the keys that a table gives up when it is full.
public enum Eviction {
    NONE("noeviction", ""),
    LRU("allkeys-lru", "the keys that were not used for the longest time"),
    LFU("allkeys-lfu", "the keys that were used least often"),
    TTL("volatile-ttl", "the keys that expire first"),
    RANDOM("allkeys-random", "random keys"),
    VOLATILE_LRU("volatile-lru", "the keys with a TTL that were not used for the longest time"),
    VOLATILE_LFU("volatile-lfu", "the keys with a TTL that were used least often"),
    VOLATILE_RANDOM("volatile-random", "random keys with a TTL");

    private final String policy;
    private final String victims;

    Eviction(String policy, String victims) {
        this.policy = policy;
        this.victims = victims;
    }

    /// Parses a value of `evict` or of `maxmemory-policy`.
    public static Optional<Eviction> of(String word) {
        return Stream.of(values())
                .filter(each -> each.word().equalsIgnoreCase(word) || each.policy.equalsIgnoreCase(word))
                .findFirst();
    }

    /// The value of `evict`.
    public String word() {
        return TableOptions.word(this).replace('_', '-');
    }

    /// The value of `maxmemory-policy`.
    public String policy() {
        return policy;
    }

    String victims() {
        return victims;
    }

    /// True if only keys with a deadline are evicted.
    public boolean isVolatile() {
        return policy.startsWith("volatile-");
    }
}
