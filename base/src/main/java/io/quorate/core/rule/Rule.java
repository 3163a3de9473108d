package io.quorate.core.rule;

import java.util.Arrays;
import java.util.List;

/// A rule without which the system misbehaves. The simulator drops each rule in turn, and must detect the damage.
///
/// A rule's name states what holds while the rule is in force.
public enum Rule {
    /// A reply that asked for `fsync` leaves only after a sync that covers all entries that the command has written
    /// or read.
    SYNC_BEFORE_ACKNOWLEDGE("acknowledge before the sync"),
    /// Recovery cuts off a batch that was only partly written before a crash, and everything behind it.
    TORN_TAIL_IS_CUT("keep a torn tail"),
    /// A batch whose checksum does not match its bytes is never replayed.
    CHECKSUM_IS_VERIFIED("accept a bad checksum"),
    /// Damage below the offset that is known to be synced is refused, and never taken for a torn tail.
    SYNCED_DAMAGE_IS_REFUSED("cut a damaged record below the synced offset as if it were a torn tail"),
    /// Records are replayed in the order in which they were appended.
    REPLAY_IN_ORDER("replay out of order"),
    /// A batch left over from the earlier use of a recycled segment is not part of the log.
    STALE_BATCH_IS_IGNORED("replay a stale record of a recycled segment"),
    /// A batch continues only the batch whose checksum it repeats, not another one with the right number.
    BATCHES_ARE_CHAINED("go on with a batch that was written behind another one"),
    /// Replay starts right behind the LSN that is stored with the data.
    REPLAY_FROM_APPLIED("forget the applied offset stored with the data"),
    /// Records that the data had not flushed when the node stopped are replayed from the commit log.
    REPLAY_UNFLUSHED("drop the memtable without replay"),
    /// A segment is recycled only after all its records were flushed with the data.
    RECYCLE_AFTER_FLUSH("recycle a segment before its records are flushed"),
    /// The data receives only records that are synced to the commit log. Otherwise a loss of power could leave the
    /// log behind the data.
    STORE_BEHIND_LOG("apply to the data what is not yet synced"),
    /// A reply waits for the newest write that the command has read, not only for its own.
    READ_WAITS_FOR_WHAT_IT_SAW("a read answers from a write that is not yet durable"),
    /// A client is told that a watched key has changed only once the change is durable.
    NIL_WAITS_FOR_WHAT_IT_SAW("a broken watch is told before the change is durable"),
    /// An expired key is deleted in the log before any client is told that it is gone.
    EXPIRY_IS_LOGGED("tell that a key expired without a record of it"),
    /// A fetched row never replaces a write that was made since the fetch began.
    FETCH_YIELDS_TO_WRITE("a cold read overwrites a write made while it was fetched"),
    /// Time never falls behind the highest time in the log, whatever the wall clock says.
    TIME_ABOVE_LOG("judge expiry by the wall clock alone"),
    /// The replies of a connection leave in the order of its requests.
    REPLIES_IN_ORDER("a reply overtakes one that is held back"),
    /// A row that was read from disk stays hidden if all keys were deleted since.
    DELETION_HIDES_ROWS("a fetched row outlives the deletion of all keys"),
    /// A write to a watched key breaks the watch.
    WRITE_BREAKS_WATCH("a write leaves the watches of its key whole"),
    /// A listing that takes several turns includes writes to the part already listed, so its result is that of its
    /// end.
    LISTING_KEEPS_UP("a listing of keys misses what is written behind it"),
    /// A value that is built in several turns is built from one state of its sources.
    BUILT_FROM_ONE_STATE("go on with a copy whose source has changed"),
    /// While a long script runs, nothing else writes to its partition.
    SCRIPT_KEEPS_ITS_PARTITION("others write while a long script runs"),
    /// The elements of an unfinished collection are not swept, although no key refers to them yet.
    UNFINISHED_IS_NOT_SWEPT("sweep what is being made"),
    /// All writes of a request or a transaction form one record: a crash leaves all of them or none.
    TRANSACTION_IS_ONE_RECORD("log the changes of a transaction one by one"),
    /// The elements of a new collection are stored under a generation that was never used before.
    GENERATION_IS_NEW("forget to bump the generation"),
    /// Elements that a key still refers to are not swept, even if another key that referred to them is gone.
    LIVING_IS_NOT_SWEPT("sweep the living generation"),
    /// A cached range follows every change to its rows.
    CACHE_FOLLOWS_WRITES("a cached range keeps a deleted row"),
    /// An overwritten element counts once.
    OVERWRITE_COUNTS_ONCE("count the wrong cardinality on overwrite"),
    /// The time in which a process itself was stopped never counts as the silence of others.
    OWN_PAUSE_IS_NOT_EVIDENCE("a process that was stopped suspects everybody when it wakes"),
    /// A node's newer statement is never replaced by an older one that others pass on.
    STALE_GOSSIP_IS_IGNORED("believe gossip that is older than what is known"),
    /// A node is suspected only after others were asked whether they hear it.
    PROBE_BEFORE_SUSPICION("suspect a node without asking anybody else"),

    /// The epochs of a partition only grow, and none is given to two leaders.
    EPOCHS_GROW(Part.CONTROL, "an epoch is handed out again"),
    /// An epoch belongs to one process: a restarted node needs a new epoch to lead.
    EPOCH_NAMES_ONE_PROCESS(Part.CONTROL, "a restarted leader goes on in its old epoch"),
    /// A new replica set differs from the established one by a single replica.
    ONE_REPLICA_AT_A_TIME(Part.CONTROL, "two replica-set changes at once"),
    /// Until a new set is established, every newer epoch carries either that set or the last established one.
    NEVER_A_THIRD_SET(Part.CONTROL, "a third replica set before establishment"),
    /// A replica set is established only by the opening entry of the newest epoch.
    NEWEST_EPOCH_ESTABLISHES(Part.CONTROL, "the no-op of an older epoch establishes a replica set"),
    /// A removed identity never counts again: its promises may be lost together with its folder.
    REMOVED_NEVER_RETURNS(Part.CONTROL, "a node that lost its folder comes back under its old identity"),
    /// A new replica counts only once it has everything that the others have committed.
    CAUGHT_UP_BEFORE_COUNTING(Part.CONTROL, "promote a learner that is behind"),
    /// A leader that has skipped changes of the metadata treats its learner as one that was given up and added again.
    SKIPPED_METADATA_DOUBTS_LEARNER(Part.CONTROL, "trust a learner's progress across a snapshot of the metadata"),
    /// A table opens only after all partitions that held its keys have closed them.
    TABLE_OPENS_AFTER_CLOSE(Part.CONTROL, "a table opened before every old partition has closed"),
    /// A change of the libraries of functions is made only on the version that it was computed from.
    LIBRARIES_CHANGE_IN_TURN(Part.CONTROL, "libraries are changed from an outdated version"),

