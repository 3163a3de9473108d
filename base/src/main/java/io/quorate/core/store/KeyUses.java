package io.quorate.core.store;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.IntConsumer;
import java.util.function.IntToLongFunction;
import org.jspecify.annotations.Nullable;

/// The keys that a transaction has used, and the idle times that it has asked for. A key is known by the hash code of
/// its head.
public final class KeyUses {
    private int[] used = new int[4];
    private int count;

    /// Idle times in seconds; null until one is given or asked for.
    private @Nullable Map<Integer, Long> seconds;

    /// The number of uses that [#seconds] reflects.
    private int reflectedCount;

    /// The uses that `RESTORE` has given to keys which were not used since; null until it gives one.
    private @Nullable Map<Integer, GivenUse> given;

    private @Nullable IntToLongFunction own;

    private final List<Integer> unknown = new ArrayList<>(0);

    void add(int key) {
        if (count == used.length) used = Arrays.copyOf(used, 2 * count);
        used[count++] = key;
        if (given != null) given.remove(key);
    }

    /// Replaces the uses of a key so far.
    public void give(GivenUse use) {
        if (given == null) given = new TreeMap<>();
        given.put(use.key(), use);
    }

    boolean hasGiven() {
        return given != null;
    }

    List<GivenUse> given() {
        return given == null ? List.of() : List.copyOf(given.values());
    }

    void forEach(IntConsumer action) {
        for (int i = 0; i < count; i++) action.accept(used[i]);
    }

    /// Sets the idle times in seconds that keys had before the transaction.
    public void know(Map<Integer, Long> before) {
        seconds = new TreeMap<>(before);
    }

    /// Sets the source of idle times on a shard without peers. No key is then [#unknown].
    ///
    /// @param source gives the seconds for a key
    public void knowFrom(IntToLongFunction source) {
        own = source;
    }

    /// The idle time of a key in seconds; 0 if the key joins the [#unknown] ones.
    public long idleSeconds(Key key) {
        GivenUse restored = given == null ? null : given.get(key.head().hashCode());
        if (restored != null) return restored.idleSeconds();
        if (seconds == null) seconds = new TreeMap<>();
        while (reflectedCount < count) seconds.put(used[reflectedCount++], 0L);
        return seconds.computeIfAbsent(key.head().hashCode(), hash -> {
            if (own != null) return own.applyAsLong(hash);
            unknown.add(hash);
            return 0L;
        });
    }

    List<Integer> unknown() {
        return unknown;
    }
}
