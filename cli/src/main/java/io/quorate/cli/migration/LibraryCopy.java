package io.quorate.cli.migration;

import io.quorate.server.client.RespClient;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.List;

/// Copies the libraries of functions. They replace libraries of the same names; others stay.
final class LibraryCopy {
    private LibraryCopy() {}

    /// @return false if the target has refused a library
    static boolean run(RespClient source, Target target, PrintWriter out) throws IOException {
        Object answer = source.ask("FUNCTION", "LIST", "WITHCODE");
        if (!(answer instanceof List<?> libraries)) {
            // A server before Redis 7 has no functions. A hosted one may not allow the command.
            if (answer instanceof RespClient.Refused(String why) && !why.startsWith("ERR unknown command")) {
                out.println("libraries of functions were not copied, if there are any: the source says " + why);
            }
            return true;
        }
        int copied = 0;
        for (Object library : libraries) {
            List<?> fields = (List<?>) library;
            Object loaded = target.ask("FUNCTION", "LOAD", "REPLACE", field(fields, "library_code"));
            if (loaded instanceof RespClient.Refused(String why)) {
                out.println("library " + field(fields, "library_name") + " was not copied: " + why);
            } else {
                copied++;
            }
        }
        if (copied > 0) out.println("copied " + copied + (copied == 1 ? " library" : " libraries") + " of functions");
        return copied == libraries.size();
    }

    /// @param fields names and values in turn
    private static String field(List<?> fields, String name) throws MigrationException {
        for (int i = 0; i + 1 < fields.size(); i += 2) {
            if (name.equals(fields.get(i)) && fields.get(i + 1) instanceof String value) return value;
        }
        throw new MigrationException("the source's reply to FUNCTION LIST has no " + name);
    }
}