    // ---- Log replication ----

    /// A leader commits up to an entry of its own epoch only; all earlier entries are committed with it.
    COMMIT_ENDS_IN_OWN_EPOCH(Part.LOG, "commit without the current-epoch rule"),
    /// A new leader first has a majority promise to refuse older epochs.
    TAKEOVER_FENCES(Part.LOG, "no fence"),
    /// A promise counts only once the promise, and the log before it, are synced.
    PROMISE_IS_SYNCED(Part.LOG, "a promise counted before it is durable"),
    /// An epoch is led only by the process that it was given to.
    REIGN_ENDS_WITH_PROCESS(Part.LOG, "a restarted leader goes on in its old epoch"),
    /// A process takes an epoch over only once.
    EPOCH_IS_TAKEN_ONCE(Part.LOG, "a retaken epoch"),
    /// If epochs are won by vote, a replica promises each epoch to one candidate only.
    VOTE_IS_GIVEN_ONCE(Part.LOG, "a vote given twice in an epoch"),
    /// A vote is for a process: after a restart, the node's next process may lack the promises made to it.
    VOTE_NAMES_PROCESS(Part.LOG, "a restarted candidate gets the votes of its former process"),
    /// Before a candidate stands for an epoch, a majority must miss its leader.
    PRE_VOTE_BEFORE_EPOCH(Part.LOG, "no pre-vote (a rejoining node unseats a healthy leader: a liveness check)"),
    /// Of two voters that ask each other for consent at once, the one with the higher number gives way.
    HIGHER_VOTER_GIVES_WAY(Part.LOG, "two voters that ask at once split the vote (a liveness check)"),
    /// If epochs are won by vote, a leader that hears no majority steps down.
    LEADER_HEARS_MAJORITY(Part.LOG, "a deaf leader goes on"),
    /// A snapshot contains the replica set that is in force at its last entry.
    SNAPSHOT_CARRIES_SETS(Part.LOG, "a snapshot without the replica set in force"),
    /// If an entry with a replica set is cut, the previous set is in force again.
    CUT_SET_GIVES_WAY(Part.LOG, "a replica set that was cut stays in force"),
    /// A leader changes the replica set only after an entry of its own epoch is committed.
    SET_CHANGES_IN_OWN_EPOCH(Part.LOG, "a leader changes the set before it has committed in its epoch"),
    /// A leader changes the replica set only after the previous change is committed.
    ONE_SET_CHANGE_AT_A_TIME(Part.LOG, "two replica-set changes at once in system's log"),
    /// A leader serves only once its opening entry is committed.
    SERVE_AFTER_OPENING(Part.LOG, "serve before the no-op commits"),
    /// A read is confirmed only by a round that started after the read was executed.
    CONFIRMATION_STARTS_AFTER_READ(Part.LOG, "a confirmation round that started before the read"),
    /// A node that has promised a newer epoch does not confirm reads in an older one.
    CONFIRMATION_KNOWS_PROMISES(Part.LOG, "a confirmation that ignores promises made since"),
    /// The count of a shard's promises changes together with a promise, before the promise is sent.
    COUNT_MOVES_WITH_PROMISE(Part.LOG, "a promise is answered before the count of promises moves"),
    /// The count of a shard's promises belongs to one run of its process: the count of another run confirms
    /// nothing.
    COUNT_BELONGS_TO_PROCESS(Part.LOG, "the count of promises of a former process confirms"),
    /// A round belongs to the process that began it: an answer to another run's question confirms nothing.
    ROUND_BELONGS_TO_PROCESS(Part.LOG, "an answer to a former process confirms a read"),
    /// A leader counts a lease from when it asked for it, minus the possible clock drift. The lease therefore ends
    /// for the leader before it ends for the nodes that have granted it.
    LEASE_IS_WITHIN_GRANT(Part.LOG, "lease longer than followers sit out"),
    /// Leases are timed by monotonic clocks.
    LEASE_IS_MONOTONIC(Part.LOG, "wall clock in the lease"),
    /// A node that has granted a lease promises no newer epoch until the lease has ended.
    GRANT_IS_SAT_OUT(Part.LOG, "a newer epoch promised while a lease runs"),
    /// A leader that has given up its leases, so that others need not wait for their end, never relies on them
    /// again.
    GIVEN_UP_LEASE_IS_OVER(Part.LOG, "a leader goes on with a lease that it has given up"),
    /// A restarted node promises nothing until all leases have ended that it may have granted before.
    RESTARTED_SITS_OUT_LEASE(Part.LOG, "a restarted replica does not sit out the lease"),
    /// Messages of an epoch older than the promised one are refused.
    FENCED_APPEND_IS_REFUSED(Part.LOG, "accept what a deposed leader sends"),
    /// A follower cuts the end of its log if it differs from the leader's.
    DIVERGING_TAIL_IS_CUT(Part.LOG, "keep a diverging tail"),
    /// Committed entries are never cut.
    COMMITTED_IS_NOT_CUT(Part.LOG, "cut below the commit offset"),
    /// A log is cut only at an entry of another epoch at the same offset.
    LATE_APPEND_CUTS_NOTHING(Part.LOG, "a late append cuts"),
    /// A follower acknowledges only entries that are known to match the leader's.
    ACCEPTED_IS_MATCHED(Part.LOG, "acknowledgement of unmatched offsets"),
    /// A follower applies only entries that are known to match the leader's.
    APPLY_ONLY_WHAT_IS_MATCHED(Part.LOG, "a follower applies what it has not matched"),
    /// A cut entry no longer counts as synced, even if another entry takes its offset.
    CUT_LOWERS_SYNCED(Part.LOG, "the durable offset kept after a cut"),
    /// Of two logs, the one whose last entry has the later epoch is the longer.
    LONGEST_LOG_IS_BY_EPOCH(Part.LOG, "the longest log chosen by offset alone"),
    /// An entry whose reply may have left is listed in the loss ledger before it is cut.
    LEDGER_BEFORE_CUT(Part.LOG, "a record cut before it is in the ledger"),
    /// Only entries that a majority has synced are committed, whatever their table's durability.
    COMMITTED_IS_SYNCED(Part.LOG, "a buffered record committed before it is synced"),
    /// A reply leaves only once the replicas that the table's `ack` names hold the command's writes.
    REPLY_AFTER_ACK(Part.LOG, "reply before commit"),
    /// A reply leaves only once a majority holds the entries that the command has read.
    REPLY_SAW_HELD(Part.LOG, "reply that saw uncommitted state"),
    /// The reply to a write under `durability=fsync` waits for syncs.
    STRONG_REPLY_IS_SYNCED(Part.LOG, "a strong write acknowledged at `written`"),
    /// A write command that has written nothing is confirmed like a read.
    FAILED_WRITE_IS_CONFIRMED(Part.LOG, "a failed conditional write answered without confirmation"),
    /// Only committed entries are applied to the state.
    APPLY_AFTER_COMMIT(Part.LOG, "apply before commit"),
    /// An entry that its leader has already executed does not replace newer values when it is committed.
    NEWEST_IS_ON_TOP(Part.LOG, "overlay out of order"),
    /// After a crash, the state is rebuilt only up to the last entry that is known to be committed.
    REPLAY_ENDS_AT_COMMIT(Part.LOG, "the uncommitted tail replayed into the state after a crash"),

