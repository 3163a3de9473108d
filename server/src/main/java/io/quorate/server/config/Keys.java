package io.quorate.server.config;

import io.quorate.core.control.metadata.Description;
import io.quorate.core.identity.ShardId;
import io.quorate.core.membership.Membership;
import io.quorate.core.node.Health;
import io.quorate.core.partition.GatherMode;
import io.quorate.core.store.RowKey;
import io.quorate.core.table.Capacity;
import io.quorate.core.table.Division;
import io.quorate.core.table.Eviction;
import io.quorate.core.table.PipelineOrder;
import io.quorate.core.table.Regions;
import io.quorate.server.config.Kind.Bytes;
import io.quorate.server.config.Kind.Choice;
import io.quorate.server.config.Kind.Count;
import io.quorate.server.config.Kind.Flag;
import io.quorate.server.config.Kind.Text;
import io.quorate.server.config.Kind.Time;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Every configuration key of a node, in the order of the manual.
public final class Keys {
    private static final KeyGroup KEYS = new KeyGroup();

    private static final long KIB = 1024;
    private static final long MIB = 1024 * KIB;
    private static final long GIB = 1024 * MIB;

    public static final Key<String> HOST = KEYS.fixed("host", new Text("an address of this machine"), "127.0.0.1", """
        Address on which clients are served. Any address but loopback needs `requirepass`, \
        [users](../operate/security.md#users), or \
        `protected-mode = no`.\
        """);
    public static final Key<Long> PORT = KEYS.fixed("port", new Count(-1, 65535), 6379L, """
        Port for clients. 0: any free port. -1: none; `tls-port` then takes its place for `admin-port` and \
        `peer-port`.\
        """);
    public static final Key<Long> ADMIN_PORT = KEYS.fixed("admin-port", new Count(-1, 65535), 0L, """
        HTTP port for the console, `/metrics`, `/healthz`, `/readyz` and `/cluster`, on the same host. 0: `port` + 2000. -1: \
        no admin port.\
        """);
    public static final Key<String> DATA =
            KEYS.fixed("data", new Text("a folder"), "./data", "Folder for the node's data. Created if missing.");
    public static final Key<Durability> DURABILITY = KEYS.add(
            new Key<>("durability", new Choice<>(Durability.class), Durability.FSYNC, false, false, true, """
                When a write is acknowledged. `fsync`: after it is synced, so that it survives a loss of power. \
                `buffered`: after it is handed to the operating system, so that it survives a crash of the \
                process; it is synced at most 1 s later. In a cluster durability is an option of each table, and \
                this key must keep its default, except in a [cluster of one](../operate/scale.md#a-single-node).\
                """));

