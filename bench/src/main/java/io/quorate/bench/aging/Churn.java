package io.quorate.bench.aging;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/// A workload that keeps its data at one size: each **round** adds an element and removes another one.
///
/// Requests are templates. `KEY` is the key, `NEW` the number of the added element, `OLDEST` that of the element added
/// `size` rounds before, `ANY` that of a random element that is still there, and `RANDOM` a random number.
///
/// @param size elements in the collection, or keys; more than fit into the row of a key
/// @param first requests before the first element
/// @param fill requests that add one of the first elements
/// @param round requests of each round
/// @param seldom requests of every hundredth round: reads that cost as much as many changes
/// @param counted a request whose reply stays `size`; empty if elements expire
public record Churn(String name, int size, String first, String fill, String round, String seldom, String counted) {
    /// The workload with an aim for its rate.
    static final String TOP_500 = "top-500 list";

    private static final int SELDOM_ROUNDS = 100;

    /// All workloads.
    public static final List<Churn> ALL = List.of(
            sorted(TOP_500, 500, "ZADD KEY RANDOM NEW", "ZREMRANGEBYRANK KEY 0 -501", "ZREVRANGE KEY 0 9"),
            sorted("sorted set, ZPOPMIN", 500, "ZADD KEY NEW NEW", "ZPOPMIN KEY", "ZRANGE KEY 0 9"),
            sorted("sorted set, ZPOPMAX", 500, "ZADD KEY -NEW NEW", "ZPOPMAX KEY", "ZREVRANGE KEY 0 9"),
            sorted(
                    "sorted set, sliding window",
                    500,
                    "ZADD KEY NEW NEW",
                    "ZREMRANGEBYSCORE KEY -inf OLDEST",
                    "ZCOUNT KEY -inf +inf"),
            sorted("sorted set, random ZREM", 500, "ZADD KEY RANDOM NEW", "ZREM KEY ANY", "ZRANGE KEY 0 -1"),
            of("list, LPOP", 500, "RPUSH KEY NEW", "LPOP KEY", "LRANGE KEY 0 -1", "LLEN KEY"),
            of("list, LREM", 200, "RPUSH KEY NEW", "LREM KEY 1 OLDEST", "LRANGE KEY 0 -1", "LLEN KEY"),
            of("set, SPOP", 500, "SADD KEY NEW", "SPOP KEY", "SMEMBERS KEY", "SCARD KEY"),
            of("set, SRANDMEMBER", 500, "SADD KEY NEW", "SREM KEY ANY; SRANDMEMBER KEY", "SSCAN KEY 0", "SCARD KEY"),
            of("hash, HDEL", 500, "HSET KEY NEW v", "HDEL KEY ANY", "HGETALL KEY; HSCAN KEY 0", "HLEN KEY"),
            new Churn(
                    "hash, fields that expire",
                    500,
                    "",
                    "HSET KEY NEW v",
                    "HSET KEY NEW v; HPEXPIRE KEY 5 FIELDS 1 NEW",
                    "HSCAN KEY 0 COUNT 100",
                    ""),
            of("stream, XDEL", 500, "XADD KEY NEW-1 f v", "XDEL KEY ANY-1", "XRANGE KEY - + COUNT 100", "XLEN KEY"),
            of("stream, XTRIM", 500, "XADD KEY NEW-1 f v", "XTRIM KEY MAXLEN 500", "XRANGE KEY - +", "XLEN KEY"),
            new Churn(
                    "stream, XACK",
                    500,
                    "XGROUP CREATE KEY g 0 MKSTREAM",
                    "XADD KEY NEW-1 f v; XREADGROUP GROUP g c STREAMS KEY >",
                    "XADD KEY MAXLEN 500 NEW-1 f v; XREADGROUP GROUP g c STREAMS KEY >; XACK KEY g ANY-1",
                    "XPENDING KEY g - + 100; XPENDING KEY g",
                    "XLEN KEY"),
            of("keys, DEL", 500, "SET KEY:NEW v EX 3600", "DEL KEY:ANY", "RANDOMKEY; SCAN 0; KEYS *7", "DBSIZE"),
            new Churn("keys that expire", 500, "", "SET KEY:NEW v", "SET KEY:NEW v PX 5", "RANDOMKEY; SCAN 0", ""));

    private static Churn sorted(String name, int size, String add, String remove, String seldom) {
        return of(name, size, add, remove, seldom, "ZCARD KEY");
    }

    private static Churn of(String name, int size, String add, String remove, String seldom, String counted) {
        return new Churn(name, size, "", add, add + "; " + remove, seldom, counted);
    }

    /// True if the elements are keys, so that the workload meets the dead keys of earlier ones.
    boolean isOfKeys() {
        return fill.contains("KEY:");
    }

    /// Begins the workload on a key that does not exist.
    public Run on(String key) {
        return new Run(this, key);
    }

    /// The requests of one workload on one key, always the same.
    public static final class Run {
        private final Churn churn;
        private final String key;
        private final SplittableRandom random = new SplittableRandom(1);
        /// The elements that `ANY` picks from.
        private final long[] live;

        private long newest;
        private long any;

        private Run(Churn churn, String key) {
            this.churn = churn;
            this.key = key;
            live = new long[churn.size];
        }

        /// The requests that bring the data to its size.
        public List<String[]> filling() {
            List<String[]> requests = new ArrayList<>();
            add(churn.first, requests);
            for (int i = 0; i < live.length; i++) {
                live[i] = ++newest;
                add(churn.fill, requests);
            }
            return requests;
        }

        /// The requests of the next rounds.
        public List<String[]> rounds(int count) {
            List<String[]> requests = new ArrayList<>();
            for (int i = 0; i < count; i++) {
                int place = random.nextInt(live.length);
                any = live[place];
                live[place] = ++newest;
                add(churn.round, requests);
                if (newest % SELDOM_ROUNDS == 0) add(churn.seldom, requests);
            }
            return requests;
        }

        /// The request whose reply is the size, if there is one.
        public List<String[]> counting() {
            List<String[]> requests = new ArrayList<>();
            add(churn.counted, requests);
            return requests;
        }

        private void add(String templates, List<String[]> requests) {
            if (templates.isEmpty()) return;
            for (String template : templates.split(";", -1)) {
                String[] words = template.strip().split(" ", -1);
                for (int i = 1; i < words.length; i++) words[i] = filled(words[i]);
                requests.add(words);
            }
        }

        private String filled(String word) {
            if (word.equals("RANDOM")) return Integer.toString(random.nextInt(1_000_000_000));
            if (word.equals("OLDEST")) return Long.toString(newest - live.length);
            return word.replace("NEW", Long.toString(newest))
                    .replace("ANY", Long.toString(any))
                    .replace("KEY", key);
        }
    }
}
