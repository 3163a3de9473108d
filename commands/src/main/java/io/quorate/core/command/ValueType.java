package io.quorate.core.command;

import io.quorate.core.collection.Contents;
import io.quorate.core.collection.Copying;
import io.quorate.core.collection.Making;
import io.quorate.core.rdb.Dump;
import io.quorate.core.rdb.DumpWriter;
import io.quorate.core.store.Head;
import io.quorate.core.store.Key;
import io.quorate.core.store.Transaction;
import io.quorate.core.wire.ByteSource;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A type of value, such as the hash. Code that handles keys of any type finds it in [ValueTypes].
///
/// Moves, backups, expiry and eviction work on rows, and never ask the type. They need a head that
/// [Head#collection] has made, and if it names a generation, the value's size at its beginning: see [Extent].
///
/// A type has no state: all shards and their readers' threads share it.
public abstract class ValueType {
    private final int code;
    private final String name;

    /// @param code stored in heads and events: up to 63, and a new type has at least 9
    /// @param name as `TYPE` replies it; of a type that is a module in Redis, the nine characters in its dumps
    protected ValueType(int code, String name) {
        this.code = code;
        this.name = name;
    }

    public final int code() {
        return code;
    }

    public final String name() {
        return name;
    }

    /// The commands of this type, by family.
    public abstract List<List<Command>> commands(CommandLimits limits, Encodings encodings);

    /// The encoding that Redis would choose. Tools ask for it, but it says nothing about the stored form.
    public abstract String encoding(Transaction transaction, Key key, Head head, Encodings.Bounds bounds);

    /// Copies a value for another key.
    public Making copy(Key from, Head head, Key to) {
        return new Copying(from, head, to, Head.NO_GENERATION, new byte[0]);
    }

    // ---- DUMP and RESTORE, and so imports and exports ----

    /// Writes a value in Redis's form; null if all its elements have expired.
    public abstract @Nullable DumpWriter dump(Transaction transaction, Key key, Head head);

    /// Checks a whole payload before [#restore] reads it: a refusal halfway would leave rows behind.
    ///
    /// @throws io.quorate.core.wire.MalformedException if it is no value of this type
    public Dump.Size check(Dump dump) {
        return dump.check();
    }

    /// Builds the value of a payload.
    ///
    /// @param deadlineMillis that the key will get; a head that has it already is not copied again
    public abstract Making restore(Key key, Dump dump, long deadlineMillis);

    // ---- Bulk reads ----

    /// The head that a page has for a value without other rows. A page has the values of strings and hashes,
    /// and of other types only the keys. So a type with a text returns it as a [Head#string].
    public Head inBulk(Head head) {
        return head;
    }

    // ---- Change feeds ----

    /// The parts that an event stores for a value without other rows.
    public abstract List<byte[]> parts(Head head);

    /// The contents of an event for a value in rows; null if the event only says that the key has changed.
    ///
    /// @param rows those that the transaction has written or deleted, in order
    /// @param isWhole whether they are the whole value, and not a patch; then none is deleted
    public @Nullable Contents changes(Head head, List<Contents.Row> rows, boolean isWhole) {
        return null;
    }

    /// The field `value` of an event.
    ///
    /// @param parts a bulk string for each stored part; the list may be changed and kept
    public Reply value(List<Reply> parts) {
        return Reply.array(parts);
    }

    /// The fields of a patch behind `value`, names and values in turn.
    ///
    /// @param removed like the parts of [#value]
    /// @param end at [Contents#end()], which has to be read
    public List<Reply> patch(List<Reply> removed, ByteSource end) {
        return List.of(Reply.bulk("removed"), Reply.array(removed));
    }

    /// The bytes of a part that [#value] or [#patch] was given.
    protected static byte[] bytesOf(Reply part) {
        var bulk = (Reply.Bulk) part;
        return Arrays.copyOfRange(bulk.bytes(), bulk.offset(), bulk.offset() + bulk.length());
    }
}
