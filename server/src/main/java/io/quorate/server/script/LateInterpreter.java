package io.quorate.server.script;

import io.quorate.core.command.Refusal;
import io.quorate.core.command.Reply;
import io.quorate.core.script.Calls;
import io.quorate.core.script.Interpreter;
import io.quorate.core.script.Library;
import io.quorate.core.script.Script;
import io.quorate.server.log.NodeLog;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;

/// The Lua interpreter, made on a thread of its own: loading and linking the library takes some hundred milliseconds.
/// A script that comes earlier waits.
public final class LateInterpreter implements Interpreter {
    /// Longest run of a library's code, which only registers its functions. As in Redis.
    private static final Limit LOADING = Limit.of(Duration.ofMillis(500));

    private final FutureTask<LuaInterpreter> made;
    private final StatefulLibraries stateful;

    /// @param data the node's data folder: see [LuaBinary#load]
    public LateInterpreter(Path data, ScriptBounds bounds) {
        made = new FutureTask<>(() -> {
            LuaBinary.load(data);
            return bounds.newInterpreter(false);
        });
        stateful = new StatefulLibraries(() -> bounds.newInterpreter(true));
    }

    /// Begins to make the interpreter.
    public void begin() {
        Thread.ofPlatform().daemon().name("scripts").start(made);
    }

    /// Gives the interpreter's memory back. After the shard's thread has ended.
    public void close() {
        stateful.close();
        if (made.cancel(false)) return;
        try {
            made.get().close();
        } catch (ExecutionException | InterruptedException unmade) {
            // There is nothing to give back.
        }
    }

    private LuaInterpreter interpreter() {
        if (!made.isDone()) made.run(); // has no effect if another thread runs it
        try {
            return made.get();
        } catch (ExecutionException failed) {
            NodeLog.bug("script.interpreter-failed", failed);
            throw new Refusal("ERR scripts cannot run on this machine: the node's log says why");
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new Refusal("ERR the node is stopping");
        }
    }

    @Override
    public void compile(Script script) {
        interpreter().compile(script);
    }

    @Override
    public Reply run(Script script, List<byte[]> keys, List<byte[]> arguments, Calls calls) {
        LongScripts.Work work = LongScripts.current();
        if (work != null) return work.run(lua -> lua.run(script, keys, arguments, work.inTurns(calls)));
        LuaInterpreter interpreter = interpreter();
        interpreter.limit(new TurnLimit());
        return interpreter.run(script, keys, arguments, calls);
    }

    @Override
    public void forget(Script script) {
        interpreter().forget(script);
    }

    @Override
    public Library load(String name, byte[] source) {
        LuaInterpreter interpreter = interpreter();
        interpreter.limit(LOADING);
        Library library = interpreter.load(name, source);
        if (interpreter.journal().hasFoundState()) {
            interpreter.forget(library);
            stateful.add(library);
        }
        return library;
    }

    @Override
    public Reply call(Library library, String function, List<byte[]> keys, List<byte[]> arguments, Calls calls) {
        LongScripts.Work work = LongScripts.current();
        if (stateful.has(library)) {
            return work == null
                    ? stateful.call(library, function, keys, arguments, calls, new TurnLimit())
                    : stateful.call(library, function, keys, arguments, calls, work);
        }
        if (work != null) {
            return work.run(lua -> {
                Library own = lua.load(library.name(), library.source());
                return lua.call(own, function, keys, arguments, work.inTurns(calls));
            });
        }
        LuaInterpreter interpreter = interpreter();
        interpreter.limit(new TurnLimit());
        return interpreter.call(library, function, keys, arguments, calls);
    }

    @Override
    public void forget(Library library) {
        stateful.forget(library);
        interpreter().forget(library);
    }
}
