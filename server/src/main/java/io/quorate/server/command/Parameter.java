package io.quorate.server.command;

import io.quorate.core.command.Secrets;
import io.quorate.server.config.Configuration;
import io.quorate.server.config.ConfigurationException;
import io.quorate.server.config.Durability;
import io.quorate.server.config.Key;
import io.quorate.server.config.Keys;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// A parameter of `CONFIG`: one of our keys, or a Redis setting whose value is fixed here.
///
/// @param name its name in lower case
/// @param reader gives the value in the format of `CONFIG GET`
/// @param writer returns the configuration with another value
record Parameter(String name, Function<Configuration, String> reader, Writer writer) {
    @FunctionalInterface
    private interface Writer {
        Configuration set(Configuration base, String value);
    }

    private static final String ALWAYS_SAVED = "every write is in the commit log: see `durability`";

    private static final Map<String, Parameter> ALL = all(List.of(
            fixed("bind", configuration -> configuration.get(Keys.HOST)),
            fixed("dir", configuration -> configuration.get(Keys.DATA)),
            fixed("availability-zone", Greeting::availabilityZone),
            fact("appendonly", "yes", ALWAYS_SAVED),
            new Parameter(
                    "appendfsync",
                    configuration -> configuration.get(Keys.DURABILITY) == Durability.FSYNC ? "always" : "everysec",
                    refusing(ALWAYS_SAVED)),
            new Parameter(
                    "lua-time-limit", // the name until Redis 7
                    configuration -> configuration.print(Keys.BUSY_REPLY_THRESHOLD),
                    (base, value) -> base.with(Keys.BUSY_REPLY_THRESHOLD, value)),
            fact("save", "", ALWAYS_SAVED),
            fact("stop-writes-on-bgsave-error", "yes", "a write that fails is never acknowledged"),
            fixed("cluster-enabled", _ -> "no"),
            fixed("daemonize", _ -> "no"),
            fact("maxmemory-samples", "5", "eviction chooses its own samples"),
            fact("maxmemory-clients", "0", "limits.clients-bytes limits all clients together"),
            fact("lazyfree-lazy-user-del", "yes", "deleted data is always removed in the background"),
            fact("lazyfree-lazy-user-flush", "yes", "deleted data is always removed in the background"),
            fact("replicaof", "", "the cluster decides on replicas: see docs/operate/operations.md"),
            fact("slaveof", "", "the cluster decides on replicas: see docs/operate/operations.md"),
            alias("list-max-ziplist-size", Keys.LIST_SIZE),
            alias("hash-max-ziplist-entries", Keys.HASH_ENTRIES),
            alias("hash-max-ziplist-value", Keys.HASH_VALUE),
            alias("zset-max-ziplist-entries", Keys.ZSET_ENTRIES),
            alias("zset-max-ziplist-value", Keys.ZSET_VALUE),
            fixed("client-query-buffer-limit", configuration -> configuration.print(Keys.REQUEST_BYTES_MAX)),
            fixed(
                    "client-output-buffer-limit",
                    configuration -> "normal " + configuration.print(Keys.OUTPUT_BYTES_MAX) + " "
                            + configuration.print(Keys.OUTPUT_PAUSE_BYTES) + " "
                            + configuration.print(Keys.OUTPUT_STALL_MAX) + " pubsub "
                            + configuration.print(Keys.SUBSCRIBER_BYTES_MAX) + " "
                            + configuration.print(Keys.SUBSCRIBER_LAG_BYTES_MAX) + " "
                            + configuration.print(Keys.OUTPUT_STALL_MAX))));

    /// All parameters, ordered by name.
    static Iterable<Parameter> all() {
        return ALL.values();
    }

    /// The parameter with a name; null if there is none.
    static @Nullable Parameter find(String name) {
        return ALL.get(name);
    }

    String value(Configuration configuration) {
        return reader.apply(configuration);
    }

    /// Sets the value. The current value is always accepted, because tools write back what they have read.
    ///
    /// @throws ConfigurationException if the value is invalid, or the parameter cannot be changed
    Configuration set(Configuration base, String value) {
        try {
            return writer.set(base, value);
        } catch (ConfigurationException refused) {
            if (value.equalsIgnoreCase(value(base))) return base;
            throw refused;
        }
    }

    private static Map<String, Parameter> all(List<Parameter> redisOnly) {
        List<Parameter> all = new ArrayList<>(redisOnly);
        for (Key<?> key : Keys.all()) all.add(of(key));
        var byName = new TreeMap<String, Parameter>();
        for (Parameter parameter : all) byName.put(parameter.name, parameter);
        return Collections.unmodifiableMap(byName);
    }

    private static <T> Parameter of(Key<T> key) {
        if (key.isSecret()) return secret(key);
        return key.isLive()
                ? new Parameter(
                        key.name(),
                        configuration -> configuration.print(key),
                        (base, value) -> base.replacing(key, value))
                : fixed(key.name(), configuration -> configuration.print(key));
    }

    /// A key whose value is never shown. A tool may write the mask back, and does not make it the password.
    private static <T> Parameter secret(Key<T> key) {
        Writer writer = (base, value) -> {
            if (value.equals(Secrets.HIDDEN)) {
                throw new ConfigurationException("must be the secret itself, not the mask that CONFIG GET shows");
            }
            return base.replacing(key, value);
        };
        return new Parameter(
                key.name(),
                configuration -> configuration.print(key).isEmpty() ? "" : Secrets.HIDDEN,
                key.isLive() ? writer : refusing("can't set immutable config"));
    }

    /// An older name of a key.
    private static <T> Parameter alias(String name, Key<T> key) {
        return new Parameter(name, configuration -> configuration.print(key), (base, value) -> base.with(key, value));
    }

    /// A parameter that is set when the node starts.
    private static Parameter fixed(String name, Function<Configuration, String> reader) {
        return new Parameter(name, reader, refusing("can't set immutable config"));
    }

    /// A Redis setting whose value is fixed here.
    private static Parameter fact(String name, String value, String why) {
        String wanted = value.isEmpty() ? "empty" : value;
        return new Parameter(name, _ -> value, refusing("must be " + wanted + ": " + why));
    }

    private static Writer refusing(String why) {
        return (_, _) -> {
            throw new ConfigurationException(why);
        };
    }
}
