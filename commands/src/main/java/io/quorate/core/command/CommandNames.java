package io.quorate.core.command;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.List;

/// The names that a rule about a user's rights may contain: the commands of Redis 7.4, built or not, and all others
/// of Quorate.
///
/// Rules are read before there is a [CommandTable], so the names stand here. A test compares them with the
/// declarations. Each name has a number, which may differ between releases and is never stored. Request prefixes have a
/// list of their own, in `core.shard`.
public final class CommandNames {
    /// The number of a name that is not listed.
    public static final int NONE = -1;

    private static final String PLAIN = """
        append asking auth bgrewriteaof bgsave bitcount bitfield bitfield_ro bitop bitpos blmove blmpop blpop brpop
        brpoplpush bzmpop bzpopmax bzpopmin copy dbsize debug decr decrby del discard dump echo eval eval_ro evalsha
        evalsha_ro exec exists expire expireat expiretime failover fcall fcall_ro flushall flushdb geoadd geodist
        geohash geopos georadius georadius_ro georadiusbymember georadiusbymember_ro geosearch geosearchstore get getbit
        getdel getex getrange getset hdel hello hexists hexpire hexpireat hexpiretime hget hgetall hincrby hincrbyfloat
        hkeys hlen hmget hmset hpersist hpexpire hpexpireat hpexpiretime hpttl hrandfield hscan hset hsetnx hstrlen httl
        hvals incr incrby incrbyfloat info keys lastsave lcs lindex linsert llen lmove lmpop lolwut lpop lpos lpush
        lpushx lrange lrem lset ltrim mget migrate monitor move mset msetnx multi persist pexpire pexpireat pexpiretime
        pfadd pfcount pfdebug pfmerge pfselftest ping psetex psubscribe psync pttl publish punsubscribe quit randomkey
        readonly readwrite rename renamenx replconf replicaof reset restore restore-asking role rpop rpoplpush rpush
        rpushx sadd save scan scard sdiff sdiffstore select set setbit setex setnx setrange shutdown sinter sintercard
        sinterstore sismember slaveof smembers smismember smove sort sort_ro spop spublish srandmember srem sscan
        ssubscribe strlen subscribe substr sunion sunionstore sunsubscribe swapdb sync time touch ttl type unlink
        unsubscribe unwatch wait waitaof watch xack xadd xautoclaim xclaim xdel xlen xpending xrange xread xreadgroup
        xrevrange xsetid xtrim zadd zcard zcount zdiff zdiffstore zincrby zinter zintercard zinterstore zlexcount zmpop
        zmscore zpopmax zpopmin zrandmember zrange zrangebylex zrangebyscore zrangestore zrank zrem zremrangebylex
        zremrangebyrank zremrangebyscore zrevrange zrevrangebylex zrevrangebyscore zrevrank zscan zscore zunion
        zunionstore
        delex delifeq digest hgetdel hgetex hsetex msetex xackdel xdelex

            backup changes clocks consistency discarded lateness lock locks lost range receipt renew resolve session
        siblings transactions unlock watermark
        """;

    /// Containers, each followed by its subcommands and a semicolon.
    private static final String CONTAINERS = """
        acl cat deluser dryrun genpass getuser help list load log save setuser users whoami;
        client caching capa getname getredir help id info kill list no-evict no-touch pause reply setinfo setname
                tracking trackinginfo unblock unpause;
        cluster addslots addslotsrange bumpepoch count-failure-reports countkeysinslot delslots delslotsrange failover
            flushslots forget getkeysinslot help info keyslot links meet myid myshardid nodes replicas replicate reset
            saveconfig set-config-epoch setslot shards slaves slots;
        command count docs getkeys getkeysandflags help info list;
        config get help resetstat rewrite set;
        function delete dump flush help kill list load restore stats;
        latency doctor graph help histogram history latest reset;
        memory doctor help malloc-stats purge stats usage;
        module help list load loadex unload;
        object encoding freq help idletime refcount;
        pubsub channels help numpat numsub shardchannels shardnumsub;
        script debug exists flush help kill load;
        sentinel ckquorum failover get-master-addr-by-name get-primary-addr-by-name help master masters myid
                primaries primary replicas sentinels slaves;
            slowlog get help len reset;
        xgroup create createconsumer delconsumer destroy help setid;
        xinfo consumers groups help stream;
            counter add help;
        bulk help pace plan position read;
        gather add help list remove;
        node add help layout maintenance remove replace report rewind upgrade;
        table alter create describe drop explain help hotkeys list moves partitions split
        """;

    private static final List<String> SORTED = sorted();

    /// The numbers of the commands that look at a key without using it, as in Redis.
    private static final BitSet LOOKING =
            words("""
        exists expiretime memory|usage object|encoding object|freq object|idletime object|refcount pexpiretime pttl ttl
        type watch
        """).stream().mapToInt(CommandNames::numberOf).collect(BitSet::new, BitSet::set, BitSet::or);

    private CommandNames() {}

    /// False for the number of a command that looks at a key without using it.
    static boolean isUse(int number) {
        return number == NONE || !LOOKING.get(number);
    }

    private static List<String> sorted() {
        List<String> names = new ArrayList<>(words(PLAIN));
        for (String family : CONTAINERS.split(";", -1)) {
            List<String> words = words(family);
            names.add(words.getFirst());
            for (String sub : words.subList(1, words.size())) names.add(words.getFirst() + '|' + sub);
        }
        Collections.sort(names);
        return List.copyOf(names);
    }

    private static List<String> words(String text) {
        return List.of(text.strip().split("\\s+", -1));
    }

    /// The number of names; each has a number below it.
    public static int count() {
        return SORTED.size();
    }

    /// @param name lower case; `container|sub` for a subcommand
    /// @return [#NONE] if the name is not listed
    public static int numberOf(String name) {
        return Math.max(NONE, Collections.binarySearch(SORTED, name));
    }

    /// True for the name of a command with subcommands. Each has the subcommand `HELP`.
    public static boolean isContainer(String name) {
        return numberOf(name + "|help") != NONE;
    }
}
