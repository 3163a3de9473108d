package io.quorate.core.once;

import io.quorate.core.acl.Account;
import io.quorate.core.command.Errors;
import io.quorate.core.command.Refusal;
import io.quorate.core.command.Reply;
import io.quorate.core.command.ReplyCodec;
import io.quorate.core.identity.User;
import io.quorate.core.partition.HashSlot;
import io.quorate.core.partition.KeyHash;
import io.quorate.core.partition.KeySpan;
import io.quorate.core.rule.Rule;
import io.quorate.core.store.KeptRows;
import io.quorate.core.store.RowKey;
import io.quorate.core.store.Transaction;
import io.quorate.core.wire.ByteSink;
import io.quorate.core.wire.ByteSource;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;

/// A token of `ONCE` in the run of one request. Its row is one of the [KeptRows]:
///
///     | until u64 | slot u16 | table:key sized | fingerprint u64 | reply | user sized | user's id u64 |
///
/// The user `default` is left out, with its id. A release without ids writes none, and skips those of others.
/// A release without keys writes only the table, and reads the name up to the colon.
///
/// The row lies in the partition of its request's first key, and in that of its [own key][#ownKey]. Every request
/// with the token reads the second one, whatever its keys are.
public final class OnceToken {

    /// Largest reply that is kept: it is copied several times on its way into the log.
    public static final int REPLY_BYTES_MAX = 8 << 20;

    private static final int ROW_BYTES = 48;

    /// The beginning of the names of [claims][#claim].
    private static final byte[] CLAIM = {'~', '~', 0};

    /// The request's first key, which the row follows to other partitions.
    ///
    /// @param table that of the key when the token was written
    /// @param key cut to the longest bound of a range, one byte in each character; empty in an older row
    public record Home(String table, int slot, Optional<String> key) {
        public static Home of(String table, byte[] key) {
            int length = Math.min(key.length, KeySpan.BOUND_BYTES_MAX);
            return new Home(
                    table, HashSlot.of(key), Optional.of(new String(key, 0, length, StandardCharsets.ISO_8859_1)));
        }

        /// The home of the row with this value.
        public static Home of(byte[] value) {
            var source = new ByteSource(value);
            source.skip(Long.BYTES);
            int slot = source.getShort();
            String[] parts = KeySpan.bound(source.getSized()).split(":", 2);
            return new Home(parts[0], slot, parts.length == 2 ? Optional.of(parts[1]) : Optional.empty());
        }
    }

    private final Transaction transaction;
    private final byte[] token;
    private final RowKey row;
    private final long fingerprint;
    private final Account sender;

    /// @param fingerprint that of the request: see [Fingerprint]
    /// @param sender the account of the request's user
    public OnceToken(Transaction transaction, byte[] token, long fingerprint, Account sender) {
        this(transaction, token, KeptRows.once(token), fingerprint, sender);
    }

    private OnceToken(Transaction transaction, byte[] token, RowKey row, long fingerprint, Account sender) {
        this.transaction = transaction;
        this.token = token;
        this.row = row;
        this.fingerprint = fingerprint;
        this.sender = sender;
    }

    /// The key of the table `default` whose partition also keeps a token. No such key exists: it only names a place.
    /// The result decides where stored rows lie, so it never changes.
    ///
    /// @return empty for a token with a [mark][TokenMark], which its client never uses for another request
    public static Optional<byte[]> ownKey(byte[] token) {
        if (TokenMark.of(token) != TokenMark.NONE) return Optional.empty();
        return Optional.of(KeySpan.bytes("~once-" + HexFormat.of().toHexDigits(KeyHash.of(token))));
    }

    /// The row of a token's [claim][#claim].
    public static RowKey claimRow(byte[] token) {
        byte[] name = Arrays.copyOf(CLAIM, CLAIM.length + token.length);
        System.arraycopy(token, 0, name, CLAIM.length, token.length);
        return KeptRows.once(name);
    }

    /// The reservation of this token for the requests with a certain first key. It stands in for the token in the
    /// partition of the token's own key, where a command of locks cannot write in the same transaction.
    public OnceToken claim(byte[] firstKey) {
        return new OnceToken(transaction, token, claimRow(token), KeyHash.of(firstKey), sender);
    }

    /// The refusal of a request that `ONCE` cannot cover. It may be sent without `ONCE`.
    public static Refusal uncovered(String why) {
        return new Refusal("ERR ONCE cannot cover this request: " + why);
    }

    /// The first reply; empty if the token is new, or its time is over.
    ///
    /// @throws Refusal if the token has come with another request, or from another user
    public Optional<Reply> firstReply() {
        byte[] value = transaction.row(row).orElse(null);
        if (value == null || transaction.isPast(KeptRows.untilMillis(value))) return Optional.empty();
        var source = new ByteSource(value);
        source.skip(Long.BYTES + Short.BYTES);
        source.getSized();
        long first = source.getLong();
        Reply reply = ReplyCodec.decode(source);
        String owner = source.remaining() > 0 ? source.getText() : User.DEFAULT.name();
        // The same words do not mean the same rights: a script reads keys that its request does not name. This check
        // comes first, or the other error would tell whether a guess of the owner's request is right.
        if (owner.equals(sender.name()) ? !isSameId(source) : !sender.hasAllRights()) {
            throw new Refusal("NOPERM nothing was done: the token '" + Errors.quoted(token)
                    + "' of ONCE has come from another user before");
        }
        if (first != fingerprint && transaction.rules().hold(Rule.TOKEN_HAS_ONE_COMMAND)) {
            throw new Refusal("ERR nothing was done: the token '" + Errors.quoted(token)
                    + "' of ONCE has come with another command before");
        }
        return Optional.of(reply);
    }

    /// False if the owner was a former user of the sender's name.
    ///
    /// @param rest the row behind the owner's name
    private boolean isSameId(ByteSource rest) {
        if (sender.user().equals(User.DEFAULT)) return true;
        return rest.remaining() > 0 ? rest.getLong() == sender.id() : sender.id() <= 0;
    }

    /// A wait that also ends when another attempt with this token is carried out.
    public Reply awaitedWith(Reply.Blocked blocked) {
        List<byte[]> rows = new ArrayList<>(blocked.rows());
        rows.add(row.bytes());
        return new Reply.Blocked(rows, blocked.type(), blocked.timeoutMillis(), blocked.nothing(), blocked.arguments());
    }

    /// Adds the token to the writes of its request.
    ///
    /// @param millis the time for which it is kept
    /// @throws IllegalArgumentException if the reply is about a connection
    public void keep(Reply reply, Home home, long millis) {
        var sink = new ByteSink(ROW_BYTES);
        sink.putLong(transaction.nowMillis() + millis);
        sink.putShort(home.slot());
        sink.putSized(
                KeySpan.bytes(home.table() + home.key().map(key -> ":" + key).orElse("")));
        sink.putLong(fingerprint);
        ReplyCodec.encode(reply, sink);
        if (!sender.user().equals(User.DEFAULT)) {
            sink.putText(sender.name());
            if (sender.id() != 0) sink.putLong(sender.id());
        }
        transaction.putRow(row, sink.toByteArray());
    }
}
