package io.quorate.core.rpc;

/// The kind byte of each [PeerService]'s messages in a frame.
///
/// The numbers are part of the protocol between nodes: none changes, and none is used again. A new service takes
/// the next one; older nodes skip its messages. Kinds below 130 belong to replicas and to the control plane.
public enum MessageKind {
    /// Requests for other leaders, and their replies.
    FORWARDING(130),
    /// The rows of a cluster's backup.
    BACKUP(131),
    /// Messages to subscribers.
    PUBLISHING(132),
    /// Changed keys, for clients with caches of their own.
    TRACKING(133),
    /// Scripts and libraries of functions.
    SCRIPTS(134),
    /// The counts of keys.
    KEY_COUNTS(135),
    /// The setting of keyspace events.
    EVENT_SETTING(136),
    /// Commands for a client of another node.
    CLIENTS(137),
    /// Measurements of clocks.
    CLOCKS(138),
    /// Transactions over several partitions.
    TRANSACTIONS(139),

    /// Spans of keys on their way to another partition.
    MOVES(140),

    /// The sizes and loads of partitions, and hot keys.
    LOADS(141),

    /// Messages that one node passes on to others of its region.
    RELAYS(142),
    /// The partitions that nodes send to an object store.
    UPLOADS(143),
    /// The figures of nodes, for the console.
    REPORTS(144),
    /// Read indexes, for reads on followers.
    READ_INDEXES(145),
    /// The sizes of tables with `max-bytes`, and the uses of their keys.
    CAPACITY(146),
    /// The states of full disks.
    DISKS(147),
    /// The places of pops that wait for keys of several partitions.
    TURNS(148),

    /// The idle times of keys.
    IDLE_TIMES(149),
    /// Invalidations for a client of another node.
    REDIRECTIONS(150),
    /// The watches of a partition, for the successor of its leader.
    WATCHES(151),

    /// The events of change feeds, and their sizes.
    FEEDS(152);

    /// The lowest code of a service.
    public static final int FIRST_CODE = 130;

    private final int code;

    MessageKind(int code) {
        this.code = code;
    }

    /// The byte that begins each message of this kind, from 130 to 255.
    public int code() {
        return code;
    }
}
