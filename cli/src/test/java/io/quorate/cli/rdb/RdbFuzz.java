package io.quorate.cli.rdb;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;

/// For `./quorate fuzz rdb`: any bytes are read as an RDB file with commands behind it, or named as damaged.
public final class RdbFuzz {
    private RdbFuzz() {}

    public static void fuzzerTestOneInput(byte[] body) throws IOException {
        var file = new ByteArrayOutputStream();
        file.writeBytes("REDIS0014".getBytes(StandardCharsets.US_ASCII));
        file.writeBytes(body);
        // Passing over values and reading them must agree on where they end.
        long passed = read(file.toByteArray(), false);
        long taken = read(file.toByteArray(), true);
        if (passed != taken) throw new AssertionError(passed + " bytes are passed, but " + taken + " read");
    }

    /// @return the number of bytes; -1 if they are damaged
    static long read(byte[] file, boolean wantsValues) throws IOException {
        var input = new Input(new ByteArrayInputStream(file));
        try {
            new RdbReader(input, _ -> wantsValues).read(Path.of(System.getProperty("java.io.tmpdir")));
            for (var commands = new CommandReader(input, 0); input.peek() >= 0; ) commands.next();
            return input.position();
        } catch (DamageException _) {
            return -1;
        }
    }
}
