package io.quorate.server.script;

import io.quorate.core.command.CutShort;
import io.quorate.core.command.Reply;
import io.quorate.core.script.Calls;
import io.quorate.core.script.Library;
import io.quorate.core.script.Outcome;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The libraries that keep variables between calls. They share one interpreter, which short and long runs use in turn.
///
/// The changes of a run stay in the [Journal] until the next run begins, which keeps or undoes them. While a long run
/// is open, other calls are cut short, and so wait for its end.
///
/// Methods are called on the shard's thread, or in a turn of a long script.
final class StatefulLibraries {
    /// A library as the interpreter has it.
    private static final class Loaded {
        /// Null until the first call: a long run may have the interpreter when the library arrives.
        @Nullable
        Library own;
        /// True if the journal may miss changes. Calls then begin as long runs, so that none is dropped for its time.
        volatile boolean hasHiddenState;
    }

    /// The changes of one run.
    private static final class Changes {
        /// Null once the run has counted.
        volatile @Nullable Outcome undecided;
    }

    private final Supplier<LuaInterpreter> maker;
    private final IdentityHashMap<Library, Loaded> libraries = new IdentityHashMap<>();
    private final Queue<Loaded> forgotten = new ConcurrentLinkedQueue<>();
    /// The changes of the run that has begun last.
    private Changes latest = new Changes();

    /// Guards the fields below. The shard's thread never waits for it: the holder may wait for a turn.
    private final ReentrantLock lock = new ReentrantLock();

    private @Nullable LuaInterpreter interpreter;
    /// The changes that the journal holds.
    private Changes logged = latest;

    /// @param maker makes an interpreter whose journal is on
    StatefulLibraries(Supplier<LuaInterpreter> maker) {
        this.maker = maker;
    }

    void add(Library library) {
        libraries.put(library, new Loaded());
    }

    boolean has(Library library) {
        return libraries.containsKey(library);
    }

    /// Forgets a library, if it is one of these.
    void forget(Library library) {
        Loaded loaded = libraries.remove(library);
        if (loaded == null) return;
        forgotten.add(loaded);
        if (!lock.tryLock()) return;
        try {
            release();
        } finally {
            lock.unlock();
        }
    }

    /// Runs a function on the shard's thread, within a limit.
    Reply call(Library library, String function, List<byte[]> keys, List<byte[]> arguments, Calls calls, Limit limit) {
        Loaded loaded = Objects.requireNonNull(libraries.get(library));
        Outcome former = latest.undecided;
        if (loaded.hasHiddenState || former != null && former.isOpen() || !lock.tryLock()) throw new CutShort();
        try {
            begin(changesOf(calls.outcome()), library, loaded).limit(limit);
            return run(loaded, function, keys, arguments, calls);
        } finally {
            lock.unlock();
        }
    }

    /// Runs a function beside the shard's thread.
    Reply call(
            Library library,
            String function,
            List<byte[]> keys,
            List<byte[]> arguments,
            Calls calls,
            LongScripts.Work work) {
        Loaded loaded = Objects.requireNonNull(libraries.get(library));
        Changes changes = changesOf(calls.outcome());
        return work.beside(() -> {
            lock.lock(); // a run that was cut short may not have ended yet
            try {
                if (work.isCut()) throw new CutShort(); // the journal may hold the changes of a later run
                begin(changes, library, loaded).limit(work.limit());
                return run(loaded, function, keys, arguments, work.inTurns(calls));
            } finally {
                lock.unlock();
            }
        });
    }

    /// Gives the interpreter's memory back. After the shard's thread has ended, and the long script was cut short.
    void close() {
        lock.lock();
        try {
            if (interpreter != null) interpreter.close();
            interpreter = null;
        } finally {
            lock.unlock();
        }
    }

    private Changes changesOf(Outcome outcome) {
        Outcome former = latest.undecided;
        if (former == null || !former.isOfSameRun(outcome)) {
            latest = new Changes();
            latest.undecided = outcome;
        }
        Changes changes = latest;
        outcome.ifCounted(() -> changes.undecided = null);
        return changes;
    }

    /// Settles the changes of the run before, and loads the library if this is its first call.
    @SuppressWarnings("ReferenceEquality") // the same run
    private LuaInterpreter begin(Changes changes, Library library, Loaded loaded) {
        LuaInterpreter lua = interpreter == null ? maker.get() : interpreter;
        interpreter = lua;
        if (logged != changes) lua.journal().settle(logged.undecided == null);
        logged = changes;
        if (loaded.own == null) {
            lua.limit((_, _) -> null); // the same code has ended in time once
            loaded.own = lua.load(library.name(), library.source());
            loaded.hasHiddenState = lua.journal().hasFoundHiddenState();
        }
        return lua;
    }

    private Reply run(Loaded loaded, String function, List<byte[]> keys, List<byte[]> arguments, Calls calls) {
        LuaInterpreter lua = Objects.requireNonNull(interpreter);
        try {
            return lua.call(Objects.requireNonNull(loaded.own), function, keys, arguments, calls);
        } finally {
            if (lua.journal().hasFoundHiddenState()) loaded.hasHiddenState = true;
            release();
        }
    }

    private void release() {
        for (Loaded loaded = forgotten.poll(); loaded != null; loaded = forgotten.poll()) {
            if (interpreter != null && loaded.own != null) interpreter.forget(loaded.own);
        }
    }
}
