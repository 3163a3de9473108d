package io.quorate.cli.clients;

import io.quorate.cli.clients.LiveClient.Settings;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/// A client library with its settings.
///
/// @param isAdvised whether it is set as docs/guides/clients.md advises
/// @param resends whether it repeats requests that may have been executed
record Library(String name, Maker maker, boolean isCluster, boolean isAdvised, boolean resends) {
    /// Creates a client.
    interface Maker {
        LiveClient make(Settings settings) throws IOException;
    }

    private static final Maker IOREDIS = settings -> new LiveScript("ioredis.mjs", settings);
    private static final Maker NODE_REDIS = settings -> new LiveScript("node-redis.mjs", settings);
    private static final Maker REDIS_PY = settings -> new LiveScript("redis_py.py", settings);

    static final List<Library> ALL = List.of(
            new Library("Jedis", LiveJedis::new, false, false, false),
            new Library("Jedis cluster", LiveJedis::new, true, false, true),
            new Library("Jedis cluster, advised", LiveJedis::new, true, true, false),
            new Library("Lettuce", LiveLettuce::new, false, false, true),
            new Library("Lettuce, advised", LiveLettuce::new, false, true, false),
            new Library("Lettuce cluster", LiveLettuce::new, true, false, true),
            new Library("Lettuce cluster, advised", LiveLettuce::new, true, true, false),
            new Library("ioredis", IOREDIS, false, false, true),
            new Library("ioredis, advised", IOREDIS, false, true, false),
            new Library("ioredis cluster", IOREDIS, true, false, true),
            new Library("ioredis cluster, advised", IOREDIS, true, true, false),
            new Library("node-redis", NODE_REDIS, false, false, false),
            new Library("node-redis cluster", NODE_REDIS, true, false, false),
            new Library("node-redis cluster, advised", NODE_REDIS, true, true, false),
            new Library("redis-py", REDIS_PY, false, false, false),
            new Library("redis-py cluster, advised", REDIS_PY, true, true, true));

    /// @param ports ports on 127.0.0.1; a client for a single server takes the first one
    LiveClient connect(List<Integer> ports) throws IOException {
        return maker.make(new Settings(isCluster, isAdvised, ports, Optional.empty()));
    }

    /// As above, over TLS and as a user. Not for node-redis.
    LiveClient connect(List<Integer> ports, Login login) throws IOException {
        return maker.make(new Settings(isCluster, isAdvised, ports, Optional.of(login)));
    }

    @Override
    public String toString() {
        return name;
    }
}
