package io.quorate.core.shard.request;

/// The reasons for a request to wait. The feature that returns a [Verdict.Wait] also wakes the request.
public enum WaitReason {
    /// Rows that are read from the store.
    ROWS(true),
    /// The next leader of the partition, or a read index of the present one, for a limited time.
    LEADER(true),
    /// Room in the commit log, or in the memory for records that the store lacks.
    ROOM(false),
    /// Room in the memory for replies.
    MEMORY(false),
    /// A copy of the partition's keys that has fallen behind the writes.
    COPY(true),
    /// The place of the one request that runs in pieces.
    PLACE(false),
    /// Keys that another request keeps for itself: the one in pieces, or a waiter that is about to take their data.
    KEYS(false),
    /// The end of a long script that keeps the partition for itself, or the place of the one long script.
    SCRIPT(false),
    /// The request's own run, which goes on beside the shard's thread.
    ASIDE(true),
    /// Data in the keys of a blocking command.
    DATA(false),
    /// Events of a change feed.
    CHANGES(false),
    /// The answer of another node to a blocking command. If the keys have no data, the request then waits for [#DATA].
    ELSEWHERE(false),
    /// The answer of another node to a `WATCH`, or to the `EXEC` behind it.
    WATCHES(false),
    /// The answer of another node that its client is still there, before a pop for that client.
    CLIENT(true),
    /// The next turn, in which the request runs its next piece.
    TURN(true),
    /// A reply that the command completes later, or the end of a pause before routing.
    REPLY(true),
    /// The replies to the earlier requests of the connection.
    ORDER(true),
    /// The replies of several partitions, each to its part of the request.
    PARTS(true),
    /// The idle times of keys, which all shards are asked for.
    IDLE_TIMES(true),
    /// A step of a transaction over several partitions.
    TRANSACTION(true);

    /// False if the request gives up its fetched rows, which keep newer writes in memory.
    public final boolean keepsRows;

    WaitReason(boolean keepsRows) {
        this.keepsRows = keepsRows;
    }
}
