package io.quorate.core.shard.blocking;

import io.quorate.core.identity.ShardId;
import io.quorate.core.rpc.MessageKind;
import io.quorate.core.rpc.PeerChannel;
import io.quorate.core.rpc.PeerService;
import io.quorate.core.rule.Rule;
import io.quorate.core.shard.request.Request;
import io.quorate.core.shard.request.ShardContext;
import io.quorate.core.store.RowKey;
import io.quorate.core.txn.TxnNetwork;
import io.quorate.core.wire.ByteSource;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Serves pops that wait for keys of several partitions in their order of arrival.
///
/// Such a pop is a transaction of its client's shard ([SpanningWaits]), and has a place in the line of each key at the
/// key's leader ([Guests]). When its turn comes there, the leader has it run, and the line waits meanwhile. Turns only
/// say when to run: the transaction alone decides who gets an element.
public final class Turns implements PeerService {
    private record Joined(TxnNetwork leaders, PeerChannel channel) {}

    private final ShardContext shard;
    final SpanningWaits waits;
    final Guests guests;

    /// Null on a single node.
    private @Nullable Joined joined;

    Turns(ShardContext shard, BlockingRequests blocking, KeyWaits keyWaits) {
        this.shard = shard;
        waits = new SpanningWaits(shard, blocking, this);
        guests = new Guests(shard, blocking, keyWaits, this::send);
    }

    /// Connects this shard to the others.
    public void join(TxnNetwork leaders, Function<PeerService, PeerChannel> carriage) {
        joined = new Joined(leaders, carriage.apply(this));
    }

    /// True if a request waits for a row in the line of the row's leader, and not in one of this shard.
    public boolean isAtLeader(Request request, RowKey row) {
        return row.kind() == RowKey.HEAD_SPACE
                && request.target().spans()
                && BlockingRequests.isPop(request.command())
                && joined != null
                && shard.rules().hold(Rule.WAITERS_TAKE_TURNS);
    }

    TxnNetwork leaders() {
        return Objects.requireNonNull(joined).leaders();
    }

    /// Sends a message, which never arrives inside the call.
    void send(ShardId to, TurnMessage message) {
        if (to.equals(leaders().shard())) shard.env().schedule(0, () -> receive(to, message));
        else Objects.requireNonNull(joined).channel().send(to, message::encode);
    }

    @Override
    public MessageKind kind() {
        return MessageKind.TURNS;
    }

    @Override
    public void receive(ShardId from, ByteSource message) {
        receive(from, TurnMessage.decode(message));
    }

    private void receive(ShardId from, TurnMessage message) {
        if (!shard.lifecycle().isServing()) return;
        switch (message) {
            case TurnMessage.Join join -> guests.onJoin(from, join);
            case TurnMessage.Offer offer -> waits.onOffer(from, offer);
            case TurnMessage.Accept accept -> guests.onAccept(from, accept);
            case TurnMessage.Pass pass -> guests.onPass(from, pass);
            case TurnMessage.Leave leave -> guests.onLeave(from, leave);
        }
    }
}
