package io.quorate.core.script;

import io.quorate.core.command.Refusal;
import io.quorate.core.rdb.FunctionDump;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;

/// The libraries of functions: the same on all nodes, each of which keeps them on its disk.
///
/// They change as a whole, and each change has a version: the later one wins everywhere. So of two changes at the same
/// time through different nodes, one may be lost.
public final class Libraries {
    private final Interpreter interpreter;
    private final BiPredicate<Long, byte[]> disk;
    private final Map<String, Library> byName = new TreeMap<>();
    private final Map<String, Library> byFunction = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    private long version;
    /// Libraries that another node or the disk has given, and that were not needed yet; null if there are none.
    private byte @Nullable [] unread;

    /// True if the disk has refused the last change.
    private boolean isUnsaved;

    /// @param disk keeps the libraries, given their version and their dump; false if it cannot
    public Libraries(Interpreter interpreter, BiPredicate<Long, byte[]> disk) {
        this.interpreter = interpreter;
        this.disk = disk;
    }

    // ---- All of them ----

    long version() {
        return version;
    }

    /// The payload of `FUNCTION DUMP`.
    byte[] dump() {
        return unread != null
                ? unread
                : FunctionDump.of(byName.values().stream().map(Library::source).toList());
    }

    /// Takes the libraries that the node has kept on its disk.
    public void recover(long itsVersion, byte[] dump) {
        version = itsVersion;
        unread = dump;
    }

    /// Takes the libraries of another node, if they are newer.
    void take(long itsVersion, byte[] dump) {
        if (itsVersion <= version) return;
        version = itsVersion;
        unread = dump;
        isUnsaved = true;
        save();
    }

    /// Writes the libraries to the disk, unless they are there.
    ///
    /// @return false if the disk has refused them
    public boolean save() {
        if (isUnsaved) isUnsaved = !disk.test(version, dump());
        return !isUnsaved;
    }

    private void read() {
        byte[] dump = unread;
        if (dump == null) return;
        unread = null;
        clear();
        for (byte[] source : FunctionDump.libraries(dump)) link(interpreter.load(Library.nameIn(source), source));
    }

    /// Gives the libraries a new version after a change.
    ///
    /// @param nowMillis the time, so that later changes win also over those of a node that was away
    /// @return false if the disk has refused them
    boolean commit(long nowMillis) {
        version = Math.max(version + 1, nowMillis);
        isUnsaved = true;
        return save();
    }

    // ---- Reading ----

    Collection<Library> all() {
        read();
        return Collections.unmodifiableCollection(byName.values());
    }

    /// The library that has a function; null if there is none.
    @Nullable
    Library withFunction(String function) {
        read();
        return byFunction.get(function);
    }

    /// Number of libraries.
    public int count() {
        return byName.size();
    }

    /// Number of functions in all libraries.
    public int functionCount() {
        return byFunction.size();
    }

    // ---- Changing ----

    /// Loads a library.
    ///
    /// @return its name
    /// @throws Refusal if it is invalid, or has the name of a library or a function that exists
    String load(byte[] source, boolean mayReplace) {
        read();
        String name = Library.nameIn(source);
        Library former = byName.get(name);
        if (former != null && !mayReplace) throw new Refusal("ERR Library '" + name + "' already exists");
        Library library = interpreter.load(name, source);
        for (String function : library.functions().keySet()) {
            Library its = byFunction.get(function);
            if (its == null || its.name().equals(name)) continue;
            interpreter.forget(library);
            throw new Refusal("ERR Function " + function + " already exists");
        }
        if (former != null) unlink(former);
        link(library);
        return name;
    }

    private void link(Library library) {
        byName.put(library.name(), library);
        for (String function : library.functions().keySet()) byFunction.put(function, library);
    }

    private void unlink(Library library) {
        byName.remove(library.name());
        library.functions().keySet().forEach(byFunction::remove);
        interpreter.forget(library);
    }

    void delete(String name) {
        read();
        Library library = byName.get(name);
        if (library == null) throw new Refusal("ERR Library not found");
        unlink(library);
    }

    void clear() {
        unread = null;
        List.copyOf(byName.values()).forEach(this::unlink);
    }

    /// Adds the libraries of a dump, all or none.
    ///
    /// @param isAlone whether all others are deleted
    /// @param replaces whether they replace libraries of the same names
    void restore(List<byte[]> sources, boolean isAlone, boolean replaces) {
        byte[] before = dump();
        try {
            if (isAlone) clear();
            for (byte[] source : sources) {
                String name = Library.nameIn(source);
                if (!replaces && byName.containsKey(name)) {
                    throw new Refusal("ERR Library " + name + " already exists");
                }
                load(source, replaces);
            }
        } catch (Refusal refused) {
            unread = before;
            throw refused;
        }
    }
}
