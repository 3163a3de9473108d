package io.quorate.core.txn;

import io.quorate.core.codec.Fields;
import io.quorate.core.identity.NodeId;
import io.quorate.core.log.Position;
import io.quorate.core.shard.hold.Hold;
import io.quorate.core.store.Page;
import io.quorate.core.store.SpanRow;
import io.quorate.core.table.Ack;
import io.quorate.core.table.Demand;
import io.quorate.core.txn.TxnMessage.Header;
import io.quorate.core.wire.ByteSink;
import io.quorate.core.wire.ByteSource;
import io.quorate.core.wire.MalformedException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The encoding of a [TxnMessage]: `| kind u8 | id | partition varint | step varint | the other fields in order |`.
public final class TxnCodec {
    private static final int READ = 1;
    private static final int RELEASE = 2;
    private static final int PREPARE = 3;
    private static final int DECIDE = 4;
    private static final int FINISH = 5;
    private static final int MARK = 6;
    private static final int ABORT = 7;
    private static final int RENEW = 8;
    private static final int ASK = 9;
    private static final int DOUBT = 10;
    private static final int FINISHED = 11;
    private static final int FORGET = 12;
    private static final int SHOWN = 13;
    private static final int DONE = 14;
    private static final int REFUSED = 15;
    private static final int CHANGED = 16;
    private static final int SIZED = 17;
    private static final int READ_WHOLE = 18;
    private static final int SHOWN_WITH_COUNTS = 19;
    private static final int SHARED_READ = 25;
    private static final int RESERVE = 30;
    private static final int PIECE = 31;

    private static final List<Hold.Kind> KINDS = List.of(Hold.Kind.READ, Hold.Kind.WRITE, Hold.Kind.PAUSE);
    private static final List<Ack> ACKS = List.of(Ack.LEADER, Ack.MAJORITY, Ack.ALL);

    private TxnCodec() {}

    public static void encode(TxnMessage message, ByteSink sink) {
        Header header = message.header();
        switch (message) {
            case TxnMessage.Read read -> {
                put(read.needs().whole().isPresent() ? READ_WHOLE : read.isShared() ? SHARED_READ : READ, header, sink);
                read.grant().encode(sink);
                sink.putByte(KINDS.indexOf(read.kind()));
                put(read.mayWait(), sink);
                sink.putVarint(read.patienceMillis());
                sink.putVarint(read.bytesMax());
                read.needs().encode(sink);
            }
            case TxnMessage.Release release -> {
                put(RELEASE, header, sink);
                release.grant().encode(sink);
                put(release.demand().isSynced(), sink);
                put(release.demand().mayLease(), sink);
                Fields.put(sink, release.awaited(), Fields::putRow);
            }
            case TxnMessage.Prepare prepare -> {
                put(PREPARE, header, sink);
                prepare.grant().encode(sink);
                sink.putVarint(prepare.home());
                sink.putVarint(prepare.homeEpoch());
                prepare.share().encode(sink);
            }
            case TxnMessage.Decide decide -> {
                put(DECIDE, header, sink);
                decide.grant().encode(sink);
                sink.putByte(ACKS.indexOf(decide.ack()));
                Fields.put(sink, decide.participants(), (each, to) -> to.putVarint(each));
                decide.share().encode(sink);
            }
            case TxnMessage.Finish finish -> {
                put(FINISH, header, sink);
                sink.putVarint(finish.home());
                sink.putByte(ACKS.indexOf(finish.ack()));
            }
            case TxnMessage.Mark mark -> {
                put(MARK, header, sink);
                mark.grant().encode(sink);
                sink.putLong(mark.cut());
            }
            case TxnMessage.Reserve reserve -> {
                put(RESERVE, header, sink);
                reserve.grant().encode(sink);
                sink.putLong(reserve.token());
            }
            case TxnMessage.Piece piece -> {
                put(PIECE, header, sink);
                piece.grant().encode(sink);
                piece.share().encode(sink);
            }
            case TxnMessage.Abort _ -> put(ABORT, header, sink);
            case TxnMessage.Renew _ -> put(RENEW, header, sink);
            case TxnMessage.Ask ask -> {
                put(ASK, header, sink);
                sink.putVarint(ask.participant());
                sink.putVarint(ask.homeEpoch());
            }
            case TxnMessage.Doubt _ -> put(DOUBT, header, sink);
            case TxnMessage.Finished finished -> {
                put(FINISHED, header, sink);
                sink.putVarint(finished.participant());
            }
            case TxnMessage.Forget _ -> put(FORGET, header, sink);
            case TxnMessage.Shown shown -> put(shown, sink);
            case TxnMessage.Sized sized -> {
                put(SIZED, header, sink);
                sink.putVarint(sized.bytes());
            }
            case TxnMessage.Done done -> {
                put(DONE, header, sink);
                done.position().encode(sink);
                Fields.put(sink, done.holders(), NodeId::encode);
            }
            case TxnMessage.Refused refused -> {
                put(REFUSED, header, sink);
                sink.putText(refused.why().name());
                sink.putText(refused.error());
            }
            case TxnMessage.Changed changed -> {
                put(CHANGED, header, sink);
                sink.putSized(changed.row().bytes());
            }
        }
    }

    private static void put(int kind, Header header, ByteSink sink) {
        sink.putByte(kind);
        header.id().encode(sink);
        sink.putVarint(header.partition());
        sink.putVarint(header.step());
    }

