package io.quorate.core.leaderless;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Why no table without leaders carries out a command.
enum Reason {
    NEWEST("depends on the newest value, which only a leader knows for sure"),
    PART("changes a part of a string, and replicas may do so in different orders"),
    ORDER("needs one order of all writes, which only a leader gives"),
    SEVERAL("changes or compares several keys in one step, which only a leader can do"),
    SCRIPT("runs several commands in one step, which only a leader can do"),
    USES("needs the times at which keys were used, which only tables with leaders keep"),
    SALT("is for counters with a leader (with conflict=crdt, INCRBY is spread anyway)"),
    TRANSACTION("is about a transaction, which is one step of a leader");

    /// By the names of commands.
    private static final Map<String, Reason> OF = of();

    private final String text;

    Reason(String text) {
        this.text = text;
    }

    private static Map<String, Reason> of() {
        Map<String, Reason> all = new TreeMap<>();
        put(all, NEWEST, "getex", "getdel", "getset", "setnx", "hsetnx", "spop", "zpopmin", "zpopmax", "restore");
        put(all, NEWEST, "hexpire", "hpexpire", "hexpireat", "hpexpireat", "hpersist");
        put(all, NEWEST, "httl", "hpttl", "hexpiretime", "hpexpiretime");
        put(all, NEWEST, "hgetex", "hsetex", "hgetdel", "delex", "delifeq", "digest");
        put(all, ORDER, "xackdel", "xdelex");
        put(all, SEVERAL, "msetex");
        put(all, USES, "object|idletime");
        put(all, PART, "append", "setrange", "setbit", "bitfield");
        put(all, ORDER, "lindex", "linsert", "llen", "lpop", "lpos", "lpush", "lpushx", "lrange", "lrem", "lset");
        put(all, ORDER, "ltrim", "rpop", "rpush", "rpushx", "lmove", "lmpop", "rpoplpush");
        put(all, ORDER, "blpop", "brpop", "blmove", "blmpop", "brpoplpush");
        put(all, NEWEST, "bzpopmin", "bzpopmax", "bzmpop");
        put(all, ORDER, "lock", "renew", "unlock");
        put(
                all,
                ORDER,
                "xadd",
                "xlen",
                "xrange",
                "xrevrange",
                "xread",
                "xdel",
                "xtrim",
                "xsetid",
                "xreadgroup",
                "xack");
        put(all, ORDER, "xpending", "xclaim", "xautoclaim", "xinfo|stream", "xinfo|groups", "xinfo|consumers");
        put(all, ORDER, "xgroup|create", "xgroup|setid", "xgroup|destroy", "xgroup|createconsumer");
        put(all, ORDER, "xgroup|delconsumer");
        put(all, SEVERAL, "msetnx", "bitop", "copy", "rename", "renamenx", "smove", "move", "zmpop", "sort", "sort_ro");
        put(all, SEVERAL, "sdiffstore", "sinterstore", "sunionstore", "swapdb");
        put(all, SEVERAL, "zdiffstore", "zinterstore", "zunionstore", "zrangestore");
        put(all, NEWEST, "geoadd", "geodist", "geohash", "geopos", "geosearch", "geosearchstore", "georadius");
        put(all, NEWEST, "georadius_ro", "georadiusbymember", "georadiusbymember_ro", "pfadd", "pfcount", "pfmerge");
        put(all, SCRIPT, "eval", "evalsha", "eval_ro", "evalsha_ro", "fcall", "fcall_ro");
        put(all, SALT, "counter|add");
        put(all, TRANSACTION, "multi", "exec", "discard", "watch", "unwatch");
        return all;
    }

    private static void put(Map<String, Reason> all, Reason reason, String... names) {
        for (String name : List.of(names)) all.put(name, reason);
    }

    /// The reason for a command; null if some tables without leaders carry it out, or if it is not about keys.
    static @Nullable Reason of(String command) {
        return OF.get(command);
    }

    /// The reason as the end of a sentence that begins with the command.
    String text() {
        return text;
    }
}
