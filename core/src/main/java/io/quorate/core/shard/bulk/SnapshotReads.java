package io.quorate.core.shard.bulk;

import static io.quorate.core.shard.request.Verdict.Signal.CONTINUE;

import io.quorate.core.bulk.KnownTables;
import io.quorate.core.bulk.PageRequest;
import io.quorate.core.bulk.Token;
import io.quorate.core.command.Command;
import io.quorate.core.command.Refusal;
import io.quorate.core.command.Reply;
import io.quorate.core.control.metadata.PartitionId;
import io.quorate.core.partition.GatheredKeys;
import io.quorate.core.shard.multi.MultiState;
import io.quorate.core.shard.partition.CutViews;
import io.quorate.core.shard.partition.Partition;
import io.quorate.core.shard.partition.Target;
import io.quorate.core.shard.request.Attachments;
import io.quorate.core.shard.request.Attachments.Tag;
import io.quorate.core.shard.request.Prefix;
import io.quorate.core.shard.request.Request;
import io.quorate.core.shard.request.ShardContext;
import io.quorate.core.shard.request.Verdict;
import io.quorate.core.shard.request.WaitReason;
import io.quorate.core.store.Rows;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Runs reads on the view of a cut: pages of a plan with `SNAPSHOT`, and any read behind the prefix `ASOF token`. Each
/// copy that has the view may answer.
public final class SnapshotReads implements Prefix {
    private static final Tag<Token> TOKEN = new Tag<>();
    private static final Reply NO_VIEW =
            Reply.error("TRYAGAIN this replica lacks the snapshot, because it was restarted or"
                    + " nobody has read it for ten minutes: ask another replica, or plan again");
    /// Interval at which a request looks for a view that is about to open.
    private static final long COMING_NANOS = 20_000_000;
    /// Interval at which the views of all partitions are kept open for a cut that is being read.
    private static final long KEEP_NANOS = 10_000_000_000L;

    private final ShardContext shard;
    private final Rows rows;
    private long keptCut;
    private long keptNanos;

    public SnapshotReads(ShardContext shard, long readBytesMax) {
        this.shard = shard;
        rows = Rows.remote(readBytesMax, 1, shard.rules());
    }

    public Command command() {
        return Prefix.named("asof", 2)
                .summary(
                        "Runs a read on the snapshot of a token of `BULK PLAN ... SNAPSHOT`. Its keys must lie in the token's partition.")
                .syntax("token command [arg [arg ...]]")
                .examples("%token GET %string")
                .does(this);
    }

    @Override
    public Attachments parse(byte[][] words) {
        Token token = Token.decode(words[1]);
        if (!token.hasCut()) throw new Refusal("ERR ASOF takes a token of BULK PLAN ... SNAPSHOT");
        return TOKEN.of(token);
    }

    @Override
    public void admit(Command command) {
        if (command.is(Command.Flag.READONLY) && !command.is(Command.Flag.BLOCKING) && !command.runsScript()) return;
        throw new Refusal("ERR ASOF is for plain reads, and '" + command.name() + "' is none");
    }

    @Override
    public Target route(Request request, Target target) {
        Token token = Objects.requireNonNull(request.options().find(TOKEN));
        if (request.isExec()) throw new Refusal("ERR ASOF is for plain reads, and 'exec' is none");
        KnownTables known = shard.partitions().knownTables();
        known.check(token);
        GatheredKeys.Side side = known.sideOf(token);
        // The keys may have moved on since the cut.
        boolean isInside = MultiState.keysOf(request).stream()
                .allMatch(key -> token.span().contains(key)
                        && (side.has(key)
                                || !side.isCommon()
                                        && shard.partitions()
                                                .tableOf(key)
                                                .spread()
                                                .isSalted())
                        && (shard.partitions().isAlone()
                                || PartitionId.of(shard.partitions()
                                                        .targetOf(key)
                                                        .number())
                                                .placement()
                                        == PartitionId.of(token.partition()).placement()));
        if (!isInside) throw new Refusal("ERR the keys do not lie in the partition of the token");
        Target its = target.number() == token.partition()
                ? target
                : shard.partitions().targetIn(token.partition(), request.command());
        return its.with(target.demand(), false, hasView(its.partition(), token));
    }

    /// True if this node's copy has the view of a token's cut, or is about to open it.
    static boolean hasView(Partition partition, Token token) {
        return partition.cuts().use(token.cut().id()) != null
                || partition.cuts().isComing(token.cut().id());
    }

    /// Gives a request of a snapshot its rows.
    public Verdict open(Request request) {
        Token token = request.source() == null ? tokenOf(request) : null;
        if (token == null) return CONTINUE;
        CutViews views = request.target().partition().cuts();
        long cut = token.cut().id();
        if (views.use(cut) == null) {
            return views.isComing(cut)
                    ? shard.scheduler().delay(request, WaitReason.ROWS, COMING_NANOS)
                    : new Verdict.Refuse(NO_VIEW);
        }
        keepOpen(cut);
        request.readFrom(new ViewRows(views, token.cut(), rows, shard.rules()));
        return CONTINUE;
    }

    /// True for a request that reads the view of a cut.
    public static boolean isOfSnapshot(Request request) {
        return tokenOf(request) != null;
    }

    private static @Nullable Token tokenOf(Request request) {
        if (!request.command().keys().isEmpty()) return request.options().find(TOKEN);
        if (!request.command().name().equals(PageRequest.COMMAND)) return null;
        PageRequest page = PageRequest.of(request.arguments());
        return page.token().hasCut() && !page.isEnd() ? page.token() : null;
    }

    /// A job reads few partitions at a time, and must still find the others.
    private void keepOpen(long cut) {
        long now = shard.env().monotonicNanos();
        if (cut == keptCut && now - keptNanos < KEEP_NANOS) return;
        keptCut = cut;
        keptNanos = now;
        for (Partition partition : shard.partitions().all()) partition.cuts().use(cut);
    }
}
