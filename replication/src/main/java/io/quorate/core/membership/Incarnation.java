package io.quorate.core.membership;

/// The start number of a node's process, and the number of suspicions that this process has refuted. Only the node
/// itself creates new incarnations, and they only grow.
///
/// @param start start number of the process: stored by the node, and raised at each start; at least 1
/// @param refutations number of suspicions that this process has refuted; at least 0
/// @see <a href="https://www.cs.cornell.edu/projects/Quicksilver/public_pdfs/SWIM.pdf">Das et al. 2002, section
///     4.2</a>
public record Incarnation(long start, long refutations) implements Comparable<Incarnation> {
    /// Incarnation of a node that was never heard: lower than all others.
    public static final Incarnation UNKNOWN = new Incarnation(0, 0);

    public Incarnation {
        if (start < 0 || refutations < 0) {
            throw new IllegalArgumentException("incarnation " + start + "." + refutations + " (must not be negative)");
        }
    }

    /// The incarnation that refutes a suspicion of this one.
    Incarnation refuted() {
        return new Incarnation(start, refutations + 1);
    }

    boolean isAfter(Incarnation other) {
        return compareTo(other) > 0;
    }

    @Override
    public int compareTo(Incarnation other) {
        int byStart = Long.compare(start, other.start);
        return byStart != 0 ? byStart : Long.compare(refutations, other.refutations);
    }

    @Override
    public String toString() {
        return start + "." + refutations;
    }
}
