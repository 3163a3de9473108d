package io.quorate.core.command;

import io.quorate.core.collection.Blocks;
import io.quorate.core.collection.Members;
import io.quorate.core.store.Head;
import io.quorate.core.store.Key;
import io.quorate.core.store.KeyEvents;
import io.quorate.core.store.NotResidentException;
import io.quorate.core.store.Transaction;
import io.quorate.core.wire.Digests;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// A single run of a command: its arguments, the state it reads and writes, its time and its random numbers.
///
/// A run that needs data that is not in memory is dropped and repeated from the start, with the same arguments and the
/// same random numbers. So a body that may need such data acts only through the transaction and [#effect(Runnable)].
public final class Execution {
    /// Runs commands in their place, for keys that are not stored as they are named.
    public interface Interceptor {
        Reply run(Command command, Execution execution);

        /// True if the rows of a key are not its value.
        boolean intercepts(Key key);

        /// Reads such a key for a command that has found its name itself.
        ///
        /// @param name that of a command that reads one key
        /// @param more its arguments behind the key
        /// @return [Reply#NULL] if the key has another type
        Reply read(Execution execution, String name, Key key, byte[]... more);
    }

    private @Nullable Interceptor interceptor;
    private final byte[][] arguments;
    private final Transaction transaction;
    private final Caller caller;
    private final boolean isAlone;
    /// Database of the keys that the command names.
    private int database;
    /// Number of the partition in which the command runs.
    private int partition;

    private boolean isInScript;
    private boolean isShared;
    private boolean heedsQuotas = true;
    private PartObserver partObserver = PartObserver.NONE;

    /// Most runs have at most one effect, and need no list.
    private @Nullable Runnable firstEffect;

    private @Nullable List<Runnable> laterEffects;
    private @Nullable Runnable earlyEffect;
    private final long seed;
    private long randomState;
    /// The run of which this one is a part; null if there is none.
    private @Nullable Execution outer;

    private @Nullable Object draft;
    private @Nullable Held held;
    private Supplier<@Nullable Prebuilt> prebuilt = () -> null;

    /// State that the commands of a transaction share, and that must be freed whether or not their run counts.
    public interface Held {
        /// Called on the shard's thread when the run has ended, in whichever way.
        void release();

        /// The reason why the transaction must be refused as a whole; null if it may commit.
        default @Nullable String refusal() {
            return null;
        }
    }

    /// @param arguments the name first
    /// @param seed of the random numbers: the same for every repetition
    public Execution(byte[][] arguments, Transaction transaction, Caller caller, long seed) {
        this(arguments, transaction, caller, seed, 0);
    }

    /// @param database the database of the keys that the arguments name
    public Execution(byte[][] arguments, Transaction transaction, Caller caller, long seed, int database) {
        this(arguments, transaction, caller, seed, database, true);
    }

    private Execution(
            byte[][] arguments, Transaction transaction, Caller caller, long seed, int database, boolean isAlone) {
        this.database = database;
        this.arguments = arguments;
        this.transaction = transaction;
        this.caller = caller;
        this.seed = seed;
        this.randomState = seed;
        this.isAlone = isAlone;
    }

    /// The run of one command within a transaction of several, in the same database.
    ///
    /// @param partArguments the name first
    public Execution part(byte[][] partArguments) {
        var part = new Execution(partArguments, transaction, caller, random(), database, false);
        part.outer = this;
        part.heedsQuotas = heedsQuotas;
        part.partition = partition;
        part.partObserver = partObserver;
        part.interceptor = interceptor;
        return part;
    }

    /// As [#part], for a command that a script calls.
    public Execution scriptPart(byte[][] partArguments) {
        Execution part = part(partArguments);
        part.isInScript = true;
        return part;
    }

    /// Prepares another run of this part, with the same random numbers: others could miss other rows, without end.
    public void rewind() {
        randomState = seed;
        dropEffects();
    }

    /// Lets the command add data to a full table.
    public void passQuotas() {
        heedsQuotas = false;
    }

    /// False after [#passQuotas].
    public boolean heedsQuotas() {
        return heedsQuotas;
    }

    /// True if a script has called the command.
    public boolean isInScript() {
        return isInScript;
    }

    /// Runs a command within this one. Its effects follow those of this run.
    ///
    /// @param part made by [#part]
    /// @return the command's reply, which may be that of a refusal
    public Reply run(Command command, Execution part) {
        long began = partObserver.nowNanos();
        Reply reply;
        try {
            reply = transaction.spansPartitions() ? part.runUndoable(command) : part.run(command);
            effect(part::takeEffect);
        } catch (Refusal refusal) {
            reply = refusal.reply();
        }
        long nanos = partObserver.nowNanos() - began;
        boolean hasFailed = reply instanceof Reply.Error;
        effect(() -> partObserver.executed(command, nanos, hasFailed));
        return reply;
    }

