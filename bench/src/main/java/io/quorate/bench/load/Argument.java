package io.quorate.bench.load;

/// An argument of a [Request]: constant, or drawn anew for each request that is sent.
public sealed interface Argument {
    /// The same bytes for every request: a command's name, a flag.
    ///
    /// @param text one byte in each character (ISO 8859-1)
    record Literal(String text) implements Argument {}

    /// The key of this request, drawn from the run's [KeySpace].
    ///
    /// @param step is added to its number
    record Key(int step) implements Argument {
        public Key() {
            this(0);
        }
    }

    /// A prefix and twelve digits that follow from the number `n` of this request's key, so that several arguments can
    /// name the same element: `(n * factor + offset) % count`.
    ///
    /// @param prefix ASCII
    /// @param count 1 to 10^12
    record Derived(String prefix, long factor, long offset, long count) implements Argument {}

    /// A token that no other request has, whatever the seed of the run. As in the Java client, a random
    /// number for the sender is followed by a counter; each has twelve digits.
    record Token() implements Argument {}

    /// Bytes that do not compress: letters and digits from a random offset in a random pool.
    ///
    /// @param bytes 0 to 64 MiB
    record Value(int bytes) implements Argument {
        static final int BYTES_MAX = 64 << 20;

        public Value {
            if (bytes < 0 || bytes > BYTES_MAX) {
                throw new IllegalArgumentException("value bytes: " + bytes + " (must be from 0 to " + BYTES_MAX + ")");
            }
        }
    }

    /// A prefix and a uniform random number of twelve digits below `count`: a hash's field, a set's member.
    ///
    /// @param prefix ASCII
    /// @param count 1 to 10^12
    record Member(String prefix, long count) implements Argument {
        public Member {
            if (count < 1 || count > KeySpace.COUNT_MAX) {
                throw new IllegalArgumentException(
                        "members: " + count + " (must be from 1 to " + KeySpace.COUNT_MAX + ")");
            }
        }
    }
}
