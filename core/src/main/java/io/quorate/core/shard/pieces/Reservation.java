package io.quorate.core.shard.pieces;

import io.quorate.core.shard.request.Connection;
import io.quorate.core.store.RowKey;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;

/// The keys of one partition from which, or into which, a request over several partitions builds a large value.
///
/// Unlike a hold, a reservation stops only writers of these keys. Readers, cuts, moves and flushes go on, and the
/// reservation ends if one of them changes a key.
public final class Reservation {
    final long token;
    final List<RowKey> heads;

    /// The first possible element row of each key that has elements.
    final List<RowKey> elements;

    final long generation;
    final BooleanSupplier isInPlace;

    /// The generations that the sweep spares: this one's, and those of the same request's earlier reservations.
    final Set<Long> spared = new LinkedHashSet<>();

    /// Connections whose requests would write to the keys.
    final Set<Connection> heldUp = new LinkedHashSet<>();

    /// True while the build's last transaction holds the keys.
    BooleanSupplier isHeld = () -> false;

    boolean isOver;

    /// @param token names the reservation in the build's last transaction
    /// @param generation an unused generation of the partition, for the new value
    /// @param isInPlace false once the keys may have moved to another partition
    public Reservation(
            long token, List<RowKey> heads, List<RowKey> elements, long generation, BooleanSupplier isInPlace) {
        this.token = token;
        this.heads = heads;
        this.elements = elements;
        this.generation = generation;
        this.isInPlace = isInPlace;
        spared.add(generation);
    }

    public List<RowKey> heads() {
        return heads;
    }

    public long generation() {
        return generation;
    }

    /// True if the keys are as they were at the beginning, and no row of the new value was deleted.
    public boolean isIntact() {
        return !isOver && isInPlace.getAsBoolean();
    }
}
