package io.quorate.server.script;

import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import io.quorate.core.command.CutShort;
import io.quorate.core.command.Refusal;
import io.quorate.core.command.Reply;
import io.quorate.core.script.Calls;
import io.quorate.core.script.Interpreter;
import io.quorate.core.script.Library;
import io.quorate.core.script.Script;
import io.quorate.core.store.TooLargeException;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.nio.charset.StandardCharsets;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;

/// Lua 5.1 with the functions that scripts have in Redis.
///
/// All scripts share one state of Lua, whose globals they cannot change. Compiled functions stay in it.
final class LuaInterpreter implements Interpreter {
    /// Instructions between two looks at the time. One instruction may take milliseconds, if it compares long strings
    /// or moves the elements of a long list.
    private static final int WATCH_INSTRUCTIONS = 2_000;

    /// Places at the bottom of the main stack that never change.
    private static final int GLOBALS = 1;

    private static final int PLACE_ERROR = 2;
    private static final int KEYS = 3;
    private static final int ARGV = 4;

    private static final byte[] FUNCTION_NAME = "@user_function".getBytes(StandardCharsets.US_ASCII);
    private static final byte[] NAME = "@user_script".getBytes(StandardCharsets.US_ASCII);

    /// Text that Lua makes outside of all protected calls. It finds this copy, so it needs no memory, which could be
    /// refused.
    private static final String ERROR_IN_HANDLER = "error in error handling";

    private final long main;
    private final LuaMemory memory;
    private final LuaStrings lua;
    private final Values values;
    private final Json json;
    private final Chance chance;
    private final Registration registration;
    private final Journal journal;
    private final JavaFunctions functions;
    /// References of compiled scripts, by hash.
    private final Map<String, Integer> compiled = new LinkedHashMap<>();

    /// References of the functions of loaded libraries, by the library's source and the function's name.
    private final IdentityHashMap<Library, Map<String, Integer>> libraries = new IdentityHashMap<>();
    /// Reference of the function that changes the globals for code that is loaded.
    private int loading;

    /// Holds the functions through which C calls this object. They keep it reachable, so no collector would free them.
    private final Arena arena = Arena.ofShared();

    private final long watch;
    private final int next;
    private @Nullable Run run;
    private Limit limit = (_, _) -> null;

    /// @param memoryBytesMax most memory of all values of Lua
    /// @param takenBytesMax most bytes that a script may hand to a command, or return
    LuaInterpreter(long memoryBytesMax, long takenBytesMax) {
        this(memoryBytesMax, takenBytesMax, false);
    }

    /// @param hasJournal whether the changes of functions to the variables of their libraries can be undone
    LuaInterpreter(long memoryBytesMax, long takenBytesMax, boolean hasJournal) {
        main = Lua.newState();
        if (main == 0) throw new OutOfMemoryError("no memory for Lua");
        memory = new LuaMemory(main, memoryBytesMax, this::mayGoOn, arena);
        lua = new LuaStrings(memory, takenBytesMax, this::look);
        values = new Values(lua);
        journal = new Journal(main, lua, hasJournal);
        chance = new Chance(lua);
        registration = new Registration(lua);
        long dispatch = upcall(
                "dispatch", MethodType.methodType(int.class, long.class), FunctionDescriptor.of(JAVA_INT, JAVA_LONG));
        functions = new JavaFunctions(lua, dispatch);
        json = new Json(lua, functions, journal);
        watch = upcall(
                "watch",
                MethodType.methodType(void.class, long.class, long.class),
                FunctionDescriptor.ofVoid(JAVA_LONG, JAVA_LONG));
        for (String library : List.of("base", "table", "string", "math", "os", "debug")) open(library);
        next = referenceOf("next");
        lua.push(main, ERROR_IN_HANDLER);
        Lua.reference(main, Lua.REGISTRY);
        build();
        Lua.watch(main, watch, WATCH_INSTRUCTIONS);
    }

    private long upcall(String method, MethodType type, FunctionDescriptor types) {
        return LuaLibrary.functionOf(MethodHandles.lookup(), this, method, type, types, arena);
    }

    // ---- The sandbox ----

    private void open(String library) {
        Lua.pushFunction(main, LuaLibrary.address("luaopen_" + library), 0);
        lua.push(main, library.equals("base") ? "" : library);
        require(Lua.pcall(main, 1, 0, 0) == 0);
    }