    /// A replica's promise is recorded again before the segment with its record is recycled.
    PROMISE_OUTLIVES_SEGMENT(Part.LOG, "a promise recycled with its segment"),
    /// Entries that the state does not contain durably keep their segments.
    TAIL_KEEPS_SEGMENT(Part.LOG, "recycle a segment with entries that the state lacks"),
    /// A snapshot names its last log entry, and the receiver's log continues from there.
    SNAPSHOT_NAMES_ITS_OFFSET(Part.LOG, "snapshot without its offset"),
    /// A snapshot contains the epochs of the log that it replaces.
    SNAPSHOT_CARRIES_HISTORY(Part.LOG, "snapshot without the epoch history"),
    /// A snapshot replaces state and log only once it is completely on disk.
    SNAPSHOT_IS_ON_DISK(Part.LOG, "a snapshot switched in before all of it is on disk"),
    /// A snapshot that ends at or before the known commit offset is ignored.
    SNAPSHOT_IS_NEWER(Part.LOG, "a snapshot accepted below the commit offset"),
    /// Entries behind a snapshot are kept only if the log has the same entry at the snapshot's end.
    TAIL_FITS_SNAPSHOT(Part.LOG, "keep a tail that a snapshot contradicts"),
    /// A removed replica drops its data, but never its promise.
    REMOVED_KEEPS_PROMISE(Part.LOG, "a removed replica forgets its promise"),
    /// A node without its folder is a new node: it promises nothing under its former identity.
    LOST_FOLDER_IS_NEW_NODE(Part.LOG, "a node that lost its folder votes"),
    /// A learner has caught up only once it has synced everything committed; entries on their way do not count.
    CAUGHT_UP_IS_DURABLE(Part.LOG, "promote a learner whose snapshot is on its way"),
    /// A learner that was given up and added again within an epoch has caught up only with an entry appended since.
    RETURNED_LEARNER_ANSWERS_ANEW(Part.LOG, "take a late answer about a dropped copy for one about the new copy"),

    /// A forwarded request is carried out once, however often its frame arrives.
    FORWARDED_ONCE(Part.ROUTE, "a forwarded request is carried out twice"),
    /// A request without an answer is repeated only if it was refused or only reads, since it may have been carried
    /// out.
    UNCERTAIN_IS_NOT_REPEATED(Part.ROUTE, "an unanswered write is sent again"),
    /// A forwarded request is carried out only in the reign that it was sent to.
    FORWARDED_FOR_ONE_REIGN(Part.ROUTE, "a forwarded request is carried out in a later reign"),
    /// A transaction runs on another node only if its keys were watched there all the time.
    WATCH_ENDS_WITH_LEADER(Part.ROUTE, "a watched EXEC goes to whoever leads by then"),
    /// A restarted node sends no requests to its own former process, which it may still take for the leader.
    FORMER_SELF_IS_NOT_ASKED(Part.ROUTE, "a restarted node asks its former process"),
    /// The reply to a waiting client of another node is stored with the write that takes its data. A lost reply is
    /// then given again, and no second element is taken.
    WAITER_REPLY_IS_STORED(Part.ROUTE, "a lost reply to a waiting client is forgotten"),
    /// The leader decides how the wait of another node's client ends, because it may have taken data for that client.
    WAIT_ENDS_AT_LEADER(Part.ROUTE, "a waiting client gets nil, whatever the leader has taken for it"),
    /// A blocking command that was forwarded once stays forwarded, to its own node if that leads next. A leader may run
    /// it unasked at any time, so a direct run could take data a second time.
    WAIT_STAYS_FORWARDED(Part.ROUTE, "a waiting client is in the leader's line twice"),
    /// A leader pops for the client of another node only after that node has said that the client is still there.
    WAITER_IS_PRESENT(Part.ROUTE, "pop for a client that has left"),
    /// A write to a key wakes the clients that wait for data in it.
    WRITE_WAKES_WAITS(Part.ROUTE, "a write wakes nobody who waits for its key"),
    /// If a message about changed keys is lost, clients drop all that they have read.
    LOST_CHANGE_DROPS_ALL(Part.TRACKING, "a lost message about changed keys goes unnoticed"),
    /// While a leader cannot be heard, clients drop again and again what they have read.
    SILENT_LEADER_DROPS_ALL(Part.TRACKING, "a leader that cannot be heard counts as idle"),
    /// A client that was told to drop a key right behind the reply is told again later: it may store the value late.
    EARLY_DROP_IS_REPEATED(Part.TRACKING, "a value that a client stores late is never dropped"),
    /// Replicas without a leader forget what is removed only once all of them have the removal.
    REMOVAL_WAITS_FOR_ALL(Part.QUORUM, "drop a tombstone early"),
    /// A copy that has forgotten removals takes no rows that were sent by one that lacked them.
    OLD_ROWS_ARE_REFUSED(Part.QUORUM, "take rows that were sent before a forgotten removal"),
    /// A hint delivers a write under its own stamp.
    HINT_KEEPS_STAMP(Part.QUORUM, "take a hint for a new write"),
    /// Repair merges rows; it never replaces one by another.
    REPAIR_MERGES(Part.QUORUM, "repair writes the value of the other replica, older or not"),
    /// A counter's parts are merged writer by writer.
    SUMS_MERGE_BY_WRITER(Part.QUORUM, "merge counters by adding"),
    /// A write replaces only the siblings that its client has seen.
    ONLY_SEEN_SIBLINGS_GO(Part.QUORUM, "ignore the context of a write"),
    /// A comparison of two replicas covers all ranges of rows.
    EVERY_LEAF_IS_COMPARED(Part.QUORUM, "skip leaves when replicas are compared"),
    /// While a replica set changes, operations need answers from the old and from the new set.
    OLD_SET_COUNTS(Part.QUORUM, "forget the old replica set during a change"),
    /// A node's stamps are above all that it has promised to be above.
    CLOCK_FOLLOWS_OTHERS(Part.QUORUM, "do not advance the clock when a message arrives"),
    /// A write that meets a higher stamp on its way is stamped again, above it.
    BEATEN_WRITE_IS_RESTAMPED(Part.QUORUM, "leave a write under a stamp that another one beats"),
    /// Of a write that was stamped again, only replicas with the last stamp count.
    ONLY_THE_LAST_STAMP_COUNTS(Part.QUORUM, "count acknowledgements of the old stamp"),
    /// The result of a write that depends on what its rows held counts what other replicas have.
    RESULT_COUNTS_ALL(Part.QUORUM, "answer a write by what its coordinator alone had before"),
    /// A copy that may lack some of its node's earlier writes is a new writer: after a start, and after it was empty.
    EVERY_COPY_IS_A_WRITER(Part.QUORUM, "issue stamps of the same writer after a restart"),
    /// A new replica takes the rows of so many others that every acknowledged write is on one of them.
    NEWCOMER_MEETS_EVERY_WRITE(Part.QUORUM, "fill a new replica from one other"),
    /// A replica that has told a new one to refuse requests of the old replica sets does so after a restart, too.
    REFUSAL_OUTLIVES_PROCESS(Part.QUORUM, "accept requests of the old replica sets again after a restart"),
    /// An operation needs as many replicas as its table says, also if most of them cannot be reached.
    FEW_REPLICAS_SUFFICE(Part.QUORUM, "refuse operations on the smaller side of a cut"),
    /// A read that waits for too long asks all replicas that it has not asked yet.
    LATE_READ_ASKS_ALL(Part.QUORUM, "wait for the replicas that a read has asked first"),
    /// A value that last write wins throws away unseen is noted.
    DISCARDS_ARE_NOTED(Part.QUORUM, "forget what last write wins has thrown away"),

