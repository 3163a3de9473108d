package io.quorate.cli;

import java.io.PrintWriter;
import java.io.StringWriter;

/// The outcome of a command that has run in this process.
record Run(int status, String out, String err) {
    static Run of(String... args) {
        var out = new StringWriter();
        var err = new StringWriter();
        int status = Main.commandLine(args)
                .setOut(new PrintWriter(out, true))
                .setErr(new PrintWriter(err, true))
                .execute(args);
        return new Run(status, out.toString(), err.toString());
    }
}
