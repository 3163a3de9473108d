package io.quorate.core.shard.once;

import io.quorate.core.command.Command;
import io.quorate.core.command.Execution;
import io.quorate.core.command.Refusal;
import io.quorate.core.command.Reply;
import io.quorate.core.command.ReplyCodec;
import io.quorate.core.once.Fingerprint;
import io.quorate.core.once.OnceToken;
import io.quorate.core.once.TokenMark;
import io.quorate.core.rule.Rule;
import io.quorate.core.shard.auth.Authorizer;
import io.quorate.core.shard.blocking.BlockingRequests;
import io.quorate.core.shard.multi.MultiState;
import io.quorate.core.shard.multi.TransactionCommands;
import io.quorate.core.shard.partition.Target;
import io.quorate.core.shard.request.Attachments;
import io.quorate.core.shard.request.Attachments.Tag;
import io.quorate.core.shard.request.Invocation;
import io.quorate.core.shard.request.Prefix;
import io.quorate.core.shard.request.Request;
import io.quorate.core.shard.request.ShardContext;
import io.quorate.core.shard.slots.SlotMap;
import io.quorate.core.store.KeptRows;
import io.quorate.core.store.RowKey;
import io.quorate.core.table.Ack;
import io.quorate.core.table.Table;
import io.quorate.core.table.TableName;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;

