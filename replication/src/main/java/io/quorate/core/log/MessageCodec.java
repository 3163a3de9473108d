package io.quorate.core.log;

import static io.quorate.core.codec.Fields.natural;

import io.quorate.core.codec.Fields;
import io.quorate.core.identity.NodeId;
import io.quorate.core.identity.ProcessId;
import io.quorate.core.wire.ByteSink;
import io.quorate.core.wire.ByteSource;
import io.quorate.core.wire.MalformedException;
import java.util.ArrayList;
import java.util.List;

/// Encodes messages. A frame between two nodes holds any number of messages, for any partitions.
///
/// ```
/// message:         | kind u8 | length u32 | partition varint | epoch varint | fields | fields of newer versions |
/// between shards:  | kind u8 | length u32 | fields | fields of newer versions |
/// ```
///
/// Bytes after the fields that a version knows are skipped, so that newer versions can add fields.
public final class MessageCodec {
    /// A message and the partition that it is about.
    public record Addressed(int partition, Message message) implements Framed {}

    private static final int FENCE = 1;
    private static final int PROMISED = 2;
    private static final int REFUSED = 3;
    private static final int PULL = 4;
    private static final int TAIL = 5;
    private static final int APPEND = 6;
    private static final int ACCEPTED = 7;
    private static final int MISMATCHED = 8;
    private static final int CONFIRM = 9;
    private static final int CONFIRMED = 10;
    private static final int OFFER = 11;
    private static final int FETCH = 12;
    private static final int CHUNK = 13;
    private static final int PRE_VOTE = 14;
    private static final int PRE_VOTED = 15;
    private static final int LEASE_GIVEN_UP = 16;
    private static final int DELEGATE = 17;
    private static final int AWAITS = 18;

    /// Smallest encoding of an entry: epoch, kind, length.
    private static final int ENTRY_BYTES_MIN = 3;

    /// Smallest encoding of a promise: partition, epoch, flag.
    private static final int HELD_BYTES_MIN = 3;

    private MessageCodec() {}

    /// Appends a message to a frame.
    public static void encode(int partition, Message message, ByteSink sink) {
        sink.putByte(kind(message));
        int lengthAt = sink.size();
        sink.putInt(0);
        sink.putVarint(partition);
        sink.putVarint(message.epoch());
        switch (message) {
            case Message.Fence fence -> fence.leader().encode(sink);
            case Message.Promised promised -> {
                promised.leader().encode(sink);
                promised.end().encode(sink);
            }
            case Message.Refused refused -> sink.putVarint(refused.promised());
            case Message.Pull pull -> {
                pull.end().encode(sink);
                pull.history().encode(sink);
            }
            case Message.Tail tail -> put(tail.previous(), tail.entries(), sink);
            case Message.Append append -> {
                put(append.previous(), append.entries(), sink);
                sink.putVarint(append.committed());
            }
            case Message.Accepted accepted -> {
                sink.putVarint(accepted.written());
                sink.putVarint(accepted.synced());
                sink.putVarint(accepted.committed());
                accepted.life().encode(sink);
            }
            case Message.Mismatched mismatched -> {
                mismatched.end().encode(sink);
                mismatched.history().encode(sink);
                mismatched.life().encode(sink);
            }
            case Message.Offer offer -> {
                offer.snapshot().id().encode(sink);
                offer.snapshot().coverage().encode(sink);
            }
            case Message.Fetch fetch -> {
                fetch.snapshot().encode(sink);
                sink.putSized(fetch.after());
            }
            case Message.Chunk chunk -> {
                chunk.snapshot().encode(sink);
                sink.putSized(chunk.chunk().after());
                sink.putSized(chunk.chunk().next());
                sink.putSized(chunk.chunk().bytes());
            }
            case Message.PreVote preVote -> sink.putVarint(preVote.round());
            case Message.PreVoted preVoted -> {
                sink.putVarint(preVoted.round());
                sink.putVarint(preVoted.promised());
            }
            case Message.Delegate delegate -> {
                delegate.to().encode(sink);
                sink.putVarint(delegate.base());
            }
            case Message.Awaits awaits -> sink.putVarint(awaits.offset());
            case Message.LeaseGivenUp _ -> {}
        }
        sink.setInt(lengthAt, sink.size() - lengthAt - Integer.BYTES);
    }

    /// Appends a message between shards to a frame.
    public static void encode(ShardMessage message, ByteSink sink) {
        sink.putByte(message instanceof ShardMessage.Confirm ? CONFIRM : CONFIRMED);
        int lengthAt = sink.size();
        sink.putInt(0);
        switch (message) {
            case ShardMessage.Confirm question -> {
                sink.putVarint(question.start());
                sink.putVarint(question.number());
                put(question.since(), sink);
                Fields.put(sink, question.partitions(), (partition, to) -> to.putVarint(partition));
                sink.putVarint(question.leaseNanos());
            }
            case ShardMessage.Confirmed answer -> {
                sink.putVarint(answer.start());
                sink.putVarint(answer.number());
                put(answer.count(), sink);
                sink.putVarint(answer.promises().size());
                for (ShardMessage.Held held : answer.promises()) {
                    sink.putVarint(held.partition());
                    sink.putVarint(held.epoch());
                    sink.putByte(held.isYours() ? 1 : 0);
                }
                sink.putVarint(answer.leaseNanos());
            }
        }
        sink.setInt(lengthAt, sink.size() - lengthAt - Integer.BYTES);
    }

    private static void put(ShardMessage.Count count, ByteSink sink) {
        sink.putVarint(count.start());
        sink.putVarint(count.value());
    }