    /// Runs a command that leaves no trace if it misses rows. So it can wait for them, or later commands can go on.
    private Reply runUndoable(Command command) {
        while (true) {
            BooleanSupplier undo = transaction.beginUndoable();
            try {
                return run(command);
            } catch (NotResidentException missing) {
                if (!undo.getAsBoolean() || !transaction.await(missing)) throw missing;
                rewind();
            }
        }
    }

    /// Names the script that the command runs.
    ///
    /// @param isFunction whether it is a function of a library
    /// @param name the function's name, or the script's hash
    public void beginScript(boolean isFunction, String name) {
        partObserver.scriptBegins(isFunction, name);
    }

    /// Sets the observer of the commands that run within this one.
    public void observeParts(PartObserver observer) {
        partObserver = observer;
    }

    /// Number of the partition in which the command runs; negative if it is in none, and sees no keys.
    public int partition() {
        return partition;
    }

    /// Sets the number of the partition.
    public void runsIn(int number) {
        partition = number;
    }

    /// The database of the keys that the command names; after a `SELECT`, that of the commands behind it.
    public int database() {
        return database;
    }

    /// Chooses the database of the commands behind this one. The part of a transaction or a script has to hand it on.
    public void select(int number) {
        database = number;
    }

    /// True if the command is a request of its own, and not part of a `MULTI` or a script.
    public boolean isAlone() {
        return isAlone;
    }

    /// Notes that the parts of this run are requests of their own, which run singly if the run is refused.
    public void share() {
        isShared = true;
    }

    /// True for a part of a run that requests [share][#share].
    public boolean isShared() {
        return outer == null ? isShared : outer.isShared();
    }

    /// Lets the parts of this run have their large values built in pieces.
    ///
    /// @param values gives null if they have to be built whole
    public void buildWith(Supplier<@Nullable Prebuilt> values) {
        prebuilt = values;
    }

    /// See [#buildWith].
    public @Nullable Prebuilt prebuilt() {
        return outer == null ? prebuilt.get() : outer.prebuilt();
    }

    /// True if the command may return [Reply.Continued], and so work in pieces.
    public boolean mayContinue() {
        return isAlone && !transaction.spansPartitions();
    }

    /// Number of arguments, the name included.
    public int count() {
        return arguments.length;
    }

    /// An argument's bytes, not to be modified; the name is at 0.
    public byte[] argument(int place) {
        return arguments[place];
    }

    /// An argument as a key.
    public Key key(int place) {
        return Key.of(database, arguments[place]);
    }

    /// True if an argument equals a word, ignoring case.
    ///
    /// @param word upper case
    public boolean says(int place, String word) {
        return says(arguments[place], word);
    }

    /// As [#says(int, String)], for any bytes.
    public static boolean says(byte[] bytes, String word) {
        if (bytes.length != word.length()) return false;
        for (int i = 0; i < bytes.length; i++) {
            int upper = bytes[i] >= 'a' && bytes[i] <= 'z' ? bytes[i] - 32 : bytes[i];
            if (upper != word.charAt(i)) return false;
        }
        return true;
    }

    /// An argument as a 64-bit integer, in the strict form of Redis: no leading zero, plus or space.
    ///
    /// @throws Refusal if the argument is not one
    public long integer(int place) {
        return Numbers.integer(arguments[place], 0, arguments[place].length);
    }

    /// All arguments, the name first; not to be modified.
    public byte[][] arguments() {
        return arguments;
    }

    /// The state that the command reads and writes.
    public Transaction transaction() {
        return transaction;
    }

    /// The sender of the command.
    public Caller caller() {
        return caller;
    }

    /// The time of the run, milliseconds since 1970.
    public long nowMillis() {
        return transaction.nowMillis();
    }

    /// The value of a key that the client asks for: counted as a hit or a miss of the keyspace. A command that reads
    /// only in order to write uses [#whole(Key)], which is not counted, as in Redis.
    ///
    /// @return null if there is no such key
    public @Nullable Head read(Key key) {
        return whole(key, readHead(key));
    }

    /// As [#read(Key)], but the bytes of a long string may lie in other rows.
    public @Nullable Head readHead(Key key) {
        return counted(key, transaction.head(key));
    }

    /// As [#read(Key)], without the value.
    public @Nullable Head readPrefix(Key key) {
        return counted(key, transaction.headPrefix(key));
    }

    /// As [#read(Key)], for several keys: all rows that are missing in memory are fetched together.
    public List<@Nullable Head> readAll(List<Key> keys) {
        return Gathering.<Key, @Nullable Head>each(keys, this::read);
    }

    /// As [#read(Key)], for a string.
    ///
    /// @throws Refusal `WRONGTYPE` if the key holds another type
    public @Nullable Head readString(Key key) {
        return read(key, Head.STRING);
    }

    /// As [#read(Key)], for one type.
    ///
    /// @throws Refusal `WRONGTYPE` if the key holds another type
    public @Nullable Head read(Key key, int type) {
        return whole(key, require(readHead(key), type));
    }

