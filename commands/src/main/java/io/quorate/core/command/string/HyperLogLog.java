package io.quorate.core.command.string;

import io.quorate.core.command.Refusal;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/// An estimate of the number of different elements: 16,384 registers, each with the longest run of zeros that the hash
/// of an element had (Flajolet, Fusy, Gandouet and Meunier 2007).
///
/// As a value it has the form of Redis: `| "HYLL" | encoding u8 | 3 unused | count u64, lowest byte first | registers
/// |`. The count is valid unless its upper bit is set. Registers are dense, six bits each, or sparse, runs of equal
/// registers:
///
/// - `00nnnnnn`: n + 1 registers are 0
/// - `01nnnnnn nnnnnnnn`: n + 1 registers are 0
/// - `1vvvvvnn`: n + 1 registers are v + 1
final class HyperLogLog {
    /// Bytes in front of the registers.
    static final int HEADER = 16;
    /// Index of the byte whose upper bit says that the stored count is not valid.
    static final int COUNT_STATE = 15;
    /// Length of a value with dense registers.
    static final int DENSE_BYTES = HEADER + 16_384 * 6 / 8;

    private static final byte[] MAGIC = "HYLL".getBytes(StandardCharsets.US_ASCII);
    private static final int REGISTERS = 16_384;
    private static final int REGISTER_BITS = 6;
    private static final int REGISTER_MAX = (1 << REGISTER_BITS) - 1;
    private static final int INDEX_BITS = 14;
    /// Bits of a hash behind those of the index.
    private static final int RUN_BITS = Long.SIZE - INDEX_BITS;

    private static final int DENSE = 0;
    private static final int SPARSE = 1;
    /// Largest register that sparse runs can say.
    private static final int SPARSE_REGISTER_MAX = 32;

    private static final int SHORT_RUN_MAX = 64;
    private static final int EQUAL_RUN_MAX = 4;

