package io.quorate.cli.migration;

import io.quorate.core.rdb.Elements;
import io.quorate.server.client.RespClient;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.Gatherers;

/// Fills a server with values of all types and forms, and reads everything back by plain commands.
final class Contents {
    static final String DEADLINE = "4102444800000";

    /// Elements of a collection that an import reads in pieces, and their length.
    private static final int MANY = 1_500;

    private static final int BYTES = 1_000;

    private Contents() {}

    static void fill(int port) throws IOException {
        var random = new SplittableRandom(1);
        List<String[]> requests = new ArrayList<>();
        for (String value : List.of("", "7", "-70000", "5000000000", "a".repeat(500), text(random, 70))) {
            requests.add(new String[] {"SET", "text " + value, value, "PXAT", DEADLINE});
        }
        for (int count : List.of(3, 600, MANY)) {
            for (int i = 0; i < count; i++) {
                String element = text(random, count == MANY ? BYTES : 6);
                requests.add(new String[] {"RPUSH", "list" + count, element});
                requests.add(new String[] {"SADD", "set" + count, element});
                requests.add(new String[] {"SADD", "numbers" + count, "" + i});
                requests.add(new String[] {"HSET", "hash" + count, "" + i, element});
                requests.add(new String[] {"ZADD", "scores" + count, i == 0 ? "-inf" : "" + i / 7.0, element});
                requests.add(new String[] {"XADD", "stream" + count, i + "-1", "field", element});
            }
            requests.add(new String[] {"XGROUP", "CREATE", "stream" + count, "group", "0"});
            requests.add(new String[] {
                "XREADGROUP", "GROUP", "group", "reader", "COUNT", "2", "STREAMS", "stream" + count, ">"
            });
            requests.add(new String[] {"XDEL", "stream" + count, "0-1"});
            requests.add(new String[] {"PEXPIREAT", "list" + count, DEADLINE});
            // Older servers refuse these.
            requests.add(new String[] {"HPEXPIREAT", "hash" + count, DEADLINE, "FIELDS", "1", "1"});
            requests.add(new String[] {"XADD", "stream" + count, "IDMP", "producer", "token", "*", "a", "b"});
        }
        requests.add(new String[] {
            "FUNCTION", "LOAD", "#!lua name=moved\nredis.register_function('seven', function() return 7 end)"
        });
        requests.add(new String[] {"SELECT", "3"});
        requests.add(new String[] {"SET", "elsewhere", "1"});
        try (var client = new RespClient(port)) {
            client.send(requests);
            for (int i = 0; i < requests.size(); i++) client.receive();
        }
    }

    private static String text(SplittableRandom random, int length) {
        byte[] bytes = new byte[length];
        random.nextBytes(bytes);
        return new String(bytes, StandardCharsets.ISO_8859_1);
    }

    /// A short description of each key of the databases 0 and 3.
    static Map<String, String> of(int port) throws IOException {
        Map<String, String> all = new TreeMap<>();
        try (var client = new RespClient(port)) {
            for (String database : List.of("0", "3")) {
                if (client.ask("SELECT", database) instanceof RespClient.Refused) continue;
                for (Object each : list(client, "KEYS", "*")) {
                    String key = (String) each;
                    String value = valueOf(client, key);
                    all.put(
                            database + " " + key,
                            value.length() + " " + value.hashCode() + " until " + client.call("PEXPIRETIME", key));
                }
            }
        }
        return all;
    }

    private static String valueOf(RespClient client, String key) throws IOException {
        return switch (client.text("TYPE", key)) {
            case "string" -> client.text("GET", key);
            case "list" -> list(client, "LRANGE", key, "0", "-1").toString();
            case "set" ->
                list(client, "SMEMBERS", key).stream()
                        .map(Object::toString)
                        .sorted()
                        .toList()
                        .toString();
            case "zset" ->
                list(client, "ZRANGE", key, "0", "-1", "WITHSCORES").stream()
                        .gather(Gatherers.windowFixed(2))
                        .map(pair -> pair.getFirst() + " " + Elements.score(Export.bytes(pair.getLast())))
                        .toList()
                        .toString();
            case "hash" ->
                list(client, "HGETALL", key).stream()
                                .gather(Gatherers.windowFixed(2))
                                .map(Object::toString)
                                .sorted()
                                .toList()
                        + " "
                        + List.of(Long.valueOf(DEADLINE)).equals(client.ask("HPEXPIRETIME", key, "FIELDS", "1", "1"));
            default ->
                list(client, "XRANGE", key, "-", "+") + " "
                        + String.valueOf(client.ask("XPENDING", key, "group")).replaceAll("Refused.*", "");
        };
    }

    private static List<?> list(RespClient client, String... request) throws IOException {
        return (List<?>) Objects.requireNonNull(client.call(request));
    }
}
