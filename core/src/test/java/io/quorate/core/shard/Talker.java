package io.quorate.core.shard;

import io.quorate.core.command.Reply;
import io.quorate.core.identity.User;
import io.quorate.core.shard.request.Client;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.StringJoiner;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/// A client that records its replies, and may react to them at once.
public final class Talker implements Client {
    /// All replies in order, as text.
    final List<String> heard = new ArrayList<>();
    /// Runs when the shard drops the client.
    Runnable onDrop = () -> {};
    /// The user of its next requests.
    User user = User.DEFAULT;

    /// The reaction to a reply.
    private Consumer<String> onReply = _ -> {};

    /// Sets a reaction to replies. It runs from inside the reply, after the reply was recorded.
    public void onReply(Consumer<String> action) {
        onReply = action;
    }

    @Override
    public void drop() {
        onDrop.run();
    }

    @Override
    public void reply(Reply reply) {
        String text = text(reply);
        heard.add(text);
        onReply.accept(text);
    }

    @Override
    public User user() {
        return user;
    }

    static byte[][] words(String line) {
        return Arrays.stream(line.split(" "))
                .map(word -> word.getBytes(StandardCharsets.UTF_8))
                .toArray(byte[][]::new);
    }

    private static String text(Reply reply) {
        return switch (reply) {
            case Reply.Simple(String line) -> line;
            case Reply.Error(String error) -> error;
            case Reply.Int(long value) -> Long.toString(value);
            case Reply.Null _, Reply.NullArray _ -> "nil";
            case Reply.Real(double value) -> Double.toString(value);
            case Reply.Bulk(byte[] bytes, int offset, int length) ->
                new String(bytes, offset, length, StandardCharsets.UTF_8);
            case Reply.Array(List<Reply> elements) ->
                elements.stream().map(Talker::text).collect(Collectors.joining(", ", "[", "]"));
            case Reply.Couples(List<Reply> elements) -> text(Reply.array(elements));
            case Reply.Members(List<Reply> elements) -> text(Reply.array(elements));
            case Reply.ByKey(List<Reply> elements) -> text(Reply.array(elements));
            case Reply.Pairs(List<Reply> elements) -> {
                var pairs = new StringJoiner(" ");
                for (int i = 0; i < elements.size(); i += 2) {
                    pairs.add(text(elements.get(i)) + "=" + text(elements.get(i + 1)));
                }
                yield pairs.toString();
            }
            default -> throw new IllegalArgumentException("no story asks for " + reply);
        };
    }
}
