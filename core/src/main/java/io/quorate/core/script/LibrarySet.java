package io.quorate.core.script;

import io.quorate.core.command.Refusal;
import io.quorate.core.rdb.FunctionDump;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Libraries of functions: those of a node, or a draft on which a change is tried.
///
/// A library that has come from the disk or from another node is loaded into the interpreter when it is first needed.
/// A draft shares the loaded libraries of its origin, so a library that no change concerns keeps its variables.
final class LibrarySet {
    private final Interpreter interpreter;
    private final SortedMap<String, byte[]> sources = new TreeMap<>();
    /// Invariant: each has the very array that [#sources] has under its name.
    private final SortedMap<String, Library> loaded = new TreeMap<>();

    private final Map<String, Library> byFunction = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    /// The libraries that this set has loaded or inherited, and that the interpreter has not forgotten.
    private final List<Library> owned = new ArrayList<>();

    private boolean isChanged;

    LibrarySet(Interpreter interpreter) {
        this.interpreter = interpreter;
    }

    // ---- Drafts ----

    /// A set with the given sources. It ends with [#succeed] or [#discard], before this set is used again.
    @SuppressWarnings("ReferenceEquality") // a library that is loaded again has another array
    LibrarySet draft(SortedMap<String, byte[]> itsSources) {
        var draft = new LibrarySet(interpreter);
        draft.sources.putAll(itsSources);
        for (Library library : loaded.values()) {
            if (itsSources.get(library.name()) == library.source()) draft.link(library);
        }
        return draft;
    }

    /// Makes this draft the successor of its origin.
    @SuppressWarnings("ReferenceEquality") // two loads of one source are two libraries
    void succeed(LibrarySet origin) {
        owned.addAll(origin.owned);
        owned.removeIf(library -> {
            boolean isGone = loaded.get(library.name()) != library;
            if (isGone) interpreter.forget(library);
            return isGone;
        });
    }

    /// Frees the libraries that only this draft has loaded.
    void discard() {
        owned.forEach(interpreter::forget);
    }

    /// True if a command has changed this draft.
    boolean isChanged() {
        return isChanged;
    }

    // ---- Reading ----

    /// The sources by name; the arrays are not to be modified.
    SortedMap<String, byte[]> sources() {
        return Collections.unmodifiableSortedMap(sources);
    }

    /// The payload of `FUNCTION DUMP`.
    byte[] dump() {
        return FunctionDump.of(sources.values());
    }

    /// @throws Refusal if a library cannot be loaded
    Collection<Library> all() {
        Refusal failure = loadRest();
        if (failure != null) throw failure;
        return Collections.unmodifiableCollection(loaded.values());
    }

    /// The library that has a function; null if there is none.
    ///
    /// @throws Refusal if the function may be in a library that cannot be loaded
    @Nullable
    Library withFunction(String function) {
        Library known = byFunction.get(function);
        if (known != null) return known;
        Refusal failure = loadRest();
        Library library = byFunction.get(function);
        if (library == null && failure != null) throw failure;
        return library;
    }

    /// Number of functions in the libraries that are loaded.
    int functionCount() {
        return byFunction.size();
    }

    /// Loads the libraries that were not needed so far. One that fails, as by the time limit on a busy machine, is
    /// tried again the next time.
    ///
    /// @return the last failure; null if all are loaded
    @Nullable
    Refusal loadRest() {
        if (loaded.size() == sources.size()) return null;
        Refusal failure = null;
        for (Map.Entry<String, byte[]> each : sources.entrySet()) {
            try {
                if (!loaded.containsKey(each.getKey())) link(compile(each.getKey(), each.getValue()));
            } catch (Refusal refusal) {
                failure = refusal;
            }
        }
        return failure;
    }

    // ---- Changing. After a refusal the set is as before. ----

    /// Loads a library.
    ///
    /// @return its name
    /// @throws Refusal if it is invalid, or has the name of a library or a function that exists
    String load(byte[] source, boolean mayReplace) {
        String name = Library.nameIn(source);
        if (sources.containsKey(name) && !mayReplace) throw new Refusal("ERR Library '" + name + "' already exists");
        loadRest();
        Library library = compile(name, source);
        for (String function : library.functions().keySet()) {
            Library its = byFunction.get(function);
            if (its != null && !its.name().equals(name)) {
                throw new Refusal("ERR Function " + function + " already exists");
            }
        }
        remove(name);
        sources.put(name, source);
        link(library);
        return name;
    }

    void delete(String name) {
        if (!sources.containsKey(name)) throw new Refusal("ERR Library not found");
        remove(name);
    }

    void clear() {
        List.copyOf(sources.keySet()).forEach(this::remove);
    }

    /// Adds the libraries of a dump, all or none.
    ///
    /// @param isAlone whether all others are deleted
    /// @param replaces whether they replace libraries of the same names
    void restore(List<byte[]> restored, boolean isAlone, boolean replaces) {
        LibrarySet before = draft(sources);
        boolean wasChanged = isChanged;
        try {
            if (isAlone) clear();
            for (byte[] source : restored) {
                String name = Library.nameIn(source);
                if (!replaces && sources.containsKey(name)) {
                    throw new Refusal("ERR Library " + name + " already exists");
                }
                load(source, replaces);
            }
        } catch (Refusal refused) {
            clear();
            sources.putAll(before.sources);
            before.loaded.values().forEach(this::link);
            isChanged = wasChanged;
            throw refused;
        }
    }

    private Library compile(String name, byte[] source) {
        Library library = interpreter.load(name, source);
        owned.add(library);
        return library;
    }

    private void link(Library library) {
        loaded.put(library.name(), library);
        for (String function : library.functions().keySet()) byFunction.put(function, library);
    }

    private void remove(String name) {
        isChanged = true;
        sources.remove(name);
        Library library = loaded.remove(name);
        if (library != null) library.functions().keySet().forEach(byFunction::remove);
    }
}
