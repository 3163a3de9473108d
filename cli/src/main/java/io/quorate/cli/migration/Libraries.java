package io.quorate.cli.migration;

import io.quorate.server.client.RespClient;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// The libraries of functions at a target. As with keys, those that clients have written stay.
record Libraries(Target target, Ledger ledger) {
    private static final Pattern NAME = Pattern.compile("(?i)name=[\"']?(\\w+)");

    /// The name in a library's first line.
    static String nameOf(String code) {
        Matcher name = NAME.matcher(code);
        return name.find() ? name.group(1) : "";
    }

    /// The code of each library by its name.
    ///
    /// @param listed the reply to `FUNCTION LIST WITHCODE`
    static SortedMap<String, String> byName(List<?> listed) {
        SortedMap<String, String> codes = new TreeMap<>();
        for (Object library : listed) {
            codes.put((String) Export.field((List<?>) library, "library_name"), (String)
                    Export.field((List<?>) library, "library_code"));
        }
        return codes;
    }

    private SortedMap<String, String> all() throws IOException {
        Object reply = target.ask("FUNCTION", "LIST", "WITHCODE");
        if (reply instanceof List<?> listed) return byName(listed);
        throw new MigrationException(target + " refused FUNCTION LIST: " + reply);
    }

    Content here(String name) throws IOException {
        String code = all().get(name);
        return code == null ? Content.ABSENT : Content.ofCode(code);
    }

    /// @return false if a library of that name is kept, because a client has written or deleted it
    boolean put(String code, Leftovers leftovers) throws IOException {
        String name = nameOf(code);
        Content wanted = Content.ofCode(code);
        Content here = here(name);
        ledger.confirm(Ledger.LIBRARIES, "", Content.UNKNOWN); // see dropped()
        if (!here.equals(wanted)) {
            if (!ledger.mayReplace(Ledger.LIBRARIES, name, here)) return false;
            Object reply = change(name, here, wanted, "FUNCTION", "LOAD", "REPLACE", code);
            if (reply instanceof RespClient.Refused(String why)) leftovers.addOther(why, "library " + name);
            return reply != null;
        }
        ledger.confirm(Ledger.LIBRARIES, name, wanted);
        return true;
    }

    /// Changes a library that is expected in a former state. No command does that on a condition, so the
    /// transaction also lists the library, and a client's change since the check is restored.
    ///
    /// @return the reply to the request; null if the library is kept
    private @Nullable Object change(String name, Content former, Content next, String... request) throws IOException {
        // If the import is killed now, the former state counts as a client's change, which is safe.
        ledger.confirm(Ledger.LIBRARIES, name, next);
        String[] listing = {"FUNCTION", "LIST", "LIBRARYNAME", name, "WITHCODE"};
        for (long began = System.nanoTime(); ; ) {
            try {
                Object reply = target.transact(List.of(listing, request));
                if (reply instanceof List<?> replies && replies.getFirst() instanceof List<?> listed) {
                    String code = byName(listed).get(name);
                    Content found = code == null ? Content.ABSENT : Content.ofCode(code);
                    if (found.equals(next)) return "OK"; // by an earlier attempt
                    boolean isKept = !found.equals(former) && !ledger.isOverwriting();
                    if (isKept) restore(name, code);
                    reply = isKept ? null : replies.getLast();
                }
                if (reply == null || reply instanceof RespClient.Refused)
                    ledger.confirm(Ledger.LIBRARIES, name, former);
                return reply;
            } catch (Target.BrokenOffException broken) {
                target.await(began, String.valueOf(broken.getMessage()));
            }
        }
    }

    /// @param code null if the client has deleted the library
    private void restore(String name, @Nullable String code) throws IOException {
        if (code == null) target.ask("FUNCTION", "DELETE", name);
        else if (target.ask("FUNCTION", "LOAD", "REPLACE", code) instanceof RespClient.Refused(String why))
            throw new MigrationException(
                    "a client has just changed library " + name + ", and must load it again: " + why);
    }

    /// The untouched libraries that came from this source, and that it has dropped.
    List<String> dropped(Predicate<String> isDropped) throws IOException {
        List<String> names = new ArrayList<>();
        // An import without libraries needs no right to list them.
        if (!ledger.hasValue(Ledger.LIBRARIES, "")) return names;
        for (var library : all().entrySet()) {
            String name = library.getKey();
            if (isDropped.test(name)
                    && ledger.isFromSource(Ledger.LIBRARIES, name)
                    && ledger.isUntouched(Ledger.LIBRARIES, name, Content.ofCode(library.getValue()))) names.add(name);
        }
        return names;
    }

    /// Deletes the libraries of [#dropped].
    ///
    /// @return their names
    List<String> prune(Predicate<String> isDropped) throws IOException {
        List<String> deleted = new ArrayList<>();
        for (String name : dropped(isDropped)) {
            Content here = here(name);
            if (ledger.isUntouched(Ledger.LIBRARIES, name, here)
                    && "OK".equals(change(name, here, Content.ABSENT, "FUNCTION", "DELETE", name))) deleted.add(name);
        }
        return deleted;
    }
}