    // ---- Watermarks ----

    /// A leader names a time only once a record with that time is committed.
    WATERMARK_IS_COMMITTED(Part.WATERMARK, "a leader closes a time without a record"),
    /// The watermark of a table stands still while one of its partitions does not answer.
    WATERMARK_WAITS_FOR_ALL(Part.WATERMARK, "leave a silent partition out of the watermark"),
    /// A partition closes a time only for tables that it holds.
    WATERMARK_IS_OF_ITS_TABLE(Part.WATERMARK, "a partition closes a time for a table that has left it"),
    /// The partitions that a table moves to stamp its writes above its former watermark.
    MOVED_TABLE_KEEPS_TIME(Part.WATERMARK, "a table that has moved is stamped by its new clocks alone"),
    /// Without a leader, a time is closed only by all replicas together.
    WATERMARK_BINDS_ALL_REPLICAS(Part.WATERMARK, "close a time without a replica that cannot be reached"),
    /// Without a leader, rows that arrive while a time is being closed are given to all replicas first.
    WATERMARK_INCLUDES_LATE_ROWS(Part.WATERMARK, "close a time while one replica alone has a late row"),

    // ---- Locks ----

    /// The token of a lock is above the one before it, whatever the clock says.
    TOKEN_ONLY_GROWS(Part.LOCK, "take the clock as the token"),

    /// `FLUSHALL` leaves the locks and the tokens of `ONCE`.
    KEPT_ROWS_OUTLIVE_FLUSH(Part.LOCK, "delete the locks with all keys"),

    /// A lock is synced before its token is answered, also in a buffered table.
    LOCK_IS_SYNCED(Part.LOCK, "answer a token that a loss of power may take back"),

    /// A fenced command is refused once a newer token was given out.
    OLD_TOKEN_IS_FENCED(Part.LOCK, "accept the write of a former holder"),

    /// A fence before any command of a transaction refuses all of them.
    FENCE_REFUSES_TRANSACTION(Part.LOCK, "ignore the fences inside a transaction"),

    /// Only the token that holds a lock renews or releases it.
    ONLY_HOLDER_CHANGES_LEASE(Part.LOCK, "release a lock for the wrong holder"),

    /// The process that has given a lease measures it by its monotonic clock.
    LOCK_IGNORES_WALL_CLOCK(Part.LOCK, "end a lease by the wall clock"),

    /// A new leader ends a lease when it was due.
    LEASE_OUTLIVES_REIGN(Part.LOCK, "begin leases anew at every election"),

    /// When a lease ends, those who have waited get the lock before any other request.
    WAITERS_COME_FIRST(Part.LOCK, "give an expired lock to whoever asks first"),

    // ---- Exactly once ----

    /// The token and the reply of a write are part of its record.
    TOKEN_IS_STORED(Part.ONCE, "carry a write out whenever it is sent"),

    /// A token is kept for as long as its table says.
    TOKEN_LASTS_ITS_TIME(Part.ONCE, "sweep tokens that are not due"),

    /// A token that comes again with another command is refused.
    TOKEN_HAS_ONE_COMMAND(Part.ONCE, "repeat the reply to another command"),

    /// A token also lies in a partition that its name decides, which every request with that token reads.
    TOKEN_HAS_OWN_PLACE(Part.ONCE, "apply a token again in another partition"),

    /// A reply which means that nothing was applied does not use its token up.
    REFUSAL_LEAVES_TOKEN(Part.ONCE, "repeat a refusal"),
    /// The nil of a blocking pop is stored with its token. An attempt that arrives late would else take data that
    /// nobody gets.
    NIL_OF_POP_IS_FINAL(Part.ONCE, "pop for a token that has got nil"),

