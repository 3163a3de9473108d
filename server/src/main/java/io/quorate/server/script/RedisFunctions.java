package io.quorate.server.script;

import io.quorate.core.command.Reply;
import io.quorate.core.command.number.RealText;
import io.quorate.core.script.Script;
import io.quorate.server.log.NodeLog;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// The library `redis`.
///
/// @see <a href="https://redis.io/docs/latest/develop/programmability/lua-api/">Redis, "Redis Lua API reference"</a>
final class RedisFunctions {
    /// The version that `INFO` gives, and the same as a number with a byte for each part.
    private static final String VERSION = "7.4.0";

    private static final int VERSION_NUMBER = 0x070400;

    private static final int LOG_NOTICE = 2;
    private static final int LOG_WARNING = 3;

    /// Scripts may write so many lines to the node's log in a second; more could fill the disk.
    private static final int LOG_LINES_MAX = 20;

    /// Bytes of a line; what follows is left out.
    private static final int LOG_LINE_BYTES_MAX = 10_000;

    private static final long SECOND_NANOS = 1_000_000_000;

    private final LuaStrings lua;
    private final LuaInterpreter interpreter;
    private final Values values;
    private long logSecond;
    private int logLines;

    RedisFunctions(LuaStrings lua, LuaInterpreter interpreter, Values values) {
        this.lua = lua;
        this.interpreter = interpreter;
        this.values = values;
    }

    Map<String, LuaFunction> functions() {
        Map<String, LuaFunction> all = new TreeMap<>();
        all.put("call", thread -> call(thread, true));
        all.put("pcall", thread -> call(thread, false));
        all.put("sha1hex", this::hash);
        all.put("error_reply", this::errorReply);
        all.put("status_reply", this::statusReply);
        all.put("log", this::log);
        all.put("setresp", this::setProtocol);
        all.put("set_repl", this::setReplication);
        all.put("replicate_commands", thread -> {
            Lua.pushBoolean(thread, true);
            return 1;
        });
        all.put("breakpoint", thread -> {
            Lua.pushBoolean(thread, false);
            return 1;
        });
        all.put("debug", _ -> 0);
        all.put("acl_check_cmd", this::isAllowed);
        return all;
    }

    /// The numbers and texts of the library.
    Map<String, Object> constants() {
        Map<String, Object> all = new TreeMap<>();
        all.put("LOG_DEBUG", 0);
        all.put("LOG_VERBOSE", 1);
        all.put("LOG_NOTICE", LOG_NOTICE);
        all.put("LOG_WARNING", LOG_WARNING);
        all.put("REDIS_VERSION", VERSION);
        all.put("REDIS_VERSION_NUM", VERSION_NUMBER);
        all.put("REPL_NONE", 0);
        all.put("REPL_AOF", 1);
        all.put("REPL_SLAVE", 2);
        all.put("REPL_REPLICA", 2);
        all.put("REPL_ALL", 3);
        return all;
    }

    private static LuaError error(String text) {
        return LuaError.ofReply("ERR " + text);
    }

    // ---- Commands ----

    private int call(long thread, boolean raises) {
        Run run = interpreter.run();
        byte @Nullable [][] arguments = arguments(thread, raises);
        if (arguments == null) return 1;
        Lua.setTop(thread, 0);
        Reply reply = run.calls.call(arguments);
        if (raises && reply instanceof Reply.Error(String text)) throw LuaError.ofReply(text);
        values.push(thread, reply, run.protocol);
        return 1;
    }

    /// The arguments of a call; null if they are invalid and the error is on the stack.
    private byte @Nullable [][] arguments(long thread, boolean raises) {
        int count = Lua.top(thread);
        if (count == 0) return refused("Please specify at least one argument for this redis lib call", thread, raises);
        byte[][] arguments = new byte[count][];
        for (int i = 0; i < count; i++) {
            int type = Lua.type(thread, i + 1);
            byte @Nullable [] bytes = null;
            if (type == Lua.STRING) bytes = lua.toBytes(thread, i + 1);
            else if (type == Lua.NUMBER) bytes = bytes(Lua.toNumber(thread, i + 1));
            if (bytes == null) {
                return refused("Lua redis lib command arguments must be strings or integers", thread, raises);
            }
            arguments[i] = bytes;
        }
        return arguments;
    }

    private byte @Nullable [][] refused(String why, long thread, boolean raises) {
        if (raises) throw error(why);
        values.push(thread, Reply.error("ERR " + why), 2);
        return null;
    }

