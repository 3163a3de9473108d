package io.quorate.core.shard.request;

import io.quorate.core.wire.ByteSink;
import io.quorate.core.wire.ByteSource;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/// Names a blocking command that a node has forwarded, so that no leader carries it out twice.
///
/// The ticket is an argument in front of the request: `| 0 u8 | 255 u8 | number varint | attempt varint | client |`. No
/// command has such a name.
///
/// @param client the client's connection, named unlike any other in the cluster
/// @param number of the request among those of the client
/// @param attempt 1 if no leader has told the request to wait yet; raised each time that the request is sent again
public record Ticket(byte[] client, long number, long attempt) {
    private static final int MARK = 255;
    /// Length of the marker of a database, which may stand behind the ticket: see `Databases`.
    private static final int SHORTER = 2;

    /// Added to the attempt of a last run. Older programs take the sum for one more attempt.
    private static final long LAST_RUN = 1L << 48;

    /// The ticket for the last run of a request that has waited in vain.
    public Ticket forLastRun() {
        return new Ticket(client, number, attempt | LAST_RUN);
    }

    public boolean isLastRun() {
        return attempt >= LAST_RUN;
    }

    /// The ticket for the next attempt.
    public Ticket again() {
        return new Ticket(client, number, attempt + 1);
    }

    /// True if an earlier leader may have carried the request out.
    public boolean isAgain() {
        return attempt > 1;
    }

    /// True for the same attempt of the same request.
    public boolean isSame(@Nullable Ticket other) {
        return other != null
                && number == other.number
                && attempt == other.attempt
                && Arrays.equals(client, other.client);
    }

    public byte[] encoded() {
        var sink = new ByteSink(32);
        sink.putByte(0);
        sink.putByte(MARK);
        sink.putVarint(number);
        sink.putVarint(attempt);
        sink.putBytes(client);
        return sink.toByteArray();
    }

    /// A request as another node gets it.
    public byte[][] on(byte[][] request) {
        return RequestOptions.prepend(request, encoded());
    }

    /// The ticket of a request that another node has sent; null if it has none.
    public static @Nullable Ticket of(byte[][] request) {
        byte[] first = request[0];
        boolean isTicket =
                request.length > 1 && first.length > SHORTER && first[0] == 0 && Byte.toUnsignedInt(first[1]) == MARK;
        if (!isTicket) return null;
        var source = new ByteSource(first);
        source.getBytes(SHORTER);
        long number = source.getVarint();
        long attempt = source.getVarint();
        return new Ticket(source.getBytes(source.remaining()), number, attempt);
    }

    /// A request that another node has sent, without its ticket.
    public static byte[][] without(byte[][] request) {
        return Arrays.copyOfRange(request, 1, request.length);
    }
}
