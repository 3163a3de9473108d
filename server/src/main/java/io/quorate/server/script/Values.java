package io.quorate.server.script;

import io.quorate.core.command.Reply;
import io.quorate.core.command.number.RealText;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Converts replies into values of Lua and back, by the rules of Redis for protocol versions 2 and 3.
///
/// @see <a href="https://redis.io/docs/latest/develop/programmability/lua-api/#data-type-conversion">Redis, "Data type
/// conversion"</a>
final class Values {
    /// Values that each level of a nested reply or table needs on the stack.
    private static final int ROOM = 8;
    /// Most levels of a table that becomes a reply.
    private static final int DEPTH_MAX = 100;

    /// Bytes of Java's heap for a reply without its text.
    private static final int REPLY_BYTES = 32;

    private final LuaStrings lua;
    /// Levels of the reply that is being made.
    private int depth;

    Values(LuaStrings lua) {
        this.lua = lua;
    }

    // ---- From replies ----

    /// Pushes a reply as a script gets it.
    ///
    /// @param protocol 2, or what the script has chosen by `redis.setresp`
    void push(long thread, Reply reply, int protocol) {
        if (!Lua.hasRoom(thread, ROOM)) throw new LuaError("reply is nested too deeply");
        lua.add(thread, LuaMemory.VALUE_BYTES);
        boolean isThree = protocol > 2;
        switch (reply) {
            case Reply.Bulk bulk -> lua.push(thread, bulk.bytes(), bulk.offset(), bulk.length());
            case Reply.Int number -> Lua.pushNumber(thread, (double) number.value());
            case Reply.Simple simple -> pushField(thread, "ok", simple.text());
            case Reply.Error error -> pushField(thread, "err", error.text());
            case Reply.Null _, Reply.NullArray _ -> {
                if (isThree) Lua.pushNil(thread);
                else Lua.pushBoolean(thread, false);
            }
            case Reply.Array array -> pushArray(thread, array.elements(), protocol);
            case Reply.Pairs pairs -> {
                if (isThree) pushMap(thread, pairs.elements());
                else pushArray(thread, pairs.elements(), protocol);
            }
            case Reply.Members members -> {
                if (isThree) pushSet(thread, members.elements());
                else pushArray(thread, members.elements(), protocol);
            }
            case Reply.Couples couples -> {
                if (isThree) pushCouples(thread, couples.elements(), protocol);
                else pushArray(thread, couples.elements(), protocol);
            }
            case Reply.Real real -> {
                if (isThree) pushDouble(thread, real.value());
                else lua.push(thread, RealText.of(real.value()));
            }
            case Reply.Decimal decimal -> {
                if (isThree) pushDouble(thread, Double.parseDouble(decimal.text()));
                else lua.push(thread, decimal.text());
            }
            case Reply.ByKey byKey -> {
                if (isThree) pushMap(thread, byKey.elements());
                else pushCouples(thread, byKey.elements(), protocol);
            }
            case Reply.Bool bool -> {
                if (isThree) Lua.pushBoolean(thread, bool.value());
                else Lua.pushNumber(thread, bool.value() ? 1 : 0);
            }
            case Reply.Verbatim verbatim -> {
                if (isThree) pushVerbatim(thread, verbatim);
                else lua.push(thread, verbatim.text());
            }
            case Reply.Closing closing -> push(thread, closing.reply(), protocol);
            case Reply.Switching switching -> push(thread, switching.reply(), protocol);
            case Reply.Push _, Reply.Shared _, Reply.Sequence _, Reply.Later _, Reply.Blocked _, Reply.Continued _ ->
                throw LuaError.ofReply("ERR This Redis command is not allowed from script");
        }
    }

    private void pushDouble(long thread, double value) {
        lua.pushTable(thread, 0, 1);
        lua.push(thread, "double");
        Lua.pushNumber(thread, value);
        Lua.rawSet(thread, -3);
    }