    public static final Key<String> NAME = KEYS.fixed("name", new Text("a name"), "", """
        Name of the node, unique in its cluster: up to 64 letters, digits, `.`, `_` and `-`. Required in a \
        cluster.\
        """);
    public static final Key<String> JOIN = KEYS.fixed("join", new Text("addresses, separated by commas"), "", """
        The nodes that form a cluster when first started, this node included: `address` or `address:port` of each \
        node's peer port, the same list on all nodes. A node that is added later lists running nodes. Empty: the node stands alone, or finds its cluster in its \
        data folder.\
        """);
    public static final Key<Long> EXPECT = KEYS.fixed("expect", new Count(0, Membership.MEMBERS_MAX), 0L, """
        Number of nodes that form the cluster, if `join` is [one name for all of them](../operate/operations.md#one-name-for-all-nodes). \
        0: `join` lists each node, or this node only joins.\
        """);
    public static final Key<Division> PARTITION =
            KEYS.fixed("partition", new Kind.ChoiceOrAuto<>(List.of(Division.HASH, Division.ONE)), Division.HASH, """
        Where the keys of the table `default` lie in a cluster that this node forms. `auto`: they begin in one \
        partition, which [splits when that pays](../guides/partitions.md). `hash`: in 64 partitions from the start. \
        With either, `initial-partitions` sets another number. `one`: in one partition for ever. The same on all \
        nodes of `join`. `TABLE EXPLAIN default` shows the layout of a cluster that exists.\
        """);
    public static final Key<Long> SHARDS = KEYS.fixed("shards", new Count(0, ShardId.COUNT_MAX), 0L, """
        Least number of [shards](../operate/scale.md#shards), each with a thread of its own. 0: as many as the node's cluster has; \
        in a new cluster one for every two cores; on a single node one. More than 1 makes a single node a cluster of one, \
        for good. A cluster gains shards once all its nodes run them, and never loses any.\
        """);
    public static final Key<Long> CORES = KEYS.fixed("cores", new Count(0, 4_096), 0L, """
        The cores that the node can count on, if it sees more, as in a container without a CPU limit. A new cluster gets \
        its `shards` from them. 0: all that it sees.\
        """);
    public static final Key<Long> IO_THREADS = KEYS.fixed("io-threads", new Count(1, 128), 1L, """
        As in Redis: above 1, one less than this number of [threads](../operate/scale.md#a-single-node) serve clients' \
        sockets, TLS and parsing. Unless it is set, a single node takes half its cores, at most 8.\
        """);
    public static final Key<Long> INITIAL_PARTITIONS = KEYS.fixed("initial-partitions", new Count(0, 16_384), 0L, """
        Number of partitions with which tables by hash begin in a cluster that this node forms: a power of two, \
        the same on all nodes of `join`. They split early as data and nodes grow. 0: they \
        [begin whole](../guides/partitions.md), unless `partition` is set to `hash`.\
        """);
    public static final Key<GatherMode> GATHER = stored("gather", new Choice<>(GatherMode.class), GatherMode.AUTO, """
        Whether the whole cluster [gathers](../guides/partitions.md#gathered-keys) keys that are used together by \
        itself, and moves their leader to their clients. An upgraded cluster has `manual`. \
        A single node has all keys together.\
        """);
    public static final Key<Long> MOVE_RATE = KEYS.live("move-rate", new Bytes(0, 1L << 40), 32 * MIB, """
        Most bytes a second that this node sends for [moves](../guides/partitions.md#moves): splits, merges, changed \
        tables and new replicas. 0: no limit.\
        """);
    public static final Key<Duration> REPAIR_AFTER = KEYS.live(
            "repair-after",
            new Kind.TimeOrOff(new Time(Time.Unit.S, Duration.ofSeconds(1), Duration.ofDays(30))),
            Health.USUAL_REPAIR_AFTER,
            """
            Silence after which a node is dead, and its replicas are [rebuilt](../operate/recovery.md#automatic-repair). Give all nodes the \
            same value. `CONFIG SET` changes it for the whole cluster, and overrides the nodes' settings from then on.\
            """);
    public static final Key<PipelineOrder> PIPELINE_ORDER =
            stored("pipeline-order", new Choice<>(PipelineOrder.class), PipelineOrder.CONNECTION, """
                The requests of a connection that [take effect in order](../guides/transactions.md#pipelines), in the whole \
                cluster: all, or only those to one key, which is faster over partitions. \
                `quorate upgrade finish` sets `connection`, unless a node's settings name `key`. A single node always \
                keeps the order of all.\
                """);
    public static final Key<Long> SCRUB_RATE = KEYS.live("scrub-rate", new Bytes(0, GIB), 2 * MIB, """
        Bytes a second that the [scrub](../operate/recovery.md#damaged-files) reads, to find damaged files. 0: no scrub.\
        """);
    public static final Key<String> ADVERTISE = KEYS.fixed("advertise", new Text("an address"), "", """
        Address at which other nodes and cluster clients reach this node, if that is not `host`. Empty: the entry \
        of `join` that is an address of this machine, else `host`.\
        """);
    public static final Key<String> REGION = KEYS.fixed(
            "region",
            new Kind.Checked("a name", name -> {
                if (!name.isEmpty()) Regions.checkName("region", name);
            }),
            "",
            """
        The [region](../operate/regions.md) that the node's zone is in. Empty: none.\
        """);
    public static final Key<Boolean> REGION_COMPRESSION = KEYS.fixed("region-compression", new Flag(), true, """
        Compress the traffic with nodes of other regions, if these agree. With `tls-peers`, only if you set this.\
        """);
    public static final Key<String> ZONE = KEYS.fixed("zone", new Text("a name"), "default", """
        Failure domain of the node, such as a rack or an availability zone. Replicas are spread over the zones.\
        """);
    public static final Key<Long> WEIGHT = stored("weight", new Count(0, Description.WEIGHT_MAX), 1L, """
        The node's [share](../operate/scale.md#weights) of data and leads, beside the weights of the others. 0: a front \
        end, which serves clients and holds no data.\
        """);
    public static final Key<Long> PEER_PORT = KEYS.fixed("peer-port", new Count(0, 65535), 0L, """
        Port for the other nodes of the cluster. 0: `port` + 10000.\
        """);
    public static final Key<Long> DIRECT_PORT = KEYS.fixed("direct-port", new Count(-1, 65535), 0L, """
        Port for cluster clients, which ask each node only for the partitions that it leads. 0: `port` + 1000, or \
        none without `port`. -1: none.\
        """);
    public static final Key<Long> SENTINEL_PORT = KEYS.fixed("sentinel-port", new Count(-1, 65535), -1L, """
        Port that calls itself a Sentinel, for [clients that check this](../guides/move-in.md#sentinel), such as \
        StackExchange.Redis. 0: `port` + 20000. -1: none.\
        """);
    public static final Key<Duration> MAX_CLOCK_SKEW = KEYS.fixed(
            "max-clock-skew",
            new Time(Time.Unit.MS, Duration.ofMillis(10), Duration.ofHours(1)),
            Duration.ofMillis(500),
            """
            How far the clock of a node may differ from the others. A node whose clock is further off, as a majority \
            of the nodes agree, starts no write to tables with `conflict=lww`. Both nodes of a pair that differs by \
            more raise an alarm. It is also the largest jump of its clock that a node follows at once.\
            """);
    public static final Key<Boolean> PEER_FAULTS = KEYS.fixed("peer-faults", new Flag(), false, """
        Lets anybody who reaches the admin port isolate this node from others, drop and delay its messages to \
        them, or set its clock wrong, through `/faults`. Only for test clusters: `quorate dev --chaos` sets it.\
        """);