    // ---- Sessions ----

    /// A session has the position of each write that was acknowledged to it.
    SESSION_HAS_WRITES(Part.SESSION, "leave writes out of a session"),

    /// An eventual read goes to the leader if a copy may lack a write of its connection.
    READ_SEES_OWN_WRITES(Part.SESSION, "read a copy that lacks a write of the same connection"),

    /// A session has the position of each state that it has read.
    SESSION_HAS_READS(Part.SESSION, "leave reads out of a session"),

    /// The token of `AFTER` becomes part of the connection's session, and so of its later tokens.
    TOKEN_JOINS_SESSION(Part.SESSION, "ignore the token of AFTER"),

    /// A causal request waits for earlier requests of its connection whose positions it needs.
    SESSION_AWAITS_EARLIER(Part.SESSION, "let a causal read overtake a forwarded write"),

    /// A partition that has lost its majority is rebuilt from the longest log of all its surviving copies.
    REBUILD_HEARS_ALL_SURVIVORS(Part.OUTAGE, "rebuild a partition from any surviving copy"),

    /// A copy with committed entries that its rebuilt partition lacks is dropped, and filled anew.
    REBUILD_DROPS_OLD_COPY(Part.OUTAGE, "keep a copy from before a rebuild"),

    /// A partition that had no majority when a table was dropped deletes the table's keys before it serves them again.
    DROPPED_KEYS_ARE_ERASED(Part.OUTAGE, "forget the keys of a table that was dropped during an outage"),

    /// A follower answers a causal read only when it has applied the session's positions.
    COPY_HAS_SESSION(Part.SESSION, "answer a causal read from any copy"),

    /// A leader refuses a session that has seen a later epoch.
    LEADER_HAS_SESSION(Part.SESSION, "answer a causal read at a deposed leader"),

    /// A session with a position that a failover has cut off is refused.
    CUT_SESSION_IS_REFUSED(Part.SESSION, "serve a session whose writes were cut off"),

    /// A session that is told of a loss keeps the positions that later requests of its pipeline have added.
    LOSS_SPARES_LATER_REQUESTS(Part.SESSION, "forget a lost position that a later request has added again"),

    /// A position that may be cut off stays in a session beside those of later epochs.
    SESSION_KEEPS_OLDER_EPOCHS(Part.SESSION, "keep only the newest position of a partition"),

    /// A causal write is applied only to a log that has the session's positions.
    WRITE_FOLLOWS_SESSION(Part.SESSION, "apply a write although the one before was cut off"),

    /// A node's time makes a large step only to where the clocks of a majority are.
    JUMP_NEEDS_MAJORITY(Part.CLOCK, "follow the node's own clock wherever it jumps"),

    /// A jump that some clock has not made is followed only once it has lasted.
    DISPUTED_JUMP_WAITS(Part.CLOCK, "follow at once when a majority of the clocks jumps"),

    /// A node's time follows a jump that all clocks have made.
    AGREED_JUMP_IS_FOLLOWED(Part.CLOCK, "keep the former time although all clocks were set"),

    /// A starting node lets no partition take its time before it has heard another node's clock.
    START_CLOCK_IS_CHECKED(Part.CLOCK, "trust the clock with which a node starts"),

    /// A node that knows older tables than a token does not answer from its own copy.
    SESSION_KNOWS_TABLES(Part.SESSION, "read a key in the partition that its table has left"),

    /// A participant prepares, and the home decides, only under the unbroken grant with which the run has read (T1).
    COMMIT_NEEDS_GRANT(Part.TRANSACTION, "commit a transaction whose hold has ended"),
    /// An intent never times out (T2).
    INTENT_STAYS(Part.TRANSACTION, "abort an intent whose coordinator is silent"),
    /// A new leader restores the holds of intents before it serves (T2).
    HOLDS_ARE_RESTORED(Part.TRANSACTION, "serve the keys of an inherited intent"),
    /// The home decides only after a majority has synced each intent (T3).
    DECIDE_AFTER_INTENTS(Part.TRANSACTION, "decide before the intents are committed"),
    /// Participants finish only after a majority has synced the decision (T3).
    FINISH_AFTER_DECISION(Part.TRANSACTION, "finish before the decision is committed"),
    /// The home says "aborted" only when the attempt has no grant there any more (T4).
    ABORT_ENDS_ATTEMPT(Part.TRANSACTION, "say that an attempt is aborted which may still decide"),
    /// Only a confirmed leader of the home says "aborted" (T4).
    ABORT_IS_CONFIRMED(Part.TRANSACTION, "a deposed home says that an attempt is aborted"),
    /// The home keeps a decision until all participants have committed their finish (T5).
    DECISION_STAYS(Part.TRANSACTION, "forget a decision before all participants have finished"),
    /// A failure after the decision was sent is uncertain (T6).
    DECIDED_IS_UNCERTAIN(Part.TRANSACTION, "repeat a transaction whose decision may be committed"),
    /// The reply waits until all participants have finished (T7).
    REPLY_AFTER_FINISH(Part.TRANSACTION, "answer a transaction before its participants have finished"),
    /// A partition that was only read confirms its grant and its reign after the run (T8).
    READ_IS_CONFIRMED(Part.TRANSACTION, "trust what a participant has shown without a confirmation"),
    /// A request within one partition waits for the holds on its keys (T9).
    REQUEST_AWAITS_HOLDS(Part.TRANSACTION, "run a request on held keys"),
    /// A transaction waits for a hold only in the order of partitions (T10).
    HOLDS_ARE_ORDERED(Part.TRANSACTION, "wait for holds in any order"),
    /// A transaction follows the earlier requests of its connection (T12).
    TRANSACTION_KEEPS_ORDER(Part.TRANSACTION, "a transaction overtakes a forwarded request"),
    /// Watches are checked under the hold (T20).
    WATCH_IS_CHECKED_UNDER_HOLD(Part.TRANSACTION, "ignore the watches in other partitions"),
    /// A change of a reserved key makes its build start again (B1).
    CHANGE_RESTARTS_BUILD(Part.TRANSACTION, "go on with a value whose source has changed, or whose rows were flushed"),
    /// An intent that installs a value which was built in pieces holds the row that buries the value (B2).
    INTENT_HOLDS_PIECES(Part.TRANSACTION, "an intent names pieces, which the next leader sweeps"),
    /// A `MULTI` or a script takes a value only if it was built from the inputs of this run (B4).
    PREBUILT_FROM_SAME_INPUTS(Part.TRANSACTION, "install a value that was built from the writes of a dropped run"),
    /// Writers of a reserved key wait (B3).
    WRITER_AWAITS_BUILD(Part.TRANSACTION, "writes make a build start again and again"),
    /// A transaction about all keys holds whole partitions (T21).
    ALL_KEYS_ARE_HELD(Part.TRANSACTION, "hold only the named keys of a transaction about all keys"),
    /// A partition is held whole only under the layout that the coordinator knows (T22).
    WHOLE_HOLDS_SHARE_LAYOUT(Part.TRANSACTION, "hold whole partitions whose keys have moved"),
    /// A cut marks its partitions only when all of them pause (C1).
    CUT_PAUSES_ALL(Part.TRANSACTION, "let writes go on while a cut is taken"),
    /// A view of a cut has no record behind its marker (C2).
    VIEW_ENDS_AT_MARKER(Part.TRANSACTION, "apply records behind a marker before its view is open"),
    /// With `commit-wait`, a reply waits until all clocks have passed its stamp (C4).
    REPLY_AWAITS_STAMP(Part.TRANSACTION, "answer before all clocks have passed the stamp"),
    /// With `commit-wait`, writes are refused while measurements contradict the bound (C5).
    CONTRADICTED_BOUND_REFUSES(Part.TRANSACTION, "trust a bound on clocks that measurements contradict"),