/// `ONCE token`: makes a write idempotent. The token and the reply are stored in the record of the write.
///
/// The token is checked in the transaction of each piece of a request, so also in the one that writes.
public record OncePrefix(ShardContext shard, TransactionCommands transactions, Authorizer authorizer)
        implements Prefix {
    /// Longest token.
    private static final int TOKEN_BYTES_MAX = 256;

    /// The reply of a run that has only written a claim; no client gets it.
    public static final Reply CLAIMED = Reply.error("TRYAGAIN the token of ONCE is claimed: nothing was done");

    private static final byte[] ANY_KEY = {};

    static final Tag<byte[]> TOKEN = new Tag<>();

    /// The home of a token, and the time for which it is kept.
    private record Keeping(OnceToken.Home home, long millis) {}

    public Command command() {
        return Prefix.named("once", 2)
                .summary("Carries a write out the first time that its token comes, and repeats the first reply"
                        + " afterwards, for as long as the table's option `once` says.")
                .syntax("token command [arg [arg ...]]")
                .examples("%value INCR %counter", "%value MSET %string %value %string %value")
                .does(this);
    }

    @Override
    public Attachments parse(byte[][] words) {
        if (TokenMark.isQuestion(words[1])) {
            long index = shard.partitions().map().map(SlotMap::lastTableChange).orElse(0L);
            throw TokenMark.renewal(index, words[1]);
        }
        if (words[1].length > 0 && words[1].length <= TOKEN_BYTES_MAX) return TOKEN.of(words[1]);
        throw new Refusal("ERR a token of ONCE has 1 to " + TOKEN_BYTES_MAX + " bytes, not " + words[1].length);
    }

    @Override
    public List<RowKey> rows(byte[][] words, int database) {
        RowKey row = KeptRows.once(words[1]);
        return OnceToken.ownKey(words[1]).isPresent() ? List.of(row, OnceToken.claimRow(words[1])) : List.of(row);
    }

    @Override
    public void admit(Command command) {
        if (command.keys().isEmpty()) throw OnceToken.uncovered("'" + command.name() + "' names no key");
    }

    @Override
    public Target route(Request request, Target target) {
        if (!MultiState.mayWrite(request)) throw OnceToken.uncovered("it writes nothing");
        // A table by hash may split before the request is repeated, which then would not find its token.
        boolean keepsPartition =
                shard.partitions().isAlone() || shard.partitions().isWhole(target.number());
        if (!target.spans() && target.number() < 0
                || !keepsPartition
                        && request.options()
                                .withKeys(MultiState.keysOf(request))
                                .isEmpty()) throw OnceToken.uncovered("it names no key");
        for (byte[] key : MultiState.keysOf(request)) {
            Table table = shard.partitions().tableOf(key);
            if (table.quorum().isPresent()) throw OnceToken.uncovered("table '" + table.name() + "' has no leaders");
            if (table.once().isOff()) throw OnceToken.uncovered("table '" + table.name() + "' has once=off");
        }
        return shard.rules().hold(Rule.TOKEN_HAS_OWN_PLACE)
                ? TokenPlace.route(request, target, shard.partitions())
                : target;
    }

    /// The first reply to the request's token if there is one; else that of its command.
    @Override
    public Reply run(Request request, Execution execution, Supplier<Reply> command) {
        byte[] bytes = Objects.requireNonNull(request.options().find(TOKEN));
        var token = new OnceToken(
                execution.transaction(), bytes, fingerprint(request), authorizer.accountOf(request.connection()));
        Optional<Reply> first = token.firstReply();
        if (first.isPresent()) return repeat(request, execution, first.get());
        Keeping keeping = keepingOf(request); // nothing may refuse the token once the command has written
        checkMark(request, bytes);
        byte[] ownKey = TokenPlace.ownKey(request, shard.partitions());
        if (ownKey != null) {
            OnceToken claim = token.claim(firstKeyOf(request));
            boolean isClaimed = claim.firstReply().isPresent(); // refuses a request with another first key
            if (TokenPlace.isClaiming(request) && !isClaimed)
                claim.keep(Reply.OK, OnceToken.Home.of(TableName.DEFAULT, ownKey), keeping.millis());
        }
        if (TokenPlace.isClaiming(request)) return CLAIMED;
        Reply reply;
        try {
            reply = command.get();
        } catch (Refusal refused) {
            reply = refused.reply();
        }
        if (reply instanceof Reply.Blocked blocked) {
            if (!BlockingRequests.isLastRun(request)) return token.awaitedWith(blocked);
            reply = blocked.nothing();
        }
        if (!isCarriedOut(request, execution, reply) || !shard.rules().hold(Rule.TOKEN_IS_STORED)) return reply;
        Reply kept = Reply.Later.standInOf(reply);
        if (ReplyCodec.bytesOf(kept) > OnceToken.REPLY_BYTES_MAX) {
            transactions.takeBack(request, execution);
            throw OnceToken.uncovered("its reply is larger than " + (OnceToken.REPLY_BYTES_MAX >> 20) + " MiB");
        }
        try {
            token.keep(kept, keeping.home(), keeping.millis());
        } catch (IllegalArgumentException _) {
            transactions.takeBack(request, execution);
            throw OnceToken.uncovered("its reply is about the connection");
        }
        return reply;
    }

    /// Refuses a marked token that is not stored here, if an earlier attempt may have stored it in another partition.
    /// The caller has made sure that the table of the request's first key is not closing.
    private void checkMark(Request request, byte[] token) {
        long mark = TokenMark.of(token);
        SlotMap map = mark == TokenMark.NONE ? null : shard.partitions().map().orElse(null);
        if (map == null) return;
        long index = map.lastTableChange();
        if (mark == index || (mark < index && map.lastPrefixChange(firstKeyOf(request)) <= mark)) return;
        throw TokenMark.renewal(index, token);
    }

    private Reply repeat(Request request, Execution execution, Reply first) {
        if (request.isExec()) {
            // The first reply has the replies of all commands, so it needs the rights for all.
            for (Invocation part : MultiState.partsOf(request)) {
                String denied = authorizer.errorAtExec(execution, part);
                if (denied != null) throw new Refusal(denied);
            }
            execution.select(MultiState.of(request.connection()).databaseAfter(execution.database()));
        }
        // A reply waits for a majority to hold what it has read. A record of its own makes it wait for all.
        if (request.target().demand().ack() == Ack.ALL) execution.transaction().recordTime();
        return first;
    }

    /// Fences are left out: the next holder of a lock may send a request again.
    private static long fingerprint(Request request) {
        var fingerprint = new Fingerprint();
        for (Invocation part : MultiState.partsOf(request)) {
            fingerprint.add(part.options().database(), part.command(), part.arguments());
        }
        return fingerprint.value();
    }

    /// False for a reply which means that nothing was applied, or not yet.
    private boolean isCarriedOut(Request request, Execution execution, Reply reply) {
        Command command = request.command();
        if (reply instanceof Reply.Continued) return false;
        if (!shard.rules().hold(Rule.REFUSAL_LEAVES_TOKEN)) return true;
        if (reply instanceof Reply.Error) { // a script may write before it fails
            return !command.is(Command.Flag.WRITE) && execution.transaction().hasWrittenBesideExpiry();
        }
        boolean isNil = reply instanceof Reply.Null || reply instanceof Reply.NullArray;
        if (!isNil) return true;
        if (BlockingRequests.isPop(command)) return shard.rules().hold(Rule.NIL_OF_POP_IS_FINAL);
        return !request.isExec() && !command.is(Command.Flag.BLOCKING);
    }

    private static byte[] firstKeyOf(Request request) {
        List<byte[]> keys = request.options().withKeys(MultiState.keysOf(request));
        return keys.isEmpty() ? ANY_KEY : keys.getFirst();
    }

    /// A request for several tables has the longest time of all.
    private Keeping keepingOf(Request request) {
        List<byte[]> keys = request.options().withKeys(MultiState.keysOf(request));
        byte[] first = keys.isEmpty() ? ANY_KEY : keys.getFirst();
        Table table = shard.partitions().tableOf(first);
        if (table.quorum().isPresent() || table.once().isOff()) {
            throw OnceToken.uncovered("table '" + table.name() + "' keeps no tokens");
        }
        long millis = table.once().millis();
        for (int i = 1; i < keys.size(); i++) {
            millis = Math.max(
                    millis, shard.partitions().tableOf(keys.get(i)).once().millis());
        }
        return new Keeping(OnceToken.Home.of(table.name(), first), millis);
    }
}
