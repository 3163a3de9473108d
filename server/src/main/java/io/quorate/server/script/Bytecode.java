package io.quorate.server.script;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Set;
import java.util.TreeSet;

/// Compiled code of Lua 5.1, with a write barrier before each instruction that sets a field of a table.
///
/// Lua has no hook for a write to a field that exists. So `t[k] = v` becomes this, in three new registers:
///
///     local note = WATCHED[t]
///     if note then note(t, k) end
///     t[k] = v
///
/// Lines and names stay as they are, and so do the texts of errors. The input is Lua's own dump of code that it has
/// just compiled, on a little-endian machine with 64 bits.
///
/// @see <a href="https://www.lua.org/source/5.1/lopcodes.h.html">Lua 5.1, the instructions</a>
/// @see <a href="https://www.lua.org/source/5.1/ldump.c.html">Lua 5.1, the format of a dump</a>
final class Bytecode {
    /// Name of the global that a barrier reads. No identifier is like it.
    static final String WATCHED = "(watched)";

    // instruction, from the highest bit:  | B 9 | C 9 | A 8 | operation 6 |  or  | Bx 18 | A 8 | operation 6 |
    private static final int A = 6;
    private static final int C = 14;
    private static final int B = 23;
    private static final int BX_MAX = (1 << 18) - 1;
    /// A jump's distance is its Bx minus this.
    private static final int JUMP_MAX = BX_MAX >> 1;
    /// Set in B or C if the rest is the number of a constant, and not of a register.
    private static final int CONSTANT = 1 << 8;

    private static final int MOVE = 0;
    private static final int LOADK = 1;
    private static final int GETGLOBAL = 5;
    private static final int GETTABLE = 6;
    private static final int SETUPVAL = 8;
    private static final int SETTABLE = 9;
    private static final int JMP = 22;
    private static final int TEST = 26;
    private static final int CALL = 28;
    private static final int FORLOOP = 31;
    private static final int FORPREP = 32;
    private static final int SETLIST = 34;

    private static final int HEADER_BYTES = 12;
    /// Two line numbers, the counts of upvalues and parameters, and the flags for `...`.
    private static final int SIGNATURE_BYTES = 11;

    private static final int REGISTERS_MAX = 250;
    private static final int BARRIER_REGISTERS = 3;
    private static final int BARRIER_INSTRUCTIONS = 7;

    private final ByteBuffer in;
    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private final Set<String> assigned = new TreeSet<>();
    private boolean isComplete = true;

    /// @param dump the result of `string.dump`
    Bytecode(byte[] dump) {
        in = ByteBuffer.wrap(dump).order(ByteOrder.LITTLE_ENDIAN);
        copy(HEADER_BYTES);
        copyFunction();
    }

    /// The dump with barriers.
    byte[] withBarriers() {
        return out.toByteArray();
    }

    /// Names of the upvalues that some function assigns to.
    Set<String> assigned() {
        return assigned;
    }

    /// False if a function is so near to Lua's limits that it got no barriers.
    boolean isComplete() {
        return isComplete;
    }

    private void copyFunction() {
        copyString();
        copy(SIGNATURE_BYTES);
        int registers = Byte.toUnsignedInt(in.get());
        int[] code = new int[in.getInt()];
        for (int i = 0; i < code.length; i++) code[i] = in.getInt();
        int constants = in.getInt();
        int[] operations = operations(code);
        int[] places = places(operations, BARRIER_INSTRUCTIONS);
        boolean hasBarriers = places[code.length] > code.length;
        if (hasBarriers && !fits(code, operations, places, registers, constants)) {
            isComplete = false;
            hasBarriers = false;
            places = places(operations, 0);
        }
        out.write(hasBarriers ? registers + BARRIER_REGISTERS : registers);
        putInt(places[code.length]);
        BitSet setUpvalues = new BitSet();
        for (int i = 0; i < code.length; i++) {
            if (operations[i] == SETUPVAL) setUpvalues.set(code[i] >>> B);
            if (operations[i] == SETTABLE && hasBarriers) putBarrier(code[i], registers, constants);
            putInt(
                    isJump(operations[i])
                            ? code[i] & (1 << C) - 1 | distance(code, i, places) + JUMP_MAX << C
                            : code[i]);
        }
        copyConstants(constants, hasBarriers);
        for (int left = copyInt(); left > 0; left--) copyFunction();
        copyLinesAndLocals(places);
        for (int i = 0, count = copyInt(); i < count; i++) {
            byte[] name = copyString();
            if (setUpvalues.get(i)) assigned.add(new String(name, StandardCharsets.US_ASCII));
        }
    }