    /// The metadata refuse a move if either partition has had a new epoch since it began (M1).
    EPOCH_CANCELS_MOVE(Part.MOVE, "let a move take effect although a leader has changed"),
    /// The deletion of all keys on either side cancels a move (M1).
    FLUSH_CANCELS_MOVE(Part.MOVE, "go on with a move after FLUSHALL"),
    /// Writes to keys that were copied already are sent after them (M1).
    CHANGES_FOLLOW_COPY(Part.MOVE, "send no writes to keys that were copied already"),
    /// The chunks of a rolling snapshot carry the writes to the rows of earlier chunks.
    CHUNKS_CARRY_WRITES(Part.MOVE, "send no writes to the rows of a snapshot's earlier chunks"),
    /// The source stops reads as well as writes before the last piece (M2).
    FREEZE_STOPS_READS(Part.MOVE, "answer reads at the source while a move is decided"),
    /// Scans and sweeps pass over the keys that a partition does not own (M3).
    STRAYS_ARE_HIDDEN(Part.MOVE, "list the keys that a partition does not own"),
    /// Locks, tokens of `ONCE` and replies to waiters move with their keys (M4).
    KEPT_ROWS_MOVE(Part.MOVE, "leave locks, tokens and replies at the source"),
    /// The target advances its clock to that of the source (M5).
    TARGET_TAKES_TIME(Part.MOVE, "keep the target's clock behind that of the source"),
    /// A leader refuses a request that was routed by another version of its span (M6).
    REQUEST_NAMES_SPAN(Part.MOVE, "answer the part of a command that was planned for another span"),
    /// A follower answers only if its copy is of the span that its node knows (M7).
    COPY_HAS_SPAN(Part.MOVE, "answer from a copy that is of another span"),
    /// After a move, a connection's next request waits until its earlier ones are answered (M8).
    CONNECTION_TURNS_IN_ORDER(Part.MOVE, "send to the target while requests to the source are under way"),
    /// The keys of a salted table stay in their slots, whatever the prefixes (K1).
    SALTED_KEYS_STAY(Part.GATHERING, "move salted keys with the gathered ones"),
    /// The direct port forwards gathered keys (K2).
    GATHERED_KEYS_ARE_FORWARDED(Part.GATHERING, "redirect a slot to the leader of the common partition"),
    /// A token of a bulk read covers its slots in the common partition, too (K3).
    TOKEN_COVERS_GATHERED_KEYS(Part.GATHERING, "read only the owners of a token's slots"),
    /// Pages of the common partition come from its leader, since a token has no position of it (K3).
    GATHERED_PAGE_ASKS_LEADER(Part.GATHERING, "read gathered keys from a copy that is behind the plan"),
    /// The token of a snapshot has the prefixes of its moment (K3).
    SNAPSHOT_KNOWS_GATHERED_KEYS(Part.GATHERING, "show the strays of a gathering in a snapshot"),
    /// A table that relocates sends the keys that its new placement gathers to the common partition (K3).
    TABLE_JOINS_GATHERED_KEYS(Part.GATHERING, "relocate all keys to the owners of their slots"),
    /// A forwarded waiter whose keys come to lie in several partitions joins the lines of its own node.
    WAITER_FOLLOWS_KEYS(Part.MOVE, "leave a waiter in no line once a move has divided its keys"),
    /// A pop over several partitions has a place in the line of each key, at the key's leader.
    WAITERS_TAKE_TURNS(Part.TRANSACTION, "let the waiters of all shards race for an element"),
    /// A forwarded request brings the scripts that its connection has sent, and that it names by their hashes.
    REQUEST_BRINGS_SCRIPTS(Part.MOVE, "expect a script in the cache of whichever node leads its keys"),
    /// Keys move only to a partition with the copies, zones and regions that they have and should have (M9).
    MOVE_KEEPS_COPIES(Part.MOVE, "move keys to a partition on whichever nodes the source hears"),
    /// The target answers a piece once so many of its replicas have it (M9).
    MOVE_AWAITS_COPIES(Part.MOVE, "let a move take effect once a majority of the target has its keys"),
    /// The source of a move drops the watches of the keys that leave (M10).
    WATCH_LEAVES_WITH_KEY(Part.MOVE, "keep a watch while its key is in another partition"),
    /// The watches that come with a move count only if that move takes effect (M10).
    WATCH_AWAITS_MOVE(Part.MOVE, "trust the watches of a move that was given up"),
    /// A new leader takes over the watches of its predecessor only if its log ends where they were listed.
    WATCH_NEEDS_SAME_LOG(Part.MOVE, "take over watches that have not seen the end of the log"),
    /// The partitions of a new table have all their replicas, even if some of these are silent.
    NEW_TABLE_HAS_ALL_COPIES(Part.MOVE, "place a new table on whichever nodes the controller hears"),
    /// A partition that lacks a copy gets it before others move theirs, also on a node with recent trouble.
    SHORT_SET_GROWS_AT_ONCE(Part.MOVE, "let a partition with too few replicas wait until a node is trusted"),
    /// The removal of a replica costs no zone, region or up-to-date copy that the table asks for.
    REMOVAL_KEEPS_COPIES(Part.MOVE, "remove any replica that the ring does not name"),