    private void require(boolean isTrue) {
        if (!isTrue) throw new IllegalStateException("Lua does not start: " + lua.toText(main, -1));
    }

    private int referenceOf(String global) {
        lua.push(main, global);
        Lua.rawGet(main, Lua.GLOBALS);
        return Lua.reference(main, Lua.REGISTRY);
    }

    private void build() {
        var base = new BaseFunctions(lua, this);
        var redis = new RedisFunctions(lua, this, values);
        pushOwnCode("sandbox.lua");
        Lua.createTable(main, 0, 0);
        functions.set(main, base.guards(), journal.isOn() ? Map.of("watchedName", Bytecode.WATCHED) : Map.of(), 0);
        pushLibrary("base", base.functions(), Map.of());
        pushLibrary("math", chance.functions(), Map.of());
        pushLibrary("string", new StringFunctions(lua, this).functions(), Map.of());
        pushLibrary("redis", redis.functions(), redis.constants());
        pushLibrary("loading", loadingFunctions(redis), redis.constants());
        lua.push(main, "cjson");
        json.pushLibrary(main, 0);
        Lua.rawSet(main, -3);
        pushLibrary(
                "cmsgpack",
                new MessagePack(lua).functions(),
                Map.of(
                        "_NAME",
                        "cmsgpack",
                        "_VERSION",
                        "lua-cmsgpack 0.4.0",
                        "_DESCRIPTION",
                        "MessagePack C implementation for Lua",
                        "_COPYRIGHT",
                        "Copyright (C) 2012, Salvatore Sanfilippo"));
        pushLibrary("struct", new Struct(lua).functions(), Map.of());
        pushLibrary("bit", Bits.functions(lua), Map.of());
        pushOwnCode("journal.lua");
        require(Lua.pcall(main, 0, 1, 0) == 0);
        journal.open();
        require(Lua.pcall(main, 2, 4, 0) == 0);
        loading = Lua.reference(main, Lua.REGISTRY);
        // The stack now holds the globals, their view, and the function that gives errors their line.
        Lua.pushValue(main, 2);
        Lua.replace(main, Lua.GLOBALS);
        Lua.replace(main, PLACE_ERROR);
        lua.push(main, "KEYS");
        lua.push(main, "ARGV");
    }

    private Map<String, LuaFunction> loadingFunctions(RedisFunctions redis) {
        Map<String, LuaFunction> all = new TreeMap<>();
        all.put("log", redis::log);
        all.put("register_function", registration::register);
        return all;
    }