    public static final Key<String> LAB_SOCKET = KEYS.fixed("lab-socket", new Text("a file"), "", """
            Socket of the `quorate dev --chaos` that runs this node, which sets it: the console then has its \
            [lab](../operate/console.md#the-lab). Empty: no lab.\
            """);

    public static final Key<String> REQUIREPASS = KEYS.add(new Key<>(
            "requirepass", new Text("a password"), "", true, true, "Password for `AUTH`. Empty: no password."));
    public static final Key<Boolean> PROTECTED_MODE = KEYS.fixed("protected-mode", new Flag(), true, """
        Without a password, serve loopback only: a node that is to listen on another address does not start.\
        """);

    public static final Key<Long> MAXCLIENTS = KEYS.live(
            "maxclients",
            new Count(1, 100_000),
            10_000L,
            "Maximum number of client connections. Further ones are refused.");
    public static final Key<Long> DATABASES = KEYS.fixed(
            "databases",
            new Count(1, RowKey.DATABASES_MAX),
            (long) RowKey.DATABASES_MAX,
            "Number of databases that `SELECT` accepts, from 0.");
    public static final Key<Long> MAXMEMORY = stored("maxmemory", new Kind.Bytes(0, Capacity.BYTES_MAX), 0L, """
            The [`max-bytes`](../guides/cache.md) of the table `default`, in the whole cluster; 0 for no bound. It limits \
            keys and values, not memory.\
            """);
    public static final Key<String> MAXMEMORY_POLICY = stored(
            "maxmemory-policy",
            new Kind.Checked("a policy of Redis", text -> {
                if (Eviction.of(text).isEmpty())
                    throw new IllegalArgumentException("must be one of "
                            + Stream.of(Eviction.values()).map(Eviction::policy).collect(Collectors.joining(", ")));
            }),
            Eviction.NONE.policy(),
            "The `evict` of the table `default`, set as `maxmemory` is.");
    public static final Key<String> SENTINEL_MASTERS = KEYS.live(
            "sentinel-masters",
            new Kind.Text("names, separated by commas"),
            "mymaster",
            "The names that `SENTINEL MASTERS` lists, where redis-py [looks for its service](../guides/move-in.md#sentinel).");