    /// No member is taken for dead while many are silent at once.
    MANY_SILENT_HOLD_REPAIR(Part.REPAIR, "rebuild the replicas of many nodes that are silent at once"),
    /// A node in maintenance is never taken for dead.
    MAINTENANCE_HOLDS_REPAIR(Part.REPAIR, "rebuild the replicas of a node in maintenance"),
    /// The partitions with the fewest living replicas get new ones first.
    FEWEST_COPIES_FIRST(Part.REPAIR, "repair partitions in the order of their numbers"),
    /// A leaderless replica that was replaced while its node was dead gives its rows to the others.
    ABSENT_REPLICA_HANDS_OVER(Part.REPAIR, "drop the leaderless rows of a node that returns"),
    /// No tombstone is collected until then.
    TOMBSTONES_WAIT_FOR_ABSENT(Part.REPAIR, "collect tombstones that a dead node has missed"),
    /// A node that is slow, damaged or in maintenance hands its leads over.
    UNFIT_NODE_HANDS_OVER(Part.REPAIR, "leave the leads on a slow node"),
    /// A node that is slow again soon waits longer for its leads.
    RELAPSE_DELAYS_LEADS(Part.REPAIR, "return the leads as soon after each relapse"),
    /// A node looks its cluster up by name until it is known there, and while it hears no majority.
    LOST_NODE_LOOKS_BY_NAME(Part.REPAIR, "rely on the addresses in the metadata"),
    /// A damaged node keeps its folder while a partition has no majority without it.
    NEEDED_FOLDER_IS_KEPT(Part.REPAIR, "give up a damaged folder with the only copy of a partition"),

    /// No region has the majority of the voters of `system`, if there are three regions.
    VOTERS_SPAN_REGIONS(Part.REGION, "spread the voters of system over zones alone"),
    /// A failed voter of `system` leaves before its successor is added.
    FAILED_VOTER_LEAVES_FIRST(Part.REGION, "add a second voter in a region that is failing"),
    /// A follower counts for no commit, takeover or confirmation.
    FOLLOWER_HAS_NO_VOTE(Part.REGION, "count followers as replicas"),
    /// A local quorum is a majority of the region's replicas, living or not.
    LOCAL_QUORUM_COUNTS_SILENT(Part.REGION, "take a majority of the region's living replicas for a local quorum"),
    /// A new leaderless replica copies from all replicas of the regions that change.
    NEWCOMER_MEETS_LOCAL_QUORUMS(Part.REGION, "fill a new replica only from as many as the table's w asks for"),
    /// Time-outs, and the chunks of a snapshot that are under way, grow with the round trip.
    TIMEOUTS_FOLLOW_DISTANCE(Part.REGION, "use the same time-outs on every link"),
    /// A distant learner has caught up if it has what was committed a round trip ago.
    DISTANT_LEARNER_MAY_LAG(Part.REGION, "wait until a distant learner is level with a busy leader"),

    /// Requests that have waited too long in a crowded queue are refused.
    CROWDED_QUEUE_SHEDS(Part.OVERLOAD, "let requests wait without end"),
    /// The users take turns in the queue, however many connections each has.
    USERS_TAKE_TURNS(Part.OVERLOAD, "serve connections in turn, whoever their user is"),
    /// Requests that wait for a failed node do not count against the budget.
    STALLED_REQUESTS_MAKE_ROOM(Part.OVERLOAD, "let stalled pipelines keep all others waiting"),
    /// A time in which the node stood still is no wait.
    STANDSTILL_SHEDS_NOTHING(Part.OVERLOAD, "refuse the waiting requests after a pause"),

    /// A table with eviction is brought back within its bound.
    FULL_CACHE_EVICTS(Part.CAPACITY, "evict nothing from a full cache"),
    /// An eviction deletes no key of another table in the same partition.
    EVICTION_KEEPS_TO_TABLE(Part.CAPACITY, "evict any key of the partition"),
    /// A volatile policy evicts no key without a TTL.
    VOLATILE_EVICTION_NEEDS_TTL(Part.CAPACITY, "evict keys without a TTL under a volatile policy"),
    /// A key that a client watches is not evicted.
    EVICTION_SPARES_WATCHED(Part.CAPACITY, "evict a watched key"),
    /// A key that a transaction holds is not evicted.
    EVICTION_SPARES_HELD(Part.CAPACITY, "evict a key of a prepared transaction"),
    /// A full table that can evict nothing refuses writes that may add data.
    FULL_TABLE_REFUSES(Part.CAPACITY, "write beyond a quota"),
    /// The size of a table includes the partitions that other shards lead.
    SIZE_COUNTS_ALL_LEADERS(Part.CAPACITY, "ignore the sizes that other leaders report"),
    /// After a failover or a move, the leader counts the keys that its partition has.
    NEW_LEADER_COUNTS_KEYS(Part.CAPACITY, "count only the keys that were written in this reign"),

