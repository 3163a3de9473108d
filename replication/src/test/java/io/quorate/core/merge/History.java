package io.quorate.core.merge;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.identity.ProcessId;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.IntPredicate;

/// Random writes to the replicas of one [Dotted] cell, each beside a model that remembers every event.
///
/// Replicas send each other whole cells or deltas, which arrive late, out of order, or again after a long time. Nodes
/// restart and may lose what they had not synced. At times everything is delivered; from then on replicas prune up to
/// that time, each when it likes, and refuse cells that were sent by a replica that did not have all this.
final class History {
    /// A write. Its number is its time.
    ///
    /// @param value empty for an increment and a removal
    /// @param amount empty for a value and a removal
    private record Event(ProcessId writer, Optional<String> value, Optional<BigDecimal> amount) {}

    /// A cell and what the model says about it: the events that it has, and those that were replaced or removed.
    private record Copy(Dotted cell, BitSet known, BitSet dead) {
        Copy merge(Copy other) {
            return new Copy(cell.merge(decoded(other.cell)), union(known, other.known), union(dead, other.dead));
        }

        private static Dotted decoded(Dotted cell) {
            return (Dotted) Cells.decoded(Cells.encoded(cell));
        }

        private static BitSet union(BitSet events, BitSet others) {
            BitSet union = copy(events);
            union.or(others);
            return union;
        }

        private static BitSet copy(BitSet events) {
            return (BitSet) events.clone();
        }

        /// This copy with the events of some writers only.
        Copy only(Dotted cell, IntPredicate isKept) {
            BitSet kept = new BitSet();
            union(known, dead).stream().filter(isKept).forEach(kept::set);
            BitSet keptKnown = copy(known);
            keptKnown.and(kept);
            BitSet keptDead = copy(dead);
            keptDead.and(kept);
            return new Copy(cell, keptKnown, keptDead);
        }
    }

    /// @param clean time up to which the sender had everything
    private record Message(Copy copy, long clean) {}

    /// A context that was handed to a client, and the events that it covers.
    private record Shown(byte[] context, BitSet events) {}

    private static final class Replica {
        final int node;
        /// The identity under which this node writes now.
        ProcessId writer;
        /// Identities that this node no longer uses, and whose writes this replica has.
        final List<ProcessId> free = new ArrayList<>();
        /// Identities that this node no longer uses; this replica may lack writes of them.
        final List<ProcessId> retired = new ArrayList<>();

        long starts = 1;
        /// Highest time at which this replica has pruned.
        long stable;

        Copy copy = EMPTY;
        Copy synced = EMPTY;

        Replica(int node) {
            this.node = node;
            this.writer = Cells.writer(node, 1);
        }
    }

    private static final Copy EMPTY = new Copy(Dotted.EMPTY, new BitSet(), new BitSet());

    private final SplittableRandom random;
    private final boolean hasContexts;
    private final List<Replica> replicas = new ArrayList<>();
    private final TreeMap<Integer, Event> events = new TreeMap<>();
    /// Cells sent since everything was last delivered, and all before.
    private final List<Message> recent = new ArrayList<>();

    private final List<Message> old = new ArrayList<>();
    private final List<Shown> shown = new ArrayList<>();
    private final List<Dotted> seen = new ArrayList<>();
    private int stable;
    private int second;

    /// @param hasContexts true if values are replaced by context, false if there are increments
    History(long seed, boolean hasContexts) {
        this.random = new SplittableRandom(seed);
        this.hasContexts = hasContexts;
        int count = random.nextInt(3, 6);
        for (int node = 1; node <= count; node++) replicas.add(new Replica(node));
    }

    /// Runs a number of steps, and checks every cell that comes up against the model.
    History run(int steps) {
        for (int i = 0; i < steps; i++) {
            Replica replica = any(replicas);
            switch (random.nextInt(20)) {
                case 0 -> deliverEverything();
                case 1 -> restart(replica);
                case 2 -> replica.synced = replica.copy;
                case 3, 4 -> prune(replica);
                case 5, 6, 7, 8, 9, 10, 11 -> receive(replica);
                default -> write(replica);
            }
            check(replica.copy);
        }
        return this;
    }

    /// All cells and deltas so far.
    List<Dotted> cells() {
        return seen;
    }