    private static final String ENCODING = "Only decides what `OBJECT ENCODING` says, as in Redis: ";
    public static final Key<Long> HASH_ENTRIES =
            packed("hash-max-listpack-entries", 512, "most fields of a `listpack`.");
    public static final Key<Long> HASH_VALUE = packed("hash-max-listpack-value", 64, "longest field or value in one.");
    public static final Key<Long> SET_NUMBERS = packed("set-max-intset-entries", 512, "most members of an `intset`.");
    public static final Key<Long> SET_ENTRIES =
            packed("set-max-listpack-entries", 128, "most members of a `listpack`.");
    public static final Key<Long> SET_VALUE = packed("set-max-listpack-value", 64, "longest member in one.");
    public static final Key<Long> ZSET_ENTRIES =
            packed("zset-max-listpack-entries", 128, "most members of a `listpack`.");
    public static final Key<Long> ZSET_VALUE = packed("zset-max-listpack-value", 64, "longest member in one.");
    public static final Key<Long> LIST_SIZE = KEYS.live(
            "list-max-listpack-size",
            new Count(Integer.MIN_VALUE, Integer.MAX_VALUE),
            -2L,
            ENCODING + "most elements of a `listpack`; -1 to -5: 4, 8, 16, 32 or 64 KiB. 0 means 1, and less than -5"
                    + " means -5.");
    /// Asks for what the store does anyway, so nothing reads this key. Tools set it together with the others.
    public static final Key<Long> LIST_COMPRESSION = KEYS.live("list-compress-depth", new Count(0, 1 << 16), 0L, """
                In Redis, the ends of a list that are not compressed. Here the store compresses all but its newest \
                data, whatever this says: no value makes lists larger.\
                """);
    public static final Key<Long> HLL_SPARSE = KEYS.live(
            "hll-sparse-max-bytes",
            new Count(0, 16_000),
            3_000L,
            "Size up to which a HyperLogLog has the sparse encoding. It then takes more time and less space.");
    public static final Key<Long> STREAM_ENTRIES = KEYS.live(
            "stream-node-max-entries",
            new Count(0, 1 << 30),
            100L,
            "Most entries in a node of a stream; `XTRIM` with `~` removes whole nodes. 0: any number.");
    public static final Key<Long> STREAM_BYTES = KEYS.live(
            "stream-node-max-bytes", new Count(0, 1 << 30), 4_096L, "Most bytes in a node of a stream. 0: any number.");
    public static final Key<Duration> TIMEOUT =
            KEYS.live("timeout", new Time(Time.Unit.S, Duration.ZERO, Duration.ofDays(365)), Duration.ZERO, """
                Disconnects a client that has sent nothing for this long. 0: never.\
                """);
    public static final Key<Duration> TCP_KEEPALIVE = KEYS.live(
            "tcp-keepalive", new Time(Time.Unit.S, Duration.ZERO, Duration.ofHours(9)), Duration.ofMinutes(5), """
            Idle time after which the operating system probes whether the client is still there. 0: never. A change \
            applies to clients that connect later.\
            """);
    public static final Key<Long> TCP_BACKLOG = KEYS.fixed("tcp-backlog", new Count(1, 65535), 1024L, """
        Maximum number of connections that wait to be accepted. The operating system may allow fewer.\
        """);