    /// The shares of a transaction over partitions carry its events.
    SHARE_CARRIES_EVENTS(Part.FEED, "make no events for a transaction over partitions"),
    /// `FLUSHALL` deletes no events.
    EVENTS_OUTLIVE_FLUSH(Part.FEED, "delete the events with all keys"),
    /// The stamp of a transaction's events is above the times of all its reads.
    STAMP_COVERS_ALL_READS(Part.FEED, "stamp a transaction with the times of its first holds"),
    /// A partition that gets events of a transaction advances its clock to their stamp.
    STAMP_ADVANCES_CLOCK(Part.FEED, "keep a partition's clock below a transaction's stamp"),
    /// No stamp advances a partition's clock beyond `max-clock-skew`.
    FAR_STAMP_IS_REFUSED(Part.FEED, "advance a partition's clock to any stamp"),
    /// A feed shows only committed events.
    FEED_IS_COMMITTED(Part.FEED, "show events before they are committed"),
    /// A partition closes no time of a transaction that may still write there.
    FEED_AWAITS_HOLDS(Part.FEED, "close the times of open transactions"),
    /// A reader goes no further than the slowest partition.
    FEED_AWAITS_ALL(Part.FEED, "merge events up to the fastest partition"),
    /// A reader that lacks a move of a partition does not take its answer.
    FEED_FOLLOWS_SPANS(Part.FEED, "read a feed by an old list of partitions"),
    /// A table's events are also read in the placements that it has left.
    FEED_KEEPS_PLACEMENT(Part.FEED, "forget the events of a placement that a table has left"),
    /// A leader refuses a share whose coordinator knows other feeds.
    SHARE_KNOWS_FEEDS(Part.FEED, "take a share that was made for other feeds"),
    /// Requests of a pipeline share a transaction only under the feeds by which they were chosen.
    SHARING_KNOWS_FEEDS(Part.FEED, "give one event to two requests that were joined before their feed was known"),
    /// A partition serves a feed once the transactions from before its start have ended.
    FEED_AWAITS_OLD_HOLDS(Part.FEED, "serve a new feed beside transactions without events"),
    /// A cursor in front of a deleted event is refused.
    GAP_IS_REPORTED(Part.FEED, "go on behind trimmed events"),

    /// A node has the metadata once all its shards have them.
    REACH_COUNTS_ALL_SHARDS(Part.SHARD, "take the first shard's metadata for that of its node"),
    /// The routes of two shards of a process have different names.
    ROUTE_NAMES_ITS_SHARD(Part.SHARD, "let each shard count its routes from 1"),
    /// A node with a stuck shard sends no heartbeats.
    STUCK_SHARD_STOPS_HEARTBEATS(Part.SHARD, "go on sending heartbeats while a shard is stuck"),

    /// A leader gives a read index only while its whole log is committed.
    READ_INDEX_IS_END(Part.FOLLOWER_READ, "give the commit offset as read index while later entries exist"),
    /// A follower reads only the state at the read index.
    FOLLOWER_IS_AT_READ_INDEX(Part.FOLLOWER_READ, "read a copy that lacks the read index"),
    /// A leader gives no read index while transactions hold rows of the partition.
    READ_INDEX_AWAITS_HOLDS(Part.FOLLOWER_READ, "give a read index beside a prepared transaction"),
    /// A leader gives no read index while a waiting client is about to take data.
    READ_INDEX_AWAITS_WAITERS(Part.FOLLOWER_READ, "show on a follower what a waiter is about to take"),
    /// A leader gives no read index to a follower that knows other metadata, such as tables or users.
    READ_INDEX_NAMES_METADATA(Part.FOLLOWER_READ, "give a read index to a follower with other metadata"),
    /// A linearizable read that meets an expired key on a follower goes to the leader.
    FOLLOWER_SHOWS_NO_EXPIRY(Part.FOLLOWER_READ, "show a key as expired on a follower, without a record"),

    /// With `pipeline-order=connection`, a request waits for the earlier ones that other partitions have not answered.
    CONNECTION_KEEPS_ORDER(Part.ORDER, "a request overtakes a forwarded one of another partition"),
    /// A message waits for the earlier writes of its connection.
    MESSAGE_FOLLOWS_WRITES(Part.ORDER, "a message overtakes a forwarded write"),
    /// The message of a script or a `MULTI` leaves only once that is confirmed.
    MESSAGE_AWAITS_COMMIT(Part.ORDER, "a deposed leader publishes the message of a write that is lost"),
    /// The message of a forwarded request returns to its client's shard on the link of the replies.
    MESSAGE_RETURNS_WITH_REPLIES(Part.ORDER, "a later message overtakes that of a forwarded request"),
    /// A forwarded `MULTI` that publishes is not sent again after a silence, even if it writes nothing.
    MESSAGE_IS_NOT_REPEATED(Part.ORDER, "a MULTI that reads and publishes is sent again after a silence"),
    /// A script never runs beside a request of its connection to another partition.
    SCRIPT_KEEPS_ORDER(Part.ORDER, "a script with an undeclared key is pipelined over partitions"),
    /// Requests share no transaction if a client waits for data in one of their keys.
    SHARING_SPARES_WAITERS(Part.ORDER, "a pop in a shared transaction overtakes a waiter"),
    /// The requests of a shared transaction whose decision is unknown do not run again.
    SHARED_DOUBT_IS_UNCERTAIN(Part.ORDER, "requests run again although their shared transaction may be applied");

    /// The part of the system that a rule belongs to. Each part has its own simulation.
    public enum Part {
        /// A single node: its disk, and its failure detector.
        NODE,
        /// The metadata of a cluster, and the controller.
        CONTROL,
        /// The replication of a partition's log.
        LOG,
        /// The path of a request to the node that carries it out.
        ROUTE,
        /// Clients with caches of their own.
        TRACKING,
        /// Partitions without a leader.
        QUORUM,
        /// The time up to which a table is complete.
        WATERMARK,

        /// Locks and their fencing tokens.
        LOCK,

        /// Writes that are carried out once.
        ONCE,

        /// The time that a node keeps when clocks go wrong.
        CLOCK,

        /// The ways out when partitions have lost their majority.
        OUTAGE,

        /// Sessions and causal reads.
        SESSION,

        /// Transactions over several partitions, and cuts.
        TRANSACTION,

        /// Spans of keys that move between partitions.
        MOVE,

        /// Nodes that are dead, slow or damaged.
        REPAIR,

        /// Nodes in several regions.
        REGION,

        /// More requests than a node can serve.
        OVERLOAD,

        /// Tables with `max-bytes`: eviction and quotas.
        CAPACITY,

        /// Change feeds.
        FEED,

        /// Several shards in a node.
        SHARD,

        /// Linearizable reads on followers.
        FOLLOWER_READ,

        /// The order of a connection's requests.
        ORDER,

        /// Keys that lie in the common partition of their placement.
        GATHERING
    }

    private final Part part;
    private final String mutation;

    Rule(String mutation) {
        this(Part.NODE, mutation);
    }

    Rule(Part part, String mutation) {
        this.part = part;
        this.mutation = mutation;
    }

    /// The rules of a part, in their order.
    public static List<Rule> of(Part part) {
        return Arrays.stream(values()).filter(rule -> rule.part == part).toList();
    }

    /// The behaviour without the rule, as worded in the mutation table.
    public String mutation() {
        return mutation;
    }
}
