package io.quorate.examples.packages;

import static redis.clients.jedis.params.ZRangeParams.zrangeParams;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Gatherers;
import redis.clients.jedis.AbstractPipeline;
import redis.clients.jedis.RedisClient;
import redis.clients.jedis.Response;
import redis.clients.jedis.UnifiedJedis;

/// Loads Debian's package index with Jedis and asks some questions.
public final class LoadPackages {
    /// Commands that are sent before their replies are read.
    private static final int PIPELINED = 1_000;
    /// Elements of one command, so that it holds nobody up.
    private static final int ELEMENTS = 1_000;

    private final UnifiedJedis store;
    private final List<Function<AbstractPipeline, Response<?>>> unsent = new ArrayList<>();
    private long sent;

    private LoadPackages(UnifiedJedis store) {
        this.store = store;
    }

    /// @param arguments the address of the store, redis://127.0.0.1:6379 unless given
    public static void main(String[] arguments) throws IOException {
        Catalogue catalogue = Catalogue.of(PackageIndex.ofApt());
        System.out.println(catalogue.hashes().size() + " packages");
        try (var store = RedisClient.create(arguments.length > 0 ? arguments[0] : "redis://127.0.0.1:6379")) {
            var loader = new LoadPackages(store);
            loader.load(catalogue);
            System.out.println(loader.sent + " commands acknowledged");
            loader.askQuestions();
        }
    }

    private void load(Catalogue catalogue) {
        store.del(Catalogue.SIZE, Catalogue.UPDATED);
        catalogue.hashes().forEach((key, fields) -> send(its -> its.hset(key, fields)));
        catalogue.sets().forEach((key, members) -> {
            for (List<String> some : parts(members)) {
                send(its -> its.sadd(key, some.toArray(String[]::new)));
            }
        });
        catalogue.sizes().forEach((name, size) -> send(its -> its.zadd(Catalogue.SIZE, size, name)));
        for (List<String> some : parts(catalogue.updated())) {
            send(its -> its.rpush(Catalogue.UPDATED, some.toArray(String[]::new)));
        }
        flush();
    }

    private static List<List<String>> parts(Collection<String> all) {
        return all.stream().gather(Gatherers.windowFixed(ELEMENTS)).toList();
    }

    private void send(Function<AbstractPipeline, Response<?>> command) {
        unsent.add(command);
        if (unsent.size() == PIPELINED) flush();
    }

    /// Sends what is there and waits until all of it is acknowledged.
    private void flush() {
        try (AbstractPipeline pipeline = store.pipelined()) {
            List<Response<?>> replies = new ArrayList<>();
            for (Function<AbstractPipeline, Response<?>> command : unsent) replies.add(command.apply(pipeline));
            pipeline.sync();
            replies.forEach(Response::get); // throws what was refused
        }
        sent += unsent.size();
        unsent.clear();
    }

    private void askQuestions() {
        System.out.println("the ten largest: "
                + store.zrange(Catalogue.SIZE, zrangeParams(0, 9).rev()));
        System.out.println("depend on libssl3: " + store.scard(Catalogue.NEEDS + "libssl3"));
        System.out.println("of Chris Lamb's: " + store.smembers(Catalogue.MAINTAINER + "lamby@debian.org"));
        System.out.println("redis-server is at " + store.hget(Catalogue.HASH + "redis-server", "Version"));
    }
}
