package io.quorate.sim.workload;

import io.quorate.core.command.Reply;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;

/// Reads replies as a client does.
public final class Replies {
    private Replies() {}

    /// The reply as one line.
    public static String toString(Reply reply) {
        return switch (reply) {
            case Reply.Simple(String text) -> "+" + text;
            case Reply.Error(String text) -> "-" + text;
            case Reply.Int(long value) -> ":" + value;
            case Reply.Bulk bulk -> text(bulk);
            case Reply.Null _, Reply.NullArray _ -> "nil";
            case Reply.Array _, Reply.Pairs _, Reply.Couples _, Reply.ByKey _, Reply.Members _ ->
                texts(reply).toString();
            case Reply.Real(double value) -> Double.toString(value);
            case Reply.Decimal(String text) -> text;
            default -> reply.getClass().getSimpleName();
        };
    }

    /// The value of a reply; empty if it is nil.
    public static Optional<String> value(Reply reply) {
        return switch (reply) {
            case Reply.Bulk bulk -> Optional.of(text(bulk));
            case Reply.Null _ -> Optional.empty();
            default -> throw new IllegalStateException("not a value: " + toString(reply));
        };
    }

    /// The number in a reply; 0 if it is nil.
    public static long number(Reply reply) {
        return switch (reply) {
            case Reply.Int(long value) -> value;
            case Reply.Bulk bulk -> Long.parseLong(text(bulk));
            case Reply.Null _ -> 0;
            default -> throw new IllegalStateException("not a number: " + toString(reply));
        };
    }

    /// The elements of an array, or of a reply that RESP2 sends as one.
    public static List<Reply> elements(Reply reply) {
        return switch (reply) {
            case Reply.Array(List<Reply> elements) -> elements;
            case Reply.Pairs(List<Reply> elements) -> elements;
            case Reply.Couples(List<Reply> elements) -> elements;
            case Reply.ByKey(List<Reply> elements) -> elements;
            case Reply.Members(List<Reply> elements) -> elements;
            default -> throw new IllegalStateException("not an array: " + toString(reply));
        };
    }

    /// The [#elements] as lines.
    public static List<String> texts(Reply reply) {
        return elements(reply).stream().map(Replies::toString).toList();
    }

    /// The text of a message to a subscriber.
    public static String message(Reply push) {
        byte[] payload =
                push instanceof Reply.Shared shared ? shared.encoded(Replies::payloadOf) : payloadOf((Reply.Push) push);
        return new String(payload, StandardCharsets.UTF_8);
    }

    private static byte[] payloadOf(Reply.Push push) {
        return toString(push.elements().getLast()).getBytes(StandardCharsets.UTF_8);
    }

    /// True if the request has certainly not been executed.
    static boolean isRefusal(Reply reply) {
        return reply instanceof Reply.Error(String text) && !text.startsWith("UNCERTAIN");
    }

    /// True if the reply calls the request invalid, which none of these requests is.
    static boolean isComplaint(Reply reply) {
        return reply instanceof Reply.Error(String text) && text.startsWith("ERR") && !isUnreadable(reply);
    }

    /// True if the store could not read the data.
    static boolean isUnreadable(Reply reply) {
        return reply instanceof Reply.Error(String text) && text.startsWith("ERR cannot read the data");
    }

    /// True if the outcome of the request is unknown.
    public static boolean isUncertain(Reply reply) {
        return reply instanceof Reply.Error(String text) && text.startsWith("UNCERTAIN");
    }

    private static String text(Reply.Bulk bulk) {
        return new String(bulk.bytes(), bulk.offset(), bulk.length(), StandardCharsets.ISO_8859_1);
    }
}