    /// A number as an argument. A whole number is written as an integer, which has no sign at 0.
    private static byte[] bytes(double number) {
        boolean isNegativeNan = Double.isNaN(number) && Double.doubleToRawLongBits(number) < 0;
        String text = isNegativeNan ? "-nan" : RealText.of(number == 0 ? 0 : number);
        return text.getBytes(StandardCharsets.US_ASCII);
    }

    private int isAllowed(long thread) {
        byte @Nullable [][] arguments = arguments(thread, true);
        if (arguments == null || !interpreter.run().calls.knows(arguments)) {
            throw error("Invalid command passed to redis.acl_check_cmd()");
        }
        Lua.pushBoolean(thread, interpreter.run().calls.mayCall(arguments));
        return 1;
    }

    // ---- Replies ----

    private int errorReply(long thread) {
        if (Lua.top(thread) != 1 || Lua.type(thread, 1) != Lua.STRING) return wrongArguments(thread);
        String text = String.valueOf(lua.toText(thread, 1));
        while (text.endsWith("\n") || text.endsWith("\r")) text = text.substring(0, text.length() - 1);
        if (text.startsWith("-")) text = text.substring(1);
        if (text.indexOf(' ') < 0) text = "ERR " + text;
        values.push(thread, Reply.error(text), 2);
        return 1;
    }

    private int statusReply(long thread) {
        if (Lua.top(thread) != 1 || Lua.type(thread, 1) != Lua.STRING) return wrongArguments(thread);
        Lua.createTable(thread, 0, 1);
        lua.push(thread, "ok");
        Lua.pushValue(thread, 1);
        Lua.rawSet(thread, -3);
        return 1;
    }

    private int wrongArguments(long thread) {
        values.push(thread, Reply.error("ERR wrong number or type of arguments"), 2);
        return 1;
    }

    // ---- The rest ----

    private int hash(long thread) {
        if (Lua.top(thread) != 1) throw error("wrong number of arguments");
        byte @Nullable [] bytes = lua.toBytes(thread, 1);
        lua.push(thread, Script.hash(bytes == null ? new byte[0] : bytes));
        return 1;
    }

    private int setProtocol(long thread) {
        if (Lua.top(thread) != 1) throw error("redis.setresp() requires one argument.");
        int wanted = (int) Lua.toNumber(thread, 1);
        if (wanted != 2 && wanted != 3) throw error("RESP version must be 2 or 3.");
        interpreter.run().protocol = wanted;
        return 0;
    }

    /// All of a script's writes are always replicated, and a script that asks for less is told so.
    private int setReplication(long thread) {
        if (Lua.top(thread) != 1) throw error("redis.set_repl() requires one argument.");
        int wanted = (int) Lua.toNumber(thread, 1);
        if ((wanted & ~3) != 0) {
            throw error("Invalid replication flags. Use REPL_AOF, REPL_REPLICA, REPL_ALL or REPL_NONE.");
        }
        if (wanted != 3) throw error("redis.set_repl() is not possible: all writes are replicated");
        return 0;
    }

    int log(long thread) {
        int count = Lua.top(thread);
        if (count < 2) throw error("redis.log() requires two arguments or more.");
        if (!Lua.isNumber(thread, 1)) throw error("First argument must be a number (log level).");
        int level = (int) Lua.toNumber(thread, 1);
        if (level < 0 || level > LOG_WARNING) throw error("Invalid log level.");
        if (level < LOG_NOTICE || !mayLog()) return 0;
        StringBuilder text = new StringBuilder();
        for (int place = 2; place <= count && text.length() < LOG_LINE_BYTES_MAX; place++) {
            byte @Nullable [] part = lua.toBytes(thread, place);
            if (part == null) continue;
            int length = Math.min(part.length, LOG_LINE_BYTES_MAX - text.length());
            text.append(place > 2 ? " " : "").append(new String(part, 0, length, StandardCharsets.UTF_8));
        }
        if (level == LOG_WARNING) NodeLog.warn("script.log", "text", text.toString());
        else NodeLog.info("script.log", "text", text.toString());
        return 0;
    }

    private boolean mayLog() {
        long second = System.nanoTime() / SECOND_NANOS;
        if (second != logSecond) logLines = 0;
        logSecond = second;
        return logLines++ < LOG_LINES_MAX;
    }
}