    private static final long UPPER_BITS = 0x8080808080808080L;
    private static final VarHandle LONG = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);

    private static final long SEED = 0xadc83b19L;
    /// 1 / (2 ln 2).
    private static final double ALPHA = 0.7213475204444817;

    private final byte[] registers = new byte[REGISTERS];
    /// True if a value that it has read was dense: it never becomes sparse again.
    private boolean isDense;

    /// Reads a value.
    ///
    /// @throws Refusal if the bytes are none
    static HyperLogLog of(byte[] value, int offset, int length) {
        var read = new HyperLogLog();
        read.add(value, offset, length);
        return read;
    }

    /// Counts what a value has counted.
    ///
    /// @throws Refusal if the bytes are none
    void add(byte[] value, int offset, int length) {
        requireHeader(value, offset, length);
        if (value[offset + 4] == DENSE) addDense(value, offset + HEADER);
        else addRuns(value, offset + HEADER, offset + length);
    }

    /// Checks the beginning of a value.
    ///
    /// @param length of the whole value
    /// @throws Refusal if it is no estimate
    static void requireHeader(byte[] value, int offset, int length) {
        boolean isOne = length >= HEADER
                && Arrays.equals(value, offset, offset + MAGIC.length, MAGIC, 0, MAGIC.length)
                && (value[offset + 4] == SPARSE || value[offset + 4] == DENSE && length == DENSE_BYTES);
        if (!isOne) throw new Refusal("WRONGTYPE Key is not a valid HyperLogLog string value.");
    }

    /// True if the header of a valid value says that its registers are dense.
    static boolean isDense(byte[] header) {
        return header[4] == DENSE;
    }

    /// Eight registers lie in six bytes, the lowest bits first. They are read with the two bytes in front of them,
    /// since
    /// none need follow.
    private void addDense(byte[] value, int from) {
        isDense = true;
        for (int i = 0, at = from - 2; i < REGISTERS; i += Long.BYTES, at += REGISTER_BITS) {
            long others = (long) LONG.get(value, at) >>> Short.SIZE;
            others = others & 0xffffff | others << 8 & 0x00ffffff00000000L;
            others = others & 0x00000fff00000fffL | others << 4 & 0x0fff00000fff0000L;
            others = others & 0x003f003f003f003fL | others << 2 & 0x3f003f003f003f00L;
            long own = (long) LONG.get(registers, i);
            // A register has six bits, so eight are compared at once: an upper bit stays where the own one is not less.
            long isOwn = (((own | UPPER_BITS) - others & UPPER_BITS) >>> 7) * 0xff;
            LONG.set(registers, i, own & isOwn | others & ~isOwn);
        }
    }

    private void addRuns(byte[] value, int from, int end) {
        int register = 0;
        for (int at = from; at < end; at++) {
            int code = value[at] & 0xff;
            int height = 0;
            int run;
            if ((code & 0x80) != 0) {
                height = (code >> 2 & 0x1f) + 1;
                run = (code & 3) + 1;
            } else if ((code & 0x40) == 0) {
                run = (code & 0x3f) + 1;
            } else {
                if (++at == end) throw corrupted();
                run = ((code & 0x3f) << 8 | value[at] & 0xff) + 1;
            }
            if (run > REGISTERS - register) throw corrupted();
            if (height > 0) for (int i = register; i < register + run; i++) raise(i, height);
            register += run;
        }
        if (register < REGISTERS) throw corrupted();
    }

    private static Refusal corrupted() {
        return new Refusal("INVALIDOBJ Corrupted HLL object detected");
    }

    // ---- Elements ----

    /// The register that an element concerns.
    static int indexOf(long hash) {
        return (int) hash & REGISTERS - 1;
    }

    /// The least value of that register if the element is counted.
    static int heightOf(long hash) {
        return Math.min(RUN_BITS, Long.numberOfTrailingZeros(hash >>> INDEX_BITS)) + 1;
    }

    /// Counts an element.
    ///
    /// @return whether that changed a register
    boolean add(byte[] element) {
        long hash = hash(element);
        return raise(indexOf(hash), heightOf(hash));
    }

    private boolean raise(int index, int height) {
        if (registers[index] >= height) return false;
        registers[index] = (byte) height;
        return true;
    }

    /// MurmurHash64A (Appleby) of the bytes, with the seed of Redis.
    static long hash(byte[] bytes) {
        long factor = 0xc6a4a7935bd1e995L;
        long hash = SEED ^ bytes.length * factor;
        int at = 0;
        for (; at + Long.BYTES <= bytes.length; at += Long.BYTES) {
            long word = lowestFirst(bytes, at, Long.BYTES) * factor;
            hash = (hash ^ (word ^ word >>> 47) * factor) * factor;
        }
        if (at < bytes.length) hash = (hash ^ lowestFirst(bytes, at, bytes.length - at)) * factor;
        hash = (hash ^ hash >>> 47) * factor;
        return hash ^ hash >>> 47;
    }

    private static long lowestFirst(byte[] bytes, int from, int count) {
        long value = 0;
        for (int i = count - 1; i >= 0; i--) value = value << 8 | bytes[from + i] & 0xff;
        return value;
    }

    // ---- The count ----

    /// The estimated number of elements, by the estimator of Ertl 2017, "New cardinality estimation algorithms for
    /// HyperLogLog sketches".
    long count() {
        // Neighbours are often equal. With a lane for each, an increment need not wait for the one before.
        int[] lanes = new int[(REGISTER_MAX + 1) * Long.BYTES];
        for (int i = 0; i < REGISTERS; i += Long.BYTES) {
            long eight = (long) LONG.get(registers, i);
            if (eight == 0) continue;
            for (int lane = 0; lane < Long.BYTES; lane++)
                lanes[((int) (eight >>> lane * Byte.SIZE) & REGISTER_MAX) * Long.BYTES + lane]++;
        }
        int[] counts = new int[REGISTER_MAX + 1];
        for (int i = 0; i < lanes.length; i++) counts[i / Long.BYTES] += lanes[i];
        counts[0] += REGISTERS - Arrays.stream(counts).sum();
        double sum = REGISTERS * tau((REGISTERS - counts[RUN_BITS + 1]) / (double) REGISTERS);
        for (int height = RUN_BITS; height >= 1; height--) sum = (sum + counts[height]) / 2;
        sum += REGISTERS * sigma(counts[0] / (double) REGISTERS);
        return Math.round(ALPHA * REGISTERS * REGISTERS / sum);
    }

    private static double sigma(double share) {
        if (share == 1) return Double.POSITIVE_INFINITY;
        double power = share;
        double weight = 1;
        double sum = share;
        for (double before = Double.NaN; before != sum; weight *= 2) {
            power *= power;
            before = sum;
            sum += power * weight;
        }
        return sum;
    }

    private static double tau(double share) {
        if (share == 0 || share == 1) return 0;
        double root = share;
        double weight = 1;
        double sum = 1 - share;
        for (double before = Double.NaN; before != sum; ) {
            root = Math.sqrt(root);
            before = sum;
            weight /= 2;
            sum -= (1 - root) * (1 - root) * weight;
        }
        return sum / 3;
    }

    /// The count that a value says; negative if it says none.
    static long storedCount(byte[] value, int offset) {
        return lowestFirst(value, offset + 8, Long.BYTES);
    }

    // ---- The value ----

    /// The value: sparse if that is short, and it was not dense before.
    ///
    /// @param sparseBytesMax most bytes of sparse registers
    byte[] value(int sparseBytesMax) {
        byte[] sparse = isDense ? null : sparse(sparseBytesMax);
        return sparse == null ? dense() : sparse;
    }

    private static void putHeader(byte[] value, int encoding) {
        System.arraycopy(MAGIC, 0, value, 0, MAGIC.length);
        value[4] = (byte) encoding;
        value[COUNT_STATE] = (byte) 0x80;
    }

    private byte[] dense() {
        byte[] value = new byte[DENSE_BYTES];
        putHeader(value, DENSE);
        for (int i = 0, at = HEADER; i < REGISTERS; i += 4, at += 3) {
            int bits = registers[i] | registers[i + 1] << 6 | registers[i + 2] << 12 | registers[i + 3] << 18;
            value[at] = (byte) bits;
            value[at + 1] = (byte) (bits >> 8);
            value[at + 2] = (byte) (bits >> 16);
        }
        return value;
    }

    /// The value in sparse form; null if that is too long, or cannot say a register.
    private byte @Nullable [] sparse(int bytesMax) {
        byte[] value = new byte[HEADER + bytesMax + 2];
        putHeader(value, SPARSE);
        int end = HEADER;
        for (int from = 0; from < REGISTERS; ) {
            int height = registers[from];
            if (height > SPARSE_REGISTER_MAX || end > HEADER + bytesMax) return null;
            int last = height == 0 ? REGISTERS - 1 : Math.min(REGISTERS, from + EQUAL_RUN_MAX) - 1;
            int equal = Arrays.mismatch(registers, from, last, registers, from + 1, last + 1);
            int run = 1 + (equal < 0 ? last - from : equal);
            if (height > 0) {
                value[end++] = (byte) (0x80 | height - 1 << 2 | run - 1);
            } else if (run <= SHORT_RUN_MAX) {
                value[end++] = (byte) (run - 1);
            } else {
                value[end++] = (byte) (0x40 | run - 1 >> 8);
                value[end++] = (byte) (run - 1);
            }
            from += run;
        }
        return end > HEADER + bytesMax ? null : Arrays.copyOf(value, end);
    }

    /// The place of a register in a dense value: the register lies in the byte there and the one behind.
    static int placeOf(int index) {
        return HEADER + index * REGISTER_BITS / 8;
    }

    /// Raises a register of a dense value.
    ///
    /// @param two the byte at [#placeOf] and the one behind, if there is one
    /// @return whether that changed it
    static boolean raise(byte[] two, int index, int height) {
        int shift = index * REGISTER_BITS % 8;
        int bits = two[0] & 0xff | (two.length > 1 ? (two[1] & 0xff) << 8 : 0);
        if ((bits >> shift & REGISTER_MAX) >= height) return false;
        int raised = bits & ~(REGISTER_MAX << shift) | height << shift;
        two[0] = (byte) raised;
        if (two.length > 1) two[1] = (byte) (raised >> 8);
        return true;
    }
}
