package io.quorate.cli.migration;

import io.quorate.cli.migration.Ledger.Presence;
import io.quorate.server.client.RespClient;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Copies the libraries of functions. They replace libraries of the same names; others stay.
final class LibraryCopy implements Ledger.Judge {
    private final Target target;
    private final Dropped dropped;
    /// The code of the source's libraries, by name.
    private final Map<String, String> libraries;

    private LibraryCopy(Target target, Dropped dropped, Map<String, String> libraries) {
        this.target = target;
        this.dropped = dropped;
        this.libraries = libraries;
    }

    /// @param ledger null if none can be kept
    /// @return false if the target has refused a library, or keeps one that the source has dropped
    static boolean run(RespClient source, Target target, @Nullable Ledger ledger, Dropped dropped, PrintWriter out)
            throws IOException {
        Object answer = source.ask("FUNCTION", "LIST", "WITHCODE");
        if (!(answer instanceof List<?> listed)) {
            // A server before Redis 7 has no functions. A hosted one may not allow the command.
            if (answer instanceof RespClient.Refused(String why) && !why.startsWith("ERR unknown command")) {
                out.println("libraries of functions were not copied, if there are any: the source says " + why);
            }
            return true;
        }
        var copy = new LibraryCopy(target, dropped, byName(listed));
        if (ledger != null) {
            if (ledger.isOfStranger(copy)) dropped.doubt();
            ledger.add(copy.libraries.entrySet().stream()
                    .map(library -> copied(library.getKey(), library.getValue()))
                    .toList());
            ledger.review(copy); // first: a function may have moved to another library
        }
        boolean areAllCopied = copy.load(out);
        return dropped.sumUp() && areAllCopied;
    }

    private boolean load(PrintWriter out) throws IOException {
        int copied = 0;
        for (Map.Entry<String, String> library : libraries.entrySet()) {
            if (target.ask("FUNCTION", "LOAD", "REPLACE", library.getValue())
                    instanceof RespClient.Refused(String why)) {
                out.println("library " + library.getKey() + " was not copied: " + why);
            } else {
                copied++;
            }
        }
        if (copied > 0) out.println("copied " + copied + (copied == 1 ? " library" : " libraries") + " of functions");
        return copied == libraries.size();
    }

    private static Copied copied(String name, String code) {
        return new Copied(name, new Digest().add(code).take(), code.length());
    }

    @Override
    public List<Presence> atSource(List<String> names) {
        return names.stream()
                .map(name -> libraries.containsKey(name) ? Presence.THERE : Presence.DROPPED)
                .toList();
    }

    @Override
    public List<Copied> remaining(List<List<Copied>> gone) throws IOException {
        Object answer = target.ask("FUNCTION", "LIST", "WITHCODE");
        if (!(answer instanceof List<?> listed))
            throw new MigrationException(target + " refused FUNCTION LIST: " + answer);
        List<Copied> remaining = new ArrayList<>();
        for (Map.Entry<String, String> library : byName(listed).entrySet()) {
            Copied here = copied(library.getKey(), library.getValue());
            if (gone.stream().noneMatch(values -> values.contains(here))) continue;
            String name = "library " + here.key();
            if (!dropped.isPruning()) {
                dropped.remains(name);
                remaining.add(here);
            } else if (target.ask("FUNCTION", "DELETE", here.key()) instanceof RespClient.Refused(String why)) {
                dropped.remains(name, why);
                remaining.add(here);
            } else {
                dropped.deleted(name);
            }
        }
        return remaining;
    }

    /// @param listed the reply to `FUNCTION LIST WITHCODE`
    private static Map<String, String> byName(List<?> listed) throws MigrationException {
        Map<String, String> codes = new LinkedHashMap<>();
        for (Object library : listed) {
            codes.put(field((List<?>) library, "library_name"), field((List<?>) library, "library_code"));
        }
        return codes;
    }

    /// @param fields names and values in turn
    private static String field(List<?> fields, String name) throws MigrationException {
        for (int i = 0; i + 1 < fields.size(); i += 2) {
            if (name.equals(fields.get(i)) && fields.get(i + 1) instanceof String value) return value;
        }
        throw new MigrationException("the reply to FUNCTION LIST has no " + name);
    }
}