    public static final Key<Long> PROTO_MAX_BULK_LEN = KEYS.fixed(
            "proto-max-bulk-len",
            new Bytes(MIB, 512 * MIB),
            64 * MIB,
            "Longest argument of a request, and so the longest value.");
    public static final Key<Long> ARGUMENTS_MAX = KEYS.fixed(
            "limits.arguments",
            new Count(16, 16L << 20),
            1L << 20,
            "Maximum number of arguments of a request, the command name included.");
    public static final Key<Long> INLINE_BYTES_MAX = KEYS.fixed(
            "limits.inline-bytes",
            new Bytes(KIB, MIB),
            64 * KIB,
            "Longest inline request (a line of text instead of RESP).");
    public static final Key<Long> REQUEST_BYTES_MAX = KEYS.fixed(
            "limits.request-bytes",
            new Bytes(MIB, 2 * GIB),
            96 * MIB,
            "Maximum size of a request, all arguments together.");
    public static final Key<Long> UNANSWERED_MAX =
            KEYS.live("limits.unanswered-requests", new Count(1, 1L << 20), 1024L, """
                Maximum number of requests in progress on one connection. At the limit the node stops reading from the \
                connection until some are answered, so a pipeline may be of any length.\
                """);
    public static final Key<Long> UNANSWERED_BYTES_MAX =
            KEYS.live("limits.unanswered-bytes", new Bytes(KIB, GIB), 8 * MIB, """
                Maximum size of the requests in progress on one connection. At the limit the node stops reading \
                from the connection.\
                """);
    public static final Key<Long> OUTPUT_PAUSE_BYTES =
            KEYS.live("limits.output-pause-bytes", new Bytes(KIB, GIB), 16 * MIB, """
                Size of a client's unread replies above which the node stops reading its requests.\
                """);
    public static final Key<Long> OUTPUT_BYTES_MAX =
            KEYS.live("limits.output-bytes", new Bytes(MIB, 64 * GIB), GIB, """
        Size of a client's unread replies above which it is disconnected.\
        """);
    public static final Key<Long> SUBSCRIBER_BYTES_MAX =
            KEYS.live("limits.subscriber-bytes", new Bytes(64 * KIB, 64 * GIB), 32 * MIB, """
                Size of unread output above which a client is disconnected when the next message from a channel, or \
                the next line of `MONITOR`, arrives for it.\
                """);
    public static final Key<Long> SUBSCRIBER_LAG_BYTES_MAX =
            KEYS.live("limits.subscriber-lag-bytes", new Bytes(64 * KIB, 64 * GIB), 8 * MIB, """
                Size of unread output above which a client with subscriptions, or in `MONITOR`, is disconnected if it \
                stays above for `limits.output-stall`.\
                """);
    public static final Key<Long> OVERFLOW_BYTES_MAX =
            KEYS.live("limits.overflow-bytes", new Bytes(0, 1024 * GIB), 16 * GIB, """
                Maximum size of unread replies in files of the data folder, for clients that send a whole \
                pipeline before they read. One client may use half of this, and all together half of the disk's \
                free space.\
                """);
    public static final Key<Duration> OUTPUT_STALL_MAX = KEYS.live(
            "limits.output-stall",
            new Time(Time.Unit.S, Duration.ofSeconds(1), Duration.ofDays(1)),
            Duration.ofMinutes(1),
            """
            Disconnects a client that has more unread replies than `limits.output-pause-bytes` and has neither read \
            nor sent anything for this long.\
            """);
    public static final Key<Long> CLIENTS_BYTES_MAX =
            KEYS.live("limits.clients-bytes", new Bytes(MIB, 64 * GIB), 192 * MIB, """
                Memory for the requests, transactions, watches, subscriptions and unread replies of all clients. \
                Above it, large requests are read one at a time. Above half of it, large replies are made one at a \
                time, and unread ones go to files. If that is not enough, the client that holds the most is \
                disconnected.\
                """);
    public static final Key<Duration> INPUT_STALL_MAX = KEYS.live(
            "limits.input-stall",
            new Time(Time.Unit.S, Duration.ofSeconds(1), Duration.ofDays(1)),
            Duration.ofSeconds(10),
            """
            While others wait because of `limits.clients-bytes`, disconnects the client whose large request is being \
            read if it sends less than 256 KiB in this time, and a client that reads nothing while no file has room \
            for its replies.\
            """);

    public static final Key<Long> ROWS_CACHE_BYTES =
            KEYS.fixed("rows.cache-bytes", new Bytes(0, 8 * GIB), 64 * MIB, """
                Memory for hot rows, outside the heap; their index takes up to an eighth more. If not set, the cache \
                shrinks while the node or the machine is short of memory.\
                """);
    public static final Key<Long> ROWS_BACKLOG_BYTES =
            KEYS.fixed("rows.backlog-bytes", new Bytes(MIB, 1024 * GIB), 48 * MIB, """
                Memory for written rows that are not yet in the store, on the heap. At the limit writes wait.\
                """);
    public static final Key<Long> STORE_BLOCK_CACHE_BYTES =
            KEYS.fixed("store.block-cache-bytes", new Bytes(8 * MIB, 1024 * GIB), 64 * MIB, """
                Memory for cached blocks of RocksDB's files, outside the heap.\
                """);
    public static final Key<Long> STORE_WRITE_BUFFER_BYTES =
            KEYS.fixed("store.write-buffer-bytes", new Bytes(MIB, GIB), 32 * MIB, """
                Memory for each of RocksDB's two write buffers, outside the heap. Larger buffers make fewer \
                files.\
                """);
    public static final Key<Long> SCRIPTS_MEMORY_BYTES =
            KEYS.fixed("scripts.memory-bytes", new Bytes(8 * MIB, 64 * GIB), 256 * MIB, """
                Memory on the heap for the live values of a script and for the loaded libraries, divided among the \
                shards. A script that needs more is ended. It can be at most a third of the heap's old generation.\
                """);
    public static final Key<Long> STORE_READERS = KEYS.fixed("store.readers", new Count(1, 64), 2L, """
        Threads that read rows from the disk.\
        """);
    public static final Key<Long> COMMITLOG_SEGMENT_BYTES =
            KEYS.fixed("commitlog.segment-bytes", new Bytes(4 * MIB, GIB), 8 * MIB, """
                Size of each file of the commit log.\
                """);
    public static final Key<Long> COMMITLOG_FLUSH_BYTES =
            KEYS.fixed("commitlog.flush-bytes", new Bytes(MIB, 64 * GIB), 64 * MIB, """
                Commit log that a start after a crash may have to replay: at this size the store is flushed, and \
                the log's files are used again. A lower value makes that start faster, a higher one writes less \
                to the disk. In a cluster it is at most a tenth of the heap, because the newest log entries are \
                kept in memory.\
                """);