    private void pushField(long thread, String name, String text) {
        lua.pushTable(thread, 0, 1);
        lua.push(thread, name);
        lua.push(thread, text);
        Lua.rawSet(thread, -3);
    }

    private void pushArray(long thread, List<Reply> elements, int protocol) {
        lua.pushTable(thread, elements.size(), 0);
        int index = 0;
        for (Reply element : elements) {
            push(thread, element, protocol);
            Lua.rawSet(thread, -2, ++index);
        }
    }

    private void pushMap(long thread, List<Reply> elements) {
        beginWrapped(thread, "map");
        for (int i = 0; i + 1 < elements.size(); i += 2) {
            push(thread, elements.get(i), 3);
            push(thread, elements.get(i + 1), 3);
            Lua.rawSet(thread, -3);
        }
        Lua.rawSet(thread, -3);
    }

    private void pushSet(long thread, List<Reply> elements) {
        beginWrapped(thread, "set");
        for (Reply element : elements) {
            push(thread, element, 3);
            Lua.pushBoolean(thread, true);
            Lua.rawSet(thread, -3);
        }
        Lua.rawSet(thread, -3);
    }

    /// Pushes a table, the name of its only field, and the table that becomes the field's value.
    private void beginWrapped(long thread, String name) {
        lua.pushTable(thread, 0, 1);
        lua.push(thread, name);
        lua.pushTable(thread, 0, 0);
    }

    private void pushCouples(long thread, List<Reply> elements, int protocol) {
        lua.pushTable(thread, elements.size() / 2, 0);
        for (int i = 0; i + 1 < elements.size(); i += 2) {
            pushArray(thread, elements.subList(i, i + 2), protocol);
            Lua.rawSet(thread, -2, i / 2 + 1);
        }
    }

    private void pushVerbatim(long thread, Reply.Verbatim verbatim) {
        beginWrapped(thread, "verbatim_string");
        lua.push(thread, "string");
        lua.push(thread, verbatim.text());
        Lua.rawSet(thread, -3);
        lua.push(thread, "format");
        lua.push(thread, verbatim.format());
        Lua.rawSet(thread, -3);
        Lua.rawSet(thread, -3);
    }

    // ---- To replies ----

    /// The value on top of the stack as a reply to the client. The value is dropped.
    Reply pop(long thread, int protocol) {
        Reply reply = replyOf(thread, protocol);
        Lua.setTop(thread, -2);
        return reply;
    }

    private Reply replyOf(long thread, int protocol) {
        if (depth == DEPTH_MAX || !Lua.hasRoom(thread, ROOM)) return Reply.error("ERR reached lua stack limit");
        lua.take(REPLY_BYTES);
        depth++;
        try {
            return whole(thread, protocol);
        } finally {
            depth--;
        }
    }

    private Reply whole(long thread, int protocol) {
        return switch (Lua.type(thread, -1)) {
            case Lua.STRING -> Reply.bulk(bytes(thread));
            case Lua.NUMBER -> Reply.integer(integer(Lua.toNumber(thread, -1)));
            case Lua.BOOLEAN -> {
                boolean value = Lua.toBoolean(thread, -1);
                yield protocol > 2 ? new Reply.Bool(value) : value ? Reply.ONE : Reply.NULL;
            }
            case Lua.TABLE -> ofTable(thread, protocol);
            default -> Reply.NULL;
        };
    }

    /// A number as C converts it on this machine: what does not fit becomes the lowest number.
    private static long integer(double number) {
        return number >= -0x1p63 && number < 0x1p63 ? (long) number : Long.MIN_VALUE;
    }

    private byte[] bytes(long thread) {
        byte @Nullable [] bytes = lua.toBytes(thread, -1);
        return bytes == null ? new byte[0] : bytes;
    }