    /// Compiles a file of the sandbox. Errors know its lines by the name `sandbox`, and leave them out.
    private void pushOwnCode(String file) {
        try (InputStream code = LuaInterpreter.class.getResourceAsStream(file)) {
            if (code == null) throw new IllegalStateException(file + " is missing");
            require(lua.load(main, code.readAllBytes(), "=sandbox".getBytes(StandardCharsets.US_ASCII)));
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }

    /// Adds a table of functions and constants as a field of the table on top.
    private void pushLibrary(String name, Map<String, LuaFunction> its, Map<String, ?> constants) {
        lua.push(main, name);
        Lua.createTable(main, 0, its.size());
        functions.set(main, its, constants, 0);
        Lua.rawSet(main, -3);
    }

    // ---- Calls from Lua ----

    /// Runs a function for Lua. No exception may leave this method: it would end the process.
    @SuppressWarnings("UnusedMethod") // called through a method handle
    private int dispatch(long thread) {
        try {
            memory.toJava();
            return call(thread);
        } catch (Throwable thrown) {
            return end(thread, thrown);
        } finally {
            memory.toLua(thread);
        }
    }

    private int call(long thread) {
        // The count of instructions begins anew after each error that is caught, and in each coroutine.
        look();
        long before = lua.takenBytes();
        try {
            return functions.called(thread).call(thread);
        } catch (LuaError error) {
            return raise(thread, error);
        } finally {
            lua.end(before);
        }
    }

    private int raise(long thread, LuaError error) {
        Lua.setTop(thread, 0);
        if (error.isReply()) {
            values.push(thread, Reply.error(error.text()), 2);
        } else {
            Lua.where(thread, 1);
            lua.push(thread, error.text());
            Lua.concat(thread, 2);
        }
        Lua.raiseOnReturn(thread);
        return 1;
    }

    /// Ends the run: all that the script still does fails.
    private int end(long thread, Throwable reason) {
        if (run != null && run.end == null) run.end = reason;
        Lua.setTop(thread, 0);
        Lua.pushNil(thread);
        Lua.raiseAlways(thread);
        if (thread != main) Lua.raiseAlways(main);
        return 1;
    }

    /// Looks at a running script now and then. No exception may leave this method.
    @SuppressWarnings({"UnusedMethod", "UnusedVariable"}) // called through a method handle, with what Lua passes
    private void watch(long thread, long record) {
        if (mayGoOn()) return;
        Lua.raiseAlways(thread);
        if (thread != main) Lua.raiseAlways(main);
    }

    /// False if the running script may not go on, or has used up the memory. Then it is ended.
    private boolean mayGoOn() {
        return mayGoOn(0);
    }

    private boolean mayGoOn(long moreNanos) {
        Run running = run;
        if (running == null) return true;
        if (running.end == null && memory.isExhausted()) running.end = memory.exhausted();
        if (running.end == null) running.end = limit.endAfter(System.nanoTime() - running.beganNanos, moreNanos);
        return running.end == null;
    }

    /// Ends a function of Java if the running script may not go on. For functions that may take long.
    void look() {
        look(0);
    }

    /// As above, for work that is about to take so long.
    void look(long moreNanos) {
        if (!mayGoOn(moreNanos)) throw endOf(Objects.requireNonNull(run == null ? null : run.end));
    }

    /// Calls a function of Lua, as [Lua#pcall].
    int pcall(long thread, int arguments, int results, int handler) {
        memory.toLua(thread);
        try {
            return Lua.pcall(thread, arguments, results, handler);
        } finally {
            memory.toJava();
        }
    }

    /// Goes on after an error was caught, unless the run has ended.
    void caught(long thread) {
        if (mayGoOn()) Lua.watch(thread, watch, WATCH_INSTRUCTIONS);
        else Lua.raiseAlways(thread);
    }

    /// The run for which Lua has called a function.
    ///
    /// @throws LuaError if none is under way
    Run run() {
        Run running = run;
        if (running == null) throw LuaError.ofReply("ERR redis.call can only be called inside a script invocation");
        return running;
    }

    /// Reference of Lua's own function `next`.
    int next() {
        return next;
    }

    Journal journal() {
        return journal;
    }

    /// Sets the limit of the next runs.
    void limit(Limit its) {
        limit = its;
    }

    /// Gives the memory back. No method may be called afterwards.
    void close() {
        Lua.close(main);
        arena.close();
    }

    // ---- Scripts ----

    @Override
    public void compile(Script script) {
        if (compiled.containsKey(script.hash())) return;
        byte[] code = script.code();
        boolean isText = code.length == 0 || code[0] != 0x1B;
        memory.begin(); // the garbage of the last run may fill it
        if (!isText || !lua.load(main, code, NAME)) {
            String why = isText ? String.valueOf(lua.toText(main, -1)) : "compiled code is not accepted";
            Lua.setTop(main, ARGV);
            throw new Refusal("ERR Error compiling script (new function): " + Values.line(why));
        }
        compiled.put(script.hash(), Lua.reference(main, Lua.REGISTRY));
    }

    @Override
    public void forget(Script script) {
        Integer reference = compiled.remove(script.hash());
        if (reference != null) Lua.release(main, Lua.REGISTRY, reference);
    }

    @Override
    public Reply run(Script script, List<byte[]> keys, List<byte[]> arguments, Calls calls) {
        compile(script);
        int function = Objects.requireNonNull(compiled.get(script.hash()));
        return run(calls, script.hash(), () -> {
            setGlobal(KEYS, keys);
            setGlobal(ARGV, arguments);
            Lua.pushValue(main, PLACE_ERROR);
            Lua.rawGet(main, Lua.REGISTRY, function);
            return 0;
        });
    }

    /// Runs a function.
    ///
    /// @param name names it in errors
    /// @param prepared pushes the function that gives errors their line, the function itself and its arguments, and
    ///     returns their number
    private Reply run(Calls calls, String name, IntSupplier prepared) {
        Run running = begin(calls);
        chance.seed(calls.random());
        json.reset();
        try {
            int result = pcall(main, prepared.getAsInt(), 1, ARGV + 1);
            if (!mayGoOn() && running.end instanceof CutShort && Lua.type(main, -1) == Lua.TABLE) {
                throw new CutShort(values.placeOf(main, name));
            }
            look();
            lua.begin();
            return result == 0 ? values.pop(main, running.protocol) : values.errorOf(main, name);
        } finally {
            end();
            if (running.end != null) memory.drop();
        }
    }

    private Run begin(Calls calls) {
        Run running = new Run(calls);
        run = running;
        memory.begin();
        lua.begin();
        return running;
    }

    private void end() {
        run = null;
        Lua.watch(main, watch, WATCH_INSTRUCTIONS);
        Lua.setTop(main, ARGV);
    }

    // ---- Functions ----

    @Override
    public Library load(String name, byte[] source) {
        pushCompiled(Library.codeOf(source));
        Run running = begin(Calls.NONE);
        registration.begin();
        Map<String, Library.Function> registered;
        try {
            setLoading(true);
            int result = pcall(main, 0, 0, 0);
            mayGoOn();
            if (running.end instanceof TooLargeException) {
                throw new Refusal("ERR Error registering functions: ERR FUNCTION LOAD timeout");
            }
            if (running.end != null) throw endOf(running.end);
            if (result != 0) {
                String why =
                        Lua.type(main, -1) == Lua.TABLE ? values.field(main, "err") : "ERR " + lua.toText(main, -1);
                throw new Refusal("ERR Error registering functions: " + Values.line(String.valueOf(why)));
            }
        } catch (RuntimeException failed) {
            registration.references().values().forEach(its -> Lua.release(main, Lua.REGISTRY, its));
            throw failed;
        } finally {
            registered = registration.end();
            end();
            setLoading(false);
        }
        var functions = new TreeMap<String, Library.Function>(String.CASE_INSENSITIVE_ORDER);
        functions.putAll(registered);
        Library library = new Library(name, source, functions);
        if (library.functions().isEmpty()) throw new Refusal("ERR No functions registered");
        libraries.put(library, registration.references());
        registration.references().values().forEach(journal::watch);
        return library;
    }

    private void pushCompiled(byte[] code) {
        memory.begin();
        lua.begin();
        try {
            if (!lua.load(main, code, FUNCTION_NAME)) throw new LuaError(String.valueOf(lua.toText(main, -1)));
            journal.beginLibrary();
            journal.prepare(main);
        } catch (RuntimeException failed) {
            Lua.setTop(main, ARGV);
            if (!(failed instanceof LuaError error)) throw failed;
            throw new Refusal("ERR Error compiling function: " + Values.line(error.text()));
        }
    }

    /// Lets code see only what it may use while it is loaded, or all globals again.
    private void setLoading(boolean isLoading) {
        Lua.rawGet(main, Lua.REGISTRY, loading);
        Lua.pushBoolean(main, isLoading);
        require(Lua.pcall(main, 1, 0, 0) == 0); // without a bound: it must not fail
    }

    private void clearGlobal(int name) {
        Lua.pushValue(main, name);
        Lua.pushNil(main);
        Lua.rawSet(main, GLOBALS);
    }

    @Override
    public Reply call(Library library, String function, List<byte[]> keys, List<byte[]> arguments, Calls calls) {
        Map<String, Integer> its = Objects.requireNonNull(libraries.get(library));
        int reference = Objects.requireNonNull(its.get(function));
        Reply reply = null;
        journal.begin();
        try {
            reply = run(calls, function, () -> {
                clearGlobal(KEYS);
                clearGlobal(ARGV);
                Lua.pushValue(main, PLACE_ERROR);
                Lua.rawGet(main, Lua.REGISTRY, reference);
                pushArray(keys);
                pushArray(arguments);
                return 2;
            });
            return reply;
        } finally {
            journal.end(reply != null);
        }
    }

    @Override
    public void forget(Library library) {
        Map<String, Integer> references = libraries.remove(library);
        if (references != null) references.values().forEach(its -> Lua.release(main, Lua.REGISTRY, its));
    }

    // ---- Ends ----

    private static RuntimeException endOf(Throwable end) {
        if (end instanceof RuntimeException exception) return exception;
        if (end instanceof Error error) throw error;
        return new IllegalStateException(end);
    }

    private void setGlobal(int name, List<byte[]> elements) {
        Lua.pushValue(main, name);
        pushArray(elements);
        Lua.rawSet(main, GLOBALS);
    }

    private void pushArray(List<byte[]> elements) {
        Lua.createTable(main, elements.size(), 0);
        int index = 0;
        for (byte[] element : elements) {
            lua.push(main, element);
            Lua.rawSet(main, -2, ++index);
        }
    }
}