    /// The value of a key, not counted as a hit or a miss; null if there is no such key.
    public @Nullable Head whole(Key key) {
        return whole(key, transaction.head(key));
    }

    private @Nullable Head whole(Key key, @Nullable Head head) {
        if (head == null) return null;
        return head.hasTimes() ? Members.living(transaction, key, head) : Blocks.whole(transaction, key, head);
    }

    /// The string at a key, not counted as a hit or a miss; null if there is no such key.
    ///
    /// @throws Refusal `WRONGTYPE` if the key holds another type
    public @Nullable Head string(Key key) {
        return head(key, Head.STRING);
    }

    /// As [#whole(Key)], for one type.
    ///
    /// @throws Refusal `WRONGTYPE` if the key holds another type
    public @Nullable Head head(Key key, int type) {
        return whole(key, require(transaction.head(key), type));
    }

    /// A string that the command changes in parts; empty if there is no such key.
    ///
    /// @throws Refusal `WRONGTYPE` if the key holds another type
    public Blocks blocks(Key key) {
        return new Blocks(transaction, key, require(transaction.head(key), Head.STRING));
    }

    /// A string that the client reads in parts; empty if there is no such key.
    ///
    /// @throws Refusal `WRONGTYPE` if the key holds another type
    public Blocks readBlocks(Key key) {
        return new Blocks(transaction, key, require(readHead(key), Head.STRING));
    }

    private static @Nullable Head require(@Nullable Head head, int type) {
        if (head != null && head.type() != type) throw new Refusal(Errors.WRONG_TYPE);
        return head;
    }

    private @Nullable Head counted(Key key, @Nullable Head head) {
        transaction.countLookup(key, head != null);
        return head;
    }

    /// Announces an event of a key, behind the [Events] that the command declares.
    public void announce(KeyEvents.Type type, String event, Key key) {
        transaction.happened(type, event, key);
    }

    /// Defers an effect on the caller until the run is known not to be repeated.
    public void effect(Runnable effect) {
        if (firstEffect == null) {
            firstEffect = effect;
            return;
        }
        if (laterEffects == null) laterEffects = new ArrayList<>();
        laterEffects.add(effect);
    }

    /// The reply to work that begins as an [#effect], and completes that reply in the end.
    public Reply later(Consumer<Reply.Later> work) {
        var reply = new Reply.Later();
        effect(() -> work.accept(reply));
        return reply;
    }

    /// As [#effect], for state of this node that cannot wait for other nodes: a run over several partitions has this
    /// effect when it begins to commit.
    public void earlyEffect(Runnable effect) {
        if (!transaction.spansPartitions()) effect(effect);
        else if (outer != null) outer.earlyEffect(effect);
        else earlyEffect = effect;
    }

    /// Runs the last [#earlyEffect].
    public void beginCommit() {
        if (earlyEffect != null) earlyEffect.run();
    }

    /// Notes the state that deferred effects will bring, for the later commands of the same run.
    public void draft(Object state) {
        if (outer == null) draft = state;
        else outer.draft(state);
    }

    /// The state that a command of this run has [noted][#draft] last; null if there is none.
    public @Nullable Object drafted() {
        return outer == null ? draft : outer.drafted();
    }

    /// Keeps a state for the later commands of the same run.
    public void hold(Held state) {
        if (outer == null) held = state;
        else outer.hold(state);
    }

    /// The state that this run [holds][#hold]; null if there is none.
    public @Nullable Held held() {
        return outer == null ? held : outer.held();
    }

    /// Frees the state that this run holds. Not for the thread of a long script, which ends without a turn if it is
    /// cut short.
    public void release() {
        if (held != null) held.release();
    }

    /// Runs the deferred effects. The shard calls this once, for the run that counts.
    public void takeEffect() {
        if (firstEffect == null) return;
        firstEffect.run();
        if (laterEffects != null) for (Runnable effect : laterEffects) effect.run();
        dropEffects();
    }

    private void dropEffects() {
        firstEffect = null;
        laterEffects = null;
    }

    /// Discards all writes and effects of the run.
    public void takeBack() {
        transaction.refuse();
        dropEffects();
        earlyEffect = null;
    }

    /// A random number, uniform over all 64-bit numbers (SplitMix64: Steele, Lea and Flood 2014).
    public long random() {
        randomState += 0x9E3779B97F4A7C15L;
        return Digests.mixed(randomState);
    }

    /// Has this run and its parts go through an interceptor.
    public void interceptWith(Interceptor its) {
        interceptor = its;
    }

    /// The interceptor through which a key must be read; null if the key is stored as it is named.
    public @Nullable Interceptor interceptorOf(Key key) {
        return interceptor != null && interceptor.intercepts(key) ? interceptor : null;
    }

    /// Runs a command with these arguments.
    public Reply run(Command command) {
        return interceptor == null ? command.run(this) : interceptor.run(command, this);
    }
}
