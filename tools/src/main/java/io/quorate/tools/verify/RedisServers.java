package io.quorate.tools.verify;

import io.quorate.cli.status.Access;
import io.quorate.cli.status.ClientPort;
import io.quorate.server.client.RespClient;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Any servers of the protocol: a primary and its replicas, their Sentinels, or a Redis Cluster. All keys have one hash
/// tag. Clients read and write at a primary only, as the promises of replicas are weaker.
final class RedisServers implements Servers {
    private static final int KEYS_AT_ONCE = 200;

    private final List<ClientPort> given;
    private final String prefix;
    private final @Nullable String master;

    /// The server that the last `MOVED` has named.
    private volatile @Nullable ClientPort moved;

    private volatile boolean hasSentinel;
    private boolean isReplicated;

    /// @param master the name under which Sentinels know the primary; null for their only one
    RedisServers(List<ClientPort> given, String name, @Nullable String master) {
        this.given = given;
        this.master = master;
        prefix = "{" + name + "}:";
    }

    @Override
    public RespClient connect(int turn) throws IOException {
        return primary(turn).connect(ANSWER_MILLIS);
    }

    private ClientPort primary(int turn) throws IOException {
        List<ClientPort> candidates = new ArrayList<>(given);
        Collections.rotate(candidates, turn);
        ClientPort named = moved;
        if (named != null) candidates.addFirst(named);
        IOException failure = new IOException("no primary answers at " + given);
        for (ClientPort candidate : candidates) {
            try {
                ClientPort found = primaryOf(candidate);
                if (found.equals(candidate) || !role(found).contains("slave")) return found;
            } catch (IOException silent) {
                failure = new IOException(candidate + ": " + silent.getMessage(), silent);
            }
        }
        throw failure;
    }

    private ClientPort primaryOf(ClientPort server) throws IOException {
        List<String> role = role(server);
        if (role.isEmpty() || role.getFirst().equals("master")) {
            return server;
        }
        if (role.getFirst().equals("slave"))
            return new ClientPort(role.get(1), Integer.parseInt(role.get(2)), server.access());
        hasSentinel = true;
        try (RespClient sentinel = open(server)) {
            List<String> names =
                    sentinel.call("ROLE") instanceof List<?> list ? Servers.texts(list.getLast()) : List.of();
            if (master == null ? names.size() != 1 : !names.contains(master))
                throw new IOException("this Sentinel watches " + names + ": name one with --master");
            List<String> address = Servers.texts(
                    sentinel.call("SENTINEL", "GET-MASTER-ADDR-BY-NAME", master == null ? names.getFirst() : master));
            if (address.size() != 2) throw new IOException("this Sentinel names no primary");
            return new ClientPort(address.getFirst(), Integer.parseInt(address.getLast()), server.access());
        }
    }

    /// The reply to `ROLE`; empty from a server that lacks the command.
    private static List<String> role(ClientPort server) throws IOException {
        try (RespClient client = open(server)) {
            return Servers.texts(client.ask("ROLE"));
        }
    }

    /// A Sentinel often has no password, although its servers have one.
    private static RespClient open(ClientPort server) throws IOException {
        try {
            return server.connect(ANSWER_MILLIS);
        } catch (RespClient.RefusedException refused) {
            if (!String.valueOf(refused.getMessage()).contains("without any password")) throw refused;
            return new ClientPort(
                            server.host(),
                            server.port(),
                            new Access("", "", server.access().tls()))
                    .connect(ANSWER_MILLIS);
        }
    }

    @Override
    public void refused(String[] request, String error) {
        String[] words = error.split(" ", -1);
        if (words.length == 3 && words[0].equals("MOVED") && words[2].matches(".+:[1-9][0-9]{0,4}"))
            moved = Servers.at(words[2], given.getFirst().access());
    }

    @Override
    public List<String> setUp() throws IOException {
        Optional<String> eviction = checkEviction();
        String probe = prefix + "probe";
        call(0, "SET", probe, "1", "EX", "60");
        try {
            for (int turn = 1; turn < given.size(); turn++) {
                if (call(turn, "GET", probe) == null)
                    throw new IOException(given + " lead to different primaries: verify one at a time");
            }
        } finally {
            call(0, "DEL", probe);
        }
        if (master != null && !hasSentinel)
            throw new IOException("--master is for Sentinels, and none answers at " + given);
        isReplicated = replicas().size() > 1;
        List<String> notes = new ArrayList<>(List.of("Primary at the start: " + primary(0) + "."));
        eviction.ifPresent(notes::add);
        return notes;
    }

    /// New keys must not push the user's keys out.
    private Optional<String> checkEviction() throws IOException {
        Map<String, String> fields = new HashMap<>();
        try (RespClient client = connect(0)) {
            String.valueOf(client.ask("INFO", "memory"))
                    .lines()
                    .map(line -> line.split(":", 2))
                    .filter(pair -> pair.length == 2)
                    .forEach(pair -> fields.put(pair[0], pair[1]));
        }
        long limit = Long.parseLong(fields.getOrDefault("maxmemory", "0"));
        if (limit == 0 || fields.getOrDefault("maxmemory_policy", "noeviction").equals("noeviction"))
            return Optional.empty();
        if (Long.parseLong(fields.getOrDefault("used_memory", "0")) > limit / 5 * 4)
            throw new IOException(
                    "the server is nearly full, and would evict your keys for those of this run: raise maxmemory first");
        return Optional.of("The server evicts keys when it is full, and those would count as lost.");
    }

    private @Nullable Object call(int turn, String... request) throws IOException {
        for (int attempt = 0; ; attempt++) {
            try (RespClient client = connect(turn)) {
                Object reply = client.ask(request);
                if (!(reply instanceof RespClient.Refused(String error))) return reply;
                if (attempt > 0 || !error.startsWith("MOVED")) throw new IOException(error);
                refused(request, error);
            }
        }
    }

    @Override
    public String prefix() {
        return prefix;
    }

    @Override
    public String convergingPrefix() {
        return prefix;
    }

    @Override
    public List<ClientPort> replicas() throws IOException {
        ClientPort primary = primary(0);
        List<ClientPort> all = new ArrayList<>(List.of(primary));
        try (RespClient client = primary.connect(ANSWER_MILLIS)) {
            if (client.ask("ROLE") instanceof List<?> role && role.getLast() instanceof List<?> replicas) {
                for (Object each : replicas)
                    all.add(new ClientPort(
                            Servers.texts(each).get(0),
                            Integer.parseInt(Servers.texts(each).get(1)),
                            primary.access()));
            }
        }
        return all;
    }

    @Override
    public boolean isReplicated() {
        return isReplicated;
    }

    @Override
    public String[] locally(String... command) {
        return command;
    }

    @Override
    public List<String> cleanUp(Supplier<Stream<String>> keys) throws IOException {
        if (keys.get().findAny().isEmpty()) return List.of();
        // After a network partition there may be several primaries.
        Set<ClientPort> cleaned = new HashSet<>();
        for (int turn = 0; turn < given.size(); turn++) {
            if (!cleaned.add(primary(turn))) continue;
            for (List<String> batch :
                    keys.get().gather(Gatherers.windowFixed(KEYS_AT_ONCE)).toList())
                call(turn, Stream.concat(Stream.of("DEL"), batch.stream()).toArray(String[]::new));
        }
        return List.of();
    }

    @Override
    public String leftovers() {
        return "delete the keys " + prefix + "*";
    }
}