    // ---- Instructions ----

    /// The operation of each instruction; -1 for the plain number that follows the `SETLIST` of a long list.
    private static int[] operations(int[] code) {
        int[] operations = new int[code.length];
        for (int i = 0; i < code.length; i++) {
            boolean isNumber = i > 0 && operations[i - 1] == SETLIST && (code[i - 1] >>> C & 0x1FF) == 0;
            operations[i] = isNumber ? -1 : code[i] & (1 << A) - 1;
        }
        return operations;
    }

    /// The new place of each instruction, or of its barrier, and last the new length.
    private static int[] places(int[] operations, int barrierLength) {
        int[] places = new int[operations.length + 1];
        for (int i = 0; i < operations.length; i++) {
            places[i + 1] = places[i] + 1 + (operations[i] == SETTABLE ? barrierLength : 0);
        }
        return places;
    }

    private static boolean fits(int[] code, int[] operations, int[] places, int registers, int constants) {
        for (int i = 0; i < code.length; i++) {
            if (isJump(operations[i]) && Math.abs(distance(code, i, places)) > JUMP_MAX) return false;
        }
        return registers + BARRIER_REGISTERS <= REGISTERS_MAX && constants < BX_MAX;
    }

    private static boolean isJump(int operation) {
        return operation == JMP || operation == FORLOOP || operation == FORPREP;
    }

    /// The new distance of a jump.
    private static int distance(int[] code, int jump, int[] places) {
        int target = jump + 1 + (code[jump] >>> C) - JUMP_MAX;
        return places[target] - places[jump + 1];
    }

    /// @param free the first of the new registers
    /// @param name number of the constant with the text [#WATCHED]
    private void putBarrier(int setTable, int free, int name) {
        int table = setTable >>> A & 0xFF;
        int key = setTable >>> B;
        putInt(GETGLOBAL | free << A | name << C);
        putInt(GETTABLE | free << A | free << B | table << C);
        putInt(TEST | free << A);
        putInt(JMP | JUMP_MAX + 3 << C); // behind the call
        putInt(MOVE | free + 1 << A | table << B);
        putInt(key < CONSTANT ? MOVE | free + 2 << A | key << B : LOADK | free + 2 << A | key - CONSTANT << C);
        putInt(CALL | free << A | 3 << B | 1 << C); // two arguments, no result
    }

    // ---- The rest of a function ----

    private void copyConstants(int count, boolean addsName) {
        putInt(addsName ? count + 1 : count);
        for (int i = 0; i < count; i++) {
            byte type = in.get();
            out.write(type);
            if (type == Lua.BOOLEAN) copy(1);
            else if (type == Lua.NUMBER) copy(Double.BYTES);
            else if (type == Lua.STRING) copyString();
        }
        if (!addsName) return;
        out.write(Lua.STRING);
        putInt(WATCHED.length() + 1);
        putInt(0); // the upper half of the length
        out.writeBytes(WATCHED.getBytes(StandardCharsets.US_ASCII));
        out.write(0);
    }

    private void copyLinesAndLocals(int[] places) {
        int count = in.getInt();
        putInt(places[count]);
        for (int i = 0; i < count; i++) {
            int line = in.getInt();
            for (int place = places[i]; place < places[i + 1]; place++) putInt(line);
        }
        for (int left = copyInt(); left > 0; left--) {
            copyString();
            putInt(places[in.getInt()]); // the variable's first instruction
            putInt(places[in.getInt()]); // the one behind its last
        }
    }

    /// Copies a string, and returns it without its closing byte of 0.
    private byte[] copyString() {
        int length = Math.toIntExact(in.getLong(in.position()));
        int begin = in.position() + Long.BYTES;
        copy(Long.BYTES + length);
        return Arrays.copyOfRange(in.array(), begin, begin + Math.max(0, length - 1));
    }

    private int copyInt() {
        int value = in.getInt();
        putInt(value);
        return value;
    }

    private void copy(int bytes) {
        out.write(in.array(), in.position(), bytes);
        in.position(in.position() + bytes);
    }

    private void putInt(int value) {
        for (int shift = 0; shift < Integer.SIZE; shift += Byte.SIZE) out.write(value >>> shift);
    }
}
