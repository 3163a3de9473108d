package io.quorate.core.route;

import io.quorate.core.identity.User;
import io.quorate.core.shard.request.ScriptSource;
import io.quorate.core.wire.ByteSink;
import io.quorate.core.wire.ByteSource;
import io.quorate.core.wire.MalformedException;
import java.util.ArrayList;
import java.util.List;

/// Requests of a session, or its end, for the node that carries them out.
///
/// @param number counts the session's requests from 1; 0 ends the session
/// @param partition of the keys, the same number on all nodes
/// @param epoch the only one in which the requests may be carried out
/// @param requests carried out together; the reply to the last is the answer
/// @param user of the client. [User#DEFAULT] is not encoded
/// @param spanVersion that of the partition by which the requests were routed; 0 is not encoded
/// @param scripts the sources of the scripts that the requests name by their hashes
/// @param touchesKeys false after `CLIENT NO-TOUCH ON`; true is not encoded
record Ask(
        long session,
        long number,
        int partition,
        long epoch,
        List<byte[][]> requests,
        User user,
        long spanVersion,
        List<ScriptSource> scripts,
        boolean touchesKeys) {
    /// Bytes that a request takes at least: its number of arguments, and one of them.
    private static final int REQUEST_BYTES_MIN = 2;

    /// Requests for a partition whose keys have never moved.
    Ask(long session, long number, int partition, long epoch, List<byte[][]> requests, User user) {
        this(session, number, partition, epoch, requests, user, 0, List.of(), true);
    }

    static Ask endOf(long session) {
        return new Ask(session, 0, 0, 0, List.of(), User.DEFAULT);
    }

    boolean isEnd() {
        return number == 0;
    }

    /// Memory that the requests take, bytes, roughly.
    long bytes() {
        long sum = 0;
        for (byte[][] request : requests) for (byte[] argument : request) sum += argument.length;
        return sum;
    }

    /// As the first message of a link, or as one without scripts.
    byte[] encoded() {
        return encoded(new LinkScripts.Encoder());
    }

    byte[] encoded(LinkScripts.Encoder link) {
        var sink = new ByteSink(64);
        sink.putVarint(session);
        sink.putVarint(number);
        sink.putVarint(partition);
        sink.putVarint(epoch);
        sink.putVarint(requests.size());
        for (byte[][] request : requests) {
            sink.putVarint(request.length);
            for (byte[] argument : request) sink.putSized(argument);
        }
        boolean hasCount = !scripts.isEmpty() || !touchesKeys;
        boolean hasSpan = spanVersion != 0 || hasCount;
        if (!user.equals(User.DEFAULT) || hasSpan) sink.putText(user.name());
        if (hasSpan) sink.putVarint(spanVersion);
        if (hasCount) sink.putVarint(scripts.size());
        for (int i = 0; i < scripts.size(); i++) link.put(scripts.get(i), sink);
        if (!touchesKeys) sink.putByte(0);
        return sink.toByteArray();
    }

    /// The reverse of [#encoded()].
    static Ask decode(byte[] bytes) {
        return decode(bytes, new LinkScripts.Decoder());
    }

    /// @throws MalformedException if the bytes are no request
    static Ask decode(byte[] bytes, LinkScripts.Decoder link) {
        var source = new ByteSource(bytes);
        long session = source.getVarint();
        long number = source.getVarint();
        long partition = source.getVarint();
        long epoch = source.getVarint();
        int count = source.getCount(REQUEST_BYTES_MIN);
        List<byte[][]> requests = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            var request = new byte[source.getCount(1)][];
            if (request.length == 0) throw new MalformedException("a request without a name");
            for (int place = 0; place < request.length; place++) request[place] = source.getSized();
            requests.add(request);
        }
        if (number < 0 || (number > 0) == requests.isEmpty()) throw new MalformedException("request " + number);
        if (partition < 0 || partition > Integer.MAX_VALUE) throw new MalformedException("partition " + partition);
        User user = source.remaining() > 0 ? new User(source.getText()) : User.DEFAULT;
        long spanVersion = source.remaining() > 0 ? source.getVarint() : 0;
        int scriptCount = source.remaining() > 0 ? source.getCount(1) : 0;
        List<ScriptSource> scripts = scriptCount == 0 ? List.of() : new ArrayList<>(scriptCount);
        for (int i = 0; i < scriptCount; i++) scripts.add(link.get(source));
        boolean touchesKeys = source.remaining() == 0 || source.getByte() != 0;
        return new Ask(session, number, (int) partition, epoch, requests, user, spanVersion, scripts, touchesKeys);
    }
}