    private void write(Replica replica) {
        Copy before = replica.copy;
        var stamp = Cells.at(++second, replica.writer);
        BitSet dead = Copy.copy(before.dead);
        Dotted cell = before.cell;
        Optional<String> value = Optional.empty();
        Optional<BigDecimal> amount = Optional.empty();
        switch (random.nextInt(4)) {
            case 0 -> {
                if (cell.isRemoved()) return;
                dead.or(before.known);
                cell = cell.remove(stamp);
            }
            case 1 -> {
                value = Optional.of("v" + second);
                dead.or(before.known);
                cell = cell.put(stamp, Cells.bytes(value.get()), 0);
            }
            default -> {
                if (hasContexts) {
                    value = Optional.of("v" + second);
                    Copy read = any(replicas).copy;
                    shown.add(new Shown(read.cell.context().encode(), covered(read)));
                    Shown replaced = random.nextBoolean() ? shown.getLast() : any(shown);
                    dead.or(replaced.events);
                    cell = cell.put(stamp, Cells.bytes(value.get()), 0, Context.decode(replaced.context));
                } else {
                    amount = Optional.of(BigDecimal.valueOf(random.nextInt(-50, 100), random.nextInt(3)));
                    cell = cell.add(stamp, amount.get());
                }
            }
        }
        BitSet known = Copy.copy(before.known);
        known.set(second);
        events.put(second, new Event(replica.writer, value, amount));
        replica.copy = new Copy(cell, known, dead);
        Dotted delta = cell.since(before.cell);
        assertThat(Cells.encoded(before.cell.merge(delta))).isEqualTo(Cells.encoded(cell));
        // A delta has the events of the writers whose parts it has.
        Copy changed = replica.copy.only(delta, event -> delta.hasPartOf(event(event).writer));
        recent.add(new Message(random.nextBoolean() ? replica.copy : changed, Cells.time(stable)));
    }

    /// The events that a context covers: of each writer with a live value those up to the newest live one.
    private BitSet covered(Copy read) {
        var newest = new TreeMap<String, Integer>();
        live(read).stream().forEach(event -> newest.put(event(event).writer.toString(), event));
        return read.only(
                        read.cell,
                        event ->
                                event <= newest.getOrDefault(event(event).writer.toString(), 0))
                .known;
    }

    private void receive(Replica replica) {
        List<Message> from = old.isEmpty() || random.nextInt(4) > 0 ? recent : old;
        if (from.isEmpty()) return;
        Message next = any(from);
        seen.add(next.copy.cell);
        receive(replica, next);
    }

    private static void receive(Replica replica, Message message) {
        if (message.clean >= replica.stable) replica.copy = replica.copy.merge(message.copy);
    }

    private <T> T any(List<T> things) {
        return things.get(random.nextInt(things.size()));
    }

    /// Afterwards every replica has every write, synced. What was sent before may still arrive again.
    private void deliverEverything() {
        for (Replica replica : replicas) recent.add(new Message(replica.copy, Cells.time(stable)));
        for (Replica replica : replicas) {
            for (Message message : recent) receive(replica, message);
            replica.synced = replica.copy;
            replica.free.addAll(replica.retired);
            replica.retired.clear();
        }
        old.addAll(recent);
        recent.clear();
        stable = second;
    }

    private void restart(Replica replica) {
        if (random.nextBoolean()) replica.copy = replica.synced;
        replica.retired.add(replica.writer);
        replica.writer =
                replica.free.isEmpty() ? Cells.writer(replica.node, ++replica.starts) : replica.free.removeFirst();
    }

    private void prune(Replica replica) {
        replica.stable = Math.max(replica.stable, Cells.time(random.nextInt(stable + 1)));
        Cell pruned = replica.copy.cell.prune(replica.stable).orElse(Dotted.EMPTY);
        replica.copy = new Copy((Dotted) pruned, replica.copy.known, replica.copy.dead);
    }

    private Event event(int number) {
        return Objects.requireNonNull(events.get(number));
    }

    private BitSet live(Copy copy) {
        BitSet live = Copy.copy(copy.known);
        live.andNot(copy.dead);
        for (int event = live.nextSetBit(0); event >= 0; event = live.nextSetBit(event + 1)) {
            if (event(event).value.isEmpty() && event(event).amount.isEmpty()) live.clear(event);
        }
        return live;
    }

    private void check(Copy copy) {
        seen.add(copy.cell);
        var values = new ArrayList<String>();
        var amounts = new ArrayList<BigDecimal>();
        live(copy).stream().mapToObj(this::event).forEach(event -> {
            event.value.ifPresent(values::addFirst);
            event.amount.ifPresent(amounts::add);
        });
        Optional<BigDecimal> amount = amounts.stream().reduce(BigDecimal::add);
        assertThat(Cells.texts(copy.cell)).isEqualTo(values);
        assertThat(copy.cell.amount().isPresent()).isEqualTo(amount.isPresent());
        assertThat(copy.cell.amount().orElse(BigDecimal.ZERO)).isEqualByComparingTo(amount.orElse(BigDecimal.ZERO));
        assertThat(copy.cell.isRemoved()).isEqualTo(values.isEmpty() && amount.isEmpty());
    }
}
