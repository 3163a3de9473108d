package io.quorate.core.partition;

import io.quorate.core.wire.ByteSink;
import io.quorate.core.wire.ByteSource;

/// The keys of a placement by hash that lie in its common partition, whatever their slots. One change at a time either
/// adds or removes keys, in the order of the slots.
///
/// @param version number of changes that have begun
/// @param next the prefixes in the slots below `reachedSlot`
/// @param former those in the other slots; the same as `next` unless a change is under way
public record GatheredKeys(long version, PrefixSet next, PrefixSet former, int reachedSlot) {
    public static final GatheredKeys NONE = new GatheredKeys(0, PrefixSet.NONE, PrefixSet.NONE, 0);

    /// The keys inside the common partition, or those outside.
    public record Side(GatheredKeys keys, boolean isCommon) {
        public static final Side ALL = new Side(NONE, false);

        public boolean has(byte[] key) {
            return isCommon == (!keys.isEmpty() && keys.in(HashSlot.of(key)).hasKey(key));
        }
    }

    /// The prefixes that are gathered in a slot.
    public PrefixSet in(int slot) {
        return slot < reachedSlot ? next : former;
    }

    public boolean isEmpty() {
        return next.isEmpty() && former.isEmpty();
    }

    public boolean isChanging() {
        return !next.equals(former);
    }

    /// True while keys move into the common partition.
    public boolean isGrowing() {
        return !former.covers(next);
    }

    /// The beginning of a change; also its end if no key has to move.
    public GatheredKeys changingTo(PrefixSet wanted) {
        return new GatheredKeys(version + 1, wanted, wanted.covers(next) && next.covers(wanted) ? wanted : next, 0);
    }

    /// The state after the keys below a slot have moved.
    public GatheredKeys reaching(int slot) {
        return slot == HashSlot.COUNT
                ? new GatheredKeys(version, next, next, 0)
                : new GatheredKeys(version, next, former, slot);
    }

    public void encode(ByteSink sink) {
        sink.putVarint(version);
        next.encode(sink);
        former.encode(sink);
        sink.putShort(reachedSlot);
    }

    public static GatheredKeys decode(ByteSource source) {
        return new GatheredKeys(
                source.getVarint(), PrefixSet.decode(source), PrefixSet.decode(source), source.getShort());
    }
}