    public static final Key<String> KEYSPACE_EVENTS =
            KEYS.live("notify-keyspace-events", new Kind.EventClasses(), "", """
        Events of keys that are published, as letters of Redis: `K` on channels named after the key, `E` on channels \
        named after the event, and the classes `g$lshzxetdmn`, of which `A` means all but `mn`. In a cluster \
        `CONFIG SET` changes it on all nodes, and the value lasts over restarts. The events in the configuration of \
        one node are published by all while that node runs, from its start until the next `CONFIG SET`.\
        """);

    public static final Key<Long> TRACKING_KEYS_MAX = KEYS.live(
            "tracking-table-max-keys",
            new Count(0, 1L << 32),
            1_000_000L,
            "Maximum number of keys that are remembered for `CLIENT TRACKING`: clients are told to drop the oldest above"
                    + " it. 0: no limit.");

    public static final Key<Duration> SLOWLOG_LOG_SLOWER_THAN = KEYS.live(
            "slowlog-log-slower-than",
            new Time(Time.Unit.US, Duration.of(-1, ChronoUnit.MICROS), Duration.ofHours(1)),
            Duration.ofMillis(10),
            "Commands that run longer are kept in `SLOWLOG`. -1: none.");
    public static final Key<Long> SLOWLOG_MAX_LEN = KEYS.live(
            "slowlog-max-len", new Count(0, 1L << 20), 128L, "Maximum number of commands kept in `SLOWLOG`. 0: none.");

    public static final Key<Duration> LATENCY_THRESHOLD = KEYS.live(
            "latency-monitor-threshold",
            new Time(Time.Unit.MS, Duration.ZERO, Duration.ofHours(1)),
            Duration.ZERO,
            "Commands, syncs and turns of the thread that serves clients are sampled for `LATENCY` if they take so long."
                    + " 0: none.");

    public static final Key<Duration> BUSY_REPLY_THRESHOLD = KEYS.live(
            "busy-reply-threshold",
            new Time(Time.Unit.MS, Duration.ofMillis(1), Duration.ofHours(1)),
            Duration.ofSeconds(5),
            """
            Time after which other requests do not wait for a script any more, and are refused with `BUSY`. \
            `SCRIPT KILL` and `FUNCTION KILL` end the script.\
            """);

    public static final Key<Long> BULK_BUSY_KEYS_PER_SECOND =
            KEYS.live("bulk.busy-keys-per-second", new Count(0, 100_000_000), 30_000L, """
                Keys a second that all bulk reads of a node may look at together while other clients send it 100 \
                requests a second or more. 0: no limit.\
                """);

    public static final Key<Long> DISK_ALARM_FREE_BYTES =
            KEYS.live("disk.alarm-free-bytes", new Bytes(0, 1024 * GIB), GIB, """
                Free space on the data's disk below which an alarm is raised: in the log, in `INFO` and in \
                `/metrics`.\
                """);

    public static final Key<Long> DISK_RESERVE_BYTES =
            KEYS.fixed("disk.reserve-bytes", new Bytes(16 * MIB, 1024 * GIB), 512 * MIB, """
                Free space below which the data's disk counts as full; at most a fifth of the disk. It is kept for \
                deletions and their compactions.\
                """);

    private Keys() {}

    /// All keys, in the order of the manual.
    public static List<Key<?>> all() {
        return Stream.of(
                        KEYS, TlsKeys.KEYS, PeerKeys.KEYS, AclKeys.KEYS, UserKeys.KEYS, AbuseKeys.KEYS, BackupKeys.KEYS)
                .flatMap(group -> group.all().stream())
                .toList();
    }

    /// The keys that are [stored][Key#isStored].
    public static List<Key<?>> stored() {
        return all().stream().filter(Key::isStored).toList();
    }

    private static <T> Key<T> stored(String name, Kind<T> kind, T byDefault, String about) {
        return KEYS.add(new Key<>(name, kind, byDefault, true, false, true, about));
    }

    private static Key<Long> packed(String name, long byDefault, String about) {
        return KEYS.live(name, new Count(0, 1 << 30), byDefault, ENCODING + about);
    }
}