    private Reply ofTable(long thread, int protocol) {
        if (pushField(thread, "err", Lua.STRING)) return Reply.error(line(popText(thread)));
        if (pushField(thread, "ok", Lua.STRING)) return new Reply.Simple(line(popText(thread)));
        if (pushField(thread, "double", Lua.NUMBER)) {
            double value = Lua.toNumber(thread, -1);
            Lua.setTop(thread, -2);
            return new Reply.Real(value);
        }
        if (pushField(thread, "big_number", Lua.STRING)) return Reply.bulk(line(popText(thread)));
        if (pushField(thread, "verbatim_string", Lua.TABLE)) {
            Reply verbatim = verbatim(thread);
            Lua.setTop(thread, -2);
            if (verbatim != null) return verbatim;
        }
        if (pushField(thread, "map", Lua.TABLE)) {
            Reply map = new Reply.Pairs(entries(thread, protocol, true));
            Lua.setTop(thread, -2);
            return map;
        }
        if (pushField(thread, "set", Lua.TABLE)) {
            Reply set = new Reply.Members(entries(thread, protocol, false));
            Lua.setTop(thread, -2);
            return set;
        }
        List<Reply> elements = new ArrayList<>();
        for (int index = 1; ; index++) {
            Lua.rawGet(thread, -1, index);
            if (Lua.type(thread, -1) == Lua.NIL) break;
            elements.add(pop(thread, protocol));
        }
        Lua.setTop(thread, -2);
        return Reply.array(elements);
    }

    /// Pushes a field of the table on top, if the field has a type.
    private boolean pushField(long thread, String name, int type) {
        lua.push(thread, name);
        Lua.rawGet(thread, -2);
        if (Lua.type(thread, -1) == type) return true;
        Lua.setTop(thread, -2);
        return false;
    }

    private String popText(long thread) {
        String text = String.valueOf(lua.toText(thread, -1));
        Lua.setTop(thread, -2);
        return text;
    }

    static String line(String text) {
        return text.replace('\r', ' ').replace('\n', ' ');
    }

    private @Nullable Reply verbatim(long thread) {
        if (!pushField(thread, "format", Lua.STRING)) return null;
        String format = popText(thread);
        return pushField(thread, "string", Lua.STRING) ? new Reply.Verbatim(format, popText(thread)) : null;
    }

    private List<Reply> entries(long thread, int protocol, boolean hasValues) {
        List<Reply> entries = new ArrayList<>();
        lua.look(); // Lua may take milliseconds to find the few values of a table that had many
        Lua.pushNil(thread);
        while (Lua.next(thread, -2)) {
            Lua.pushValue(thread, -2);
            entries.add(pop(thread, protocol));
            if (hasValues) entries.add(pop(thread, protocol));
            else Lua.setTop(thread, -2);
        }
        return entries;
    }

    // ---- Errors ----

    /// The error on top of the stack, as Redis reports it. The caller drops it.
    ///
    /// @param name names the script or function
    Reply errorOf(long thread, String name) {
        if (Lua.type(thread, -1) != Lua.TABLE) {
            String why = lua.toText(thread, -1);
            return Reply.error(
                    "ERR Error running script " + name + ", " + line(why == null ? "execution failure" : why));
        }
        String text = field(thread, "err");
        return Reply.error(line((text == null ? "(null)" : text) + placeOf(thread, name)));
    }

    /// Where the error on top of the stack was raised, as errors end; empty if the table does not say.
    ///
    /// @param name as for [#errorOf]
    String placeOf(long thread, String name) {
        String source = field(thread, "source");
        String line = field(thread, "line");
        return source == null || line == null ? "" : " script: " + name + ", on " + source + ":" + line + ".";
    }

    /// A field of the table on top of the stack, as text; null if it is neither a string nor a number.
    @Nullable
    String field(long thread, String name) {
        lua.push(thread, name);
        Lua.rawGet(thread, -2);
        int type = Lua.type(thread, -1);
        String text = type == Lua.STRING || type == Lua.NUMBER ? lua.toText(thread, -1) : null;
        Lua.setTop(thread, -2);
        return text;
    }
}
