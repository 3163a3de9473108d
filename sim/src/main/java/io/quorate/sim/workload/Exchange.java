package io.quorate.sim.workload;

import io.quorate.core.command.Reply;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// A request, and the receivers of its outcome.
///
/// @param request the words of the request, the command's name first
/// @param onReply takes the reply, even an error
/// @param onLoss called if no reply will come: the request may or may not have been executed
/// @param onTakenBack called after the reply if a loss of power may have taken the writes that the reply depended on,
///     which is allowed where replies do not wait for a sync
public record Exchange(byte[][] request, Consumer<Reply> onReply, Runnable onLoss, Runnable onTakenBack) {
    /// An exchange without a record that a lost write could make wrong.
    public static Exchange of(Consumer<Reply> onReply, String... words) {
        return new Exchange(request(words), onReply, () -> {}, () -> {});
    }

    /// One request whose reply goes to several exchanges.
    static Exchange together(List<Exchange> all) {
        return new Exchange(
                all.getFirst().request(),
                reply -> all.forEach(each -> each.answer(reply)),
                () -> all.forEach(Exchange::lose),
                () -> all.forEach(Exchange::takeBack));
    }

    /// The reply has come.
    public void answer(Reply reply) {
        onReply.accept(reply);
    }

    /// No reply will come.
    public void lose() {
        onLoss.run();
    }

    /// The writes that the reply depended on may be lost.
    public void takeBack() {
        onTakenBack.run();
    }

    /// The words of a request as bytes.
    public static byte[][] request(String... words) {
        byte[][] request = new byte[words.length][];
        for (int i = 0; i < words.length; i++) request[i] = words[i].getBytes(StandardCharsets.UTF_8);
        return request;
    }

    /// As [#request], with one byte for each character, so that a word may be part of a reply's text.
    public static byte[][] bytes(List<String> words) {
        return words.stream()
                .map(word -> word.getBytes(StandardCharsets.ISO_8859_1))
                .toArray(byte[][]::new);
    }

    /// The words of a line with blanks between them; `~` stands for a blank within a word.
    public static List<String> words(String line) {
        return Stream.of(line.split(" ", -1))
                .map(word -> word.replace('~', ' '))
                .toList();
    }
}
