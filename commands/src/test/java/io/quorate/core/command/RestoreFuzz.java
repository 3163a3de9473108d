package io.quorate.core.command;

import io.quorate.core.rdb.Payloads;
import io.quorate.core.wire.ByteSink;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;

/// The entry point of a fuzzer, which takes random bytes for a value in Redis's form: `RESTORE` must refuse them, or
/// create a value that can be dumped and restored without a change.
public final class RestoreFuzz {
    private static final long VALUE_BYTES_MAX = 1 << 20;
    /// A runner keeps the rows of old values, and creating a runner costs more than a command.
    private static final int RUNS_OF_A_RUNNER = 1_000;
    /// In place of a type that no server has.
    public static final byte STREAM = (byte) 0xfe;
    /// As [#STREAM], for the consumer groups.
    public static final byte GROUPS = (byte) 0xfd;

    private static CommandRunner runner = runner();
    private static int runs;

    private RestoreFuzz() {}

    private static CommandRunner runner() {
        return new CommandRunner(CommandRunner.Where.STORE, VALUE_BYTES_MAX);
    }

    /// @param input type and value, without the version and the checksum, which are added; or [#STREAM] and the
    ///     elements of a stream's node; or [#GROUPS] and all that follows the last id of a stream without entries
    public static void fuzzerTestOneInput(byte[] input) {
        if (input.length == 0) return;
        byte[] data = switch (input[0]) {
            case STREAM -> stream(input);
            case GROUPS -> groups(input);
            default -> input;
        };
        if (++runs % RUNS_OF_A_RUNNER == 0) runner = runner();
        Reply reply = restore(Payloads.of(data));
        if (!reply.equals(Reply.OK)) {
            String refusal = Transcript.print(reply);
            if (!refusal.startsWith("(error) ERR Bad data format")) throw new AssertionError(refusal);
            return;
        }
        byte[] dumped = dump();
        if (!restore(dumped).equals(Reply.OK)) throw new AssertionError("a dumped value cannot be restored");
        if (!Arrays.equals(dump(), dumped)) throw new AssertionError("a value changes when it is dumped and restored");
    }

    /// A stream with one node, whose lengths and ids are right, so that random bytes reach its entries.
    private static byte[] stream(byte[] input) {
        var sink = new ByteSink(input.length + 64);
        sink.putBytes(HexFormat.of().parseHex("0f01" + "10" + "0000000000000001" + "0000000000000001"));
        int length = Integer.BYTES + Short.BYTES + input.length;
        sink.putByte(0x80); // a length of 32 bits
        sink.putInt(length);
        sink.putInt(Integer.reverseBytes(length));
        sink.putShort(0);
        sink.putBytes(input, 1, input.length - 1);
        sink.putBytes(HexFormat.of().parseHex("ff" + "01" + "81ffffffffffffffff" + "81ffffffffffffffff" + "00"));
        return sink.toByteArray();
    }

    /// A stream without entries, so that random bytes reach its groups, their pending entries and their consumers.
    private static byte[] groups(byte[] input) {
        var sink = new ByteSink(input.length + 8);
        sink.putBytes(HexFormat.of().parseHex("0f" + "00" + "00" + "05" + "00"));
        sink.putBytes(input, 1, input.length - 1);
        return sink.toByteArray();
    }

    /// The value that the last input has left.
    public static Reply left(String... command) {
        byte[][] bytes = new byte[command.length][];
        for (int i = 0; i < bytes.length; i++) bytes[i] = bytes(command[i]);
        return runner.run(bytes);
    }

    private static Reply restore(byte[] payload) {
        return runner.run(bytes("RESTORE"), bytes("k"), bytes("0"), payload, bytes("REPLACE"));
    }

    private static byte[] dump() {
        var bulk = (Reply.Bulk) runner.run(bytes("DUMP"), bytes("k"));
        return Arrays.copyOfRange(bulk.bytes(), bulk.offset(), bulk.offset() + bulk.length());
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.ISO_8859_1);
    }
}