    private static int kind(Message message) {
        return switch (message) {
            case Message.Fence _ -> FENCE;
            case Message.Promised _ -> PROMISED;
            case Message.Refused _ -> REFUSED;
            case Message.Pull _ -> PULL;
            case Message.Tail _ -> TAIL;
            case Message.Append _ -> APPEND;
            case Message.Accepted _ -> ACCEPTED;
            case Message.Mismatched _ -> MISMATCHED;
            case Message.Offer _ -> OFFER;
            case Message.Fetch _ -> FETCH;
            case Message.Chunk _ -> CHUNK;
            case Message.PreVote _ -> PRE_VOTE;
            case Message.PreVoted _ -> PRE_VOTED;
            case Message.LeaseGivenUp _ -> LEASE_GIVEN_UP;
            case Message.Delegate _ -> DELEGATE;
            case Message.Awaits _ -> AWAITS;
        };
    }

    private static void put(Position previous, List<Entry> entries, ByteSink sink) {
        previous.encode(sink);
        sink.putVarint(entries.size());
        for (Entry entry : entries) {
            sink.putVarint(entry.epoch());
            entry.encode(sink);
        }
    }

    /// Reads the next message of a frame.
    ///
    /// @throws MalformedException if the bytes are not a message
    public static Framed decode(ByteSource frame) {
        int kind = frame.getByte();
        ByteSource message = frame.slice(frame.getInt());
        return isBetweenShards(kind)
                ? decodeBetweenShards(kind, message)
                : new Addressed(partition(message), decode(kind, message));
    }

    /// True if messages of a kind are between shards. All others begin with the number of a partition.
    public static boolean isBetweenShards(int kind) {
        return kind == CONFIRM || kind == CONFIRMED;
    }

    /// Reads a message between shards.
    ///
    /// @throws MalformedException if the bytes are not a message
    public static ShardMessage decodeBetweenShards(int kind, ByteSource message) {
        return Fields.decoded(() -> kind == CONFIRM ? confirm(message) : confirmed(message));
    }

    /// Reads a message between replicas, behind the partition's number.
    ///
    /// @throws MalformedException if the bytes are not a message
    public static Message decode(int kind, ByteSource message) {
        return Fields.decoded(() -> message(kind, natural(message), message));
    }

    /// Reads the number of the partition that a message is about.
    ///
    /// @throws MalformedException if there is none
    public static int partition(ByteSource source) {
        return Fields.smallNumber(source);
    }

    private static ShardMessage confirm(ByteSource source) {
        long start = natural(source);
        long number = natural(source);
        ShardMessage.Count since = count(source);
        List<Integer> partitions = Fields.list(source, 1, MessageCodec::partition);
        return new ShardMessage.Confirm(start, number, since, partitions, natural(source));
    }

    private static ShardMessage confirmed(ByteSource source) {
        long start = natural(source);
        long number = natural(source);
        ShardMessage.Count count = count(source);
        List<ShardMessage.Held> promises = Fields.list(
                source,
                HELD_BYTES_MIN,
                from -> new ShardMessage.Held(partition(from), natural(from), from.getByte() != 0));
        return new ShardMessage.Confirmed(start, number, count, promises, natural(source));
    }

    private static ShardMessage.Count count(ByteSource source) {
        return new ShardMessage.Count(natural(source), natural(source));
    }

    private static Message message(int kind, long epoch, ByteSource source) {
        return switch (kind) {
            case FENCE -> new Message.Fence(epoch, ProcessId.decode(source));
            case PROMISED -> new Message.Promised(epoch, ProcessId.decode(source), Position.decode(source));
            case REFUSED -> new Message.Refused(epoch, natural(source));
            case PULL -> new Message.Pull(epoch, Position.decode(source), EpochHistory.decode(source));
            case TAIL -> {
                Position previous = Position.decode(source);
                yield new Message.Tail(epoch, previous, entries(previous, source));
            }
            case APPEND -> {
                Position previous = Position.decode(source);
                yield new Message.Append(epoch, previous, entries(previous, source), natural(source));
            }
            case ACCEPTED ->
                new Message.Accepted(epoch, natural(source), natural(source), natural(source), LogLife.decode(source));
            case MISMATCHED ->
                new Message.Mismatched(
                        epoch, Position.decode(source), EpochHistory.decode(source), LogLife.decode(source));
            case OFFER -> new Message.Offer(epoch, new Snapshot(SnapshotId.decode(source), Coverage.decode(source)));
            case FETCH -> new Message.Fetch(epoch, SnapshotId.decode(source), source.getSized());
            case CHUNK ->
                new Message.Chunk(
                        epoch,
                        SnapshotId.decode(source),
                        new SnapshotChunk(source.getSized(), source.getSized(), source.getSized()));
            case PRE_VOTE -> new Message.PreVote(epoch, natural(source));
            case PRE_VOTED -> new Message.PreVoted(epoch, natural(source), natural(source));
            case DELEGATE -> new Message.Delegate(epoch, NodeId.decode(source), natural(source));
            case AWAITS -> new Message.Awaits(epoch, natural(source));
            case LEASE_GIVEN_UP -> new Message.LeaseGivenUp(epoch);
            default -> throw new MalformedException("unknown kind of message: " + kind);
        };
    }

    /// Reads the entries behind a position. Their offsets are implied, so they cannot be wrong.
    private static List<Entry> entries(Position previous, ByteSource source) {
        int count = source.getCount(ENTRY_BYTES_MIN);
        List<Entry> entries = new ArrayList<>(count);
        long epoch = previous.epoch();
        for (int i = 1; i <= count; i++) {
            long next = natural(source);
            if (next < epoch) throw new MalformedException("an entry of epoch " + next + " after one of " + epoch);
            epoch = next;
            entries.add(Entry.decode(new Position(epoch, previous.offset() + i), source));
        }
        return entries;
    }
}
