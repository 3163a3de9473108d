package io.quorate.server.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.command.RedisServer;
import io.quorate.server.RunningNode;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.Protocol;
import redis.clients.jedis.util.SafeEncoder;

/// Compares the reply to `COMMAND` with the existing commands, and with Redis's reply.
class CommandTest {
    private static final String TO_ALL_NODES = "[request_policy:all_nodes, response_policy:all_succeeded], []]";

    @TempDir
    private Path folder;

    /// Differences of Quorate from Redis 7.4: what the description here has, and what that of Redis has in its place.
    private static final Map<String, List<String>> DIFFERENT = Map.of(
            "cluster|shards", List.of("[stale]", "[loading, stale]"),
            "cluster|slots", List.of("[stale]", "[loading, stale]"),
            "acl|deluser", List.of("[], []]", TO_ALL_NODES),
            "acl|setuser", List.of("[], []]", TO_ALL_NODES),
            "client|setinfo", List.of("[], []]", TO_ALL_NODES),
            "client|setname", List.of("[], []]", TO_ALL_NODES),
            "config|resetstat", List.of("[], []]", TO_ALL_NODES),
            "config|rewrite", List.of("[], []]", TO_ALL_NODES));

    /// Differences of Redis 7.4 from Debian's 7.0.
    private static final Map<String, String> NEWER = Map.ofEntries(
            Map.entry("sinterstore", "only writes its destination since then"),
            Map.entry("latency|reset", "its replies are added since then"),
            Map.entry("acl|save", "to be sent to all nodes since 7.2"),
            Map.entry("wait", "marked as blocking since 7.2"),
            Map.entry("command|getkeys", "without arguments since 7.2"),
            Map.entry("command|getkeysandflags", "without arguments since 7.2"),
            Map.entry("msetnx", "no longer to be split by proxies since 7.2"),
            Map.entry("randomkey", "a hint more since 7.2"),
            Map.entry("scan", "a hint more since 7.2"),
            Map.entry("zrank", "with a score since 7.2"),
            Map.entry("zrevrank", "with a score since 7.2"));

    /// Scripts may call these since 7.2, where they do not wait.
    private static final Set<String> SCRIPTED_SINCE =
            Set.of("blpop", "brpop", "blmove", "brpoplpush", "bzpopmin", "bzpopmax");

    @Tag("slow")
    @Test
    void aCommandThatRedisHasIsDescribedAsRedisDescribesIt() throws Exception {
        try (var node = RunningNode.start(folder.resolve("node"));
                var redis = RedisServer.start(folder);
                var ours = new Jedis("127.0.0.1", node.port());
                var theirs = new Jedis("127.0.0.1", redis.port())) {
            Map<String, String> differences = new TreeMap<>();
            boolean isOlder = !redis.version().isFollowed();
            for (String name : names(ours)) {
                String here = Objects.requireNonNull(described(ours, name, isOlder));
                String there = described(theirs, name, isOlder);
                if (there == null || isOlder && NEWER.containsKey(name)) continue; // Quorate's own, or newer than 7.0
                List<String> different = isOlder ? null : DIFFERENT.get(name);
                if (different != null) here = here.replace(different.getFirst(), different.getLast());
                if (!here.equals(there)) differences.put(name, here + " but Redis: " + there);
            }
            assertThat(differences).isEmpty();
        }
    }

    private static List<String> names(Jedis jedis) {
        return jedis.commandList();
    }

    /// Arity, flags, positions of keys, categories, tips and key specifications; null if there is no such command.
    private static @Nullable String described(Jedis jedis, String name, boolean isOlder) {
        Object reply = ((List<?>) jedis.sendCommand(Protocol.Command.COMMAND, "INFO", name)).getFirst();
        if (!(reply instanceof List<?> entry)) return null;
        return List.of(
                        text(entry.get(1)),
                        flags(name, entry.get(2), isOlder),
                        text(entry.get(3)),
                        text(entry.get(4)),
                        text(entry.get(5)),
                        sorted(entry.get(6)),
                        sorted(entry.get(7)),
                        text(entry.get(8)))
                .toString();
    }

    private static Set<String> flags(String name, Object words, boolean isOlder) {
        Set<String> flags = sorted(words);
        if (isOlder && SCRIPTED_SINCE.contains(name)) flags.remove("noscript");
        return flags;
    }

    private static Set<String> sorted(Object words) {
        Set<String> sorted = new TreeSet<>();
        for (Object word : (List<?>) words) sorted.add(text(word));
        return sorted;
    }

    private static String text(Object reply) {
        return String.valueOf(SafeEncoder.encodeObject(reply));
    }
}