    private static void put(boolean flag, ByteSink sink) {
        sink.putByte(flag ? 1 : 0);
    }

    private static void put(TxnMessage.Shown shown, ByteSink sink) {
        put(shown.counts().isEmpty() ? SHOWN : SHOWN_WITH_COUNTS, shown.header(), sink);
        shown.grant().encode(sink);
        sink.putLong(shown.time());
        sink.putVarint(shown.rows().size());
        for (Page.@Nullable Row row : shown.rows()) {
            put(row != null, sink);
            if (row != null) put(row, sink);
        }
        Fields.put(sink, shown.pages(), (page, _) -> {
            Fields.put(sink, page.rows(), TxnCodec::put);
            Fields.put(sink, page.next().stream().toList(), Fields::putRow);
        });
        put(shown.isWatchBroken(), sink);
        shown.counts().ifPresent(counts -> counts.encode(sink));
        if (shown.latest() != 0) sink.putLong(shown.latest());
    }

    private static void put(Page.Row row, ByteSink sink) {
        sink.putSized(row.key().bytes());
        sink.putSized(row.value());
        sink.putVarint(row.length());
    }

    /// @throws MalformedException if the bytes are no message
    public static TxnMessage decode(ByteSource source) {
        int kind = source.getByte();
        var header = new Header(TxnId.decode(source), Fields.smallNumber(source), source.getVarint());
        return switch (kind) {
            case READ, SHARED_READ, READ_WHOLE ->
                new TxnMessage.Read(
                        header,
                        Grant.decode(source),
                        oneOf(KINDS, source),
                        flag(source),
                        Fields.smallNumber(source),
                        source.getVarint(),
                        Needs.decode(source, kind == READ_WHOLE),
                        kind == SHARED_READ);
            case RELEASE ->
                new TxnMessage.Release(
                        header,
                        Grant.decode(source),
                        new Demand(Ack.MAJORITY, flag(source), true, flag(source)),
                        Fields.list(source, 1, Fields::row));
            case PREPARE ->
                new TxnMessage.Prepare(
                        header,
                        Grant.decode(source),
                        Fields.smallNumber(source),
                        source.getVarint(),
                        Share.decode(source));
            case DECIDE ->
                new TxnMessage.Decide(
                        header,
                        Grant.decode(source),
                        oneOf(ACKS, source),
                        Fields.list(source, 1, Fields::smallNumber),
                        Share.decode(source));
            case FINISH -> new TxnMessage.Finish(header, Fields.smallNumber(source), oneOf(ACKS, source));
            case MARK -> new TxnMessage.Mark(header, Grant.decode(source), source.getLong());
            case RESERVE -> new TxnMessage.Reserve(header, Grant.decode(source), source.getLong());
            case PIECE -> new TxnMessage.Piece(header, Grant.decode(source), Share.decode(source));
            case ABORT -> new TxnMessage.Abort(header);
            case RENEW -> new TxnMessage.Renew(header);
            case ASK -> new TxnMessage.Ask(header, Fields.smallNumber(source), source.getVarint());
            case DOUBT -> new TxnMessage.Doubt(header);
            case FINISHED -> new TxnMessage.Finished(header, Fields.smallNumber(source));
            case FORGET -> new TxnMessage.Forget(header);
            case SIZED -> new TxnMessage.Sized(header, source.getVarint());
            case SHOWN, SHOWN_WITH_COUNTS -> shown(header, source, kind == SHOWN_WITH_COUNTS);
            case DONE ->
                new TxnMessage.Done(
                        header,
                        new Position(source.getVarint(), source.getVarint()),
                        Fields.list(source, 1, NodeId::decode));
            case REFUSED -> new TxnMessage.Refused(header, source.getOneOf(TxnMessage.Why.values()), source.getText());
            case CHANGED -> new TxnMessage.Changed(header, Fields.row(source));
            default -> throw new MalformedException("a message of transactions of the unknown kind " + kind);
        };
    }

    private static TxnMessage shown(Header header, ByteSource source, boolean hasCounts) {
        Grant grant = Grant.decode(source);
        long time = source.getLong();
        List<Page.@Nullable Row> rows = new ArrayList<>();
        for (int left = source.getCount(1); left > 0; left--) rows.add(flag(source) ? row(source) : null);
        List<Page> pages = Fields.list(source, 1, TxnCodec::page);
        return new TxnMessage.Shown(
                header,
                grant,
                time,
                rows,
                pages,
                flag(source),
                hasCounts ? Optional.of(SpanRow.Counts.decode(source)) : Optional.empty(),
                source.remaining() > 0 ? source.getLong() : 0);
    }

    private static Page page(ByteSource source) {
        List<Page.Row> rows = Fields.list(source, 1, TxnCodec::row);
        return new Page(rows, Fields.list(source, 1, Fields::row).stream().findFirst());
    }

    private static Page.Row row(ByteSource source) {
        return new Page.Row(Fields.row(source), source.getSized(), Fields.smallNumber(source));
    }

    private static boolean flag(ByteSource source) {
        return source.getByte() == 1;
    }

    private static <T> T oneOf(List<T> values, ByteSource source) {
        int code = source.getByte();
        if (code >= values.size()) throw new MalformedException("the code " + code + " for one of " + values);
        return values.get(code);
    }
}
