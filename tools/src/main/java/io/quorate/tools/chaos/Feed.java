package io.quorate.tools.chaos;

import io.quorate.core.partition.HashSlot;
import io.quorate.core.partition.KeySpan;
import io.quorate.server.client.RespClient;
import io.quorate.verify.feed.FeedCheck;
import java.io.IOException;
import java.util.List;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/// A table with a change feed, and a mirror that follows it through every fault. One thread writes, and another reads.
final class Feed {
    /// It shares the partitions of `default`, so they split under it. Its events are trimmed within the hour.
    static final String TABLE = "fed changes=15m";

    private final FeedCheck check = new FeedCheck("fed", List.of(0L), key -> HashSlot.of(KeySpan.bytes(key)));
    private final SplittableRandom random;

    Feed(SplittableRandom random) {
        this.random = random;
    }

    void write(AnyNode client) throws IOException {
        List<String> lines = check.write(random::nextInt);
        List<@Nullable Object> replies =
                client.attempt(lines.stream().map(line -> line.split(" ", -1)).toList());
        if (replies.stream().noneMatch(AnyNode::isPassing)
                && replies.getLast() instanceof RespClient.Refused(String why))
            throw new IOException(lines + " is answered by " + why);
    }

    void read(AnyNode client) throws IOException {
        if (check.hasScanned()) check.take(client.insist(check.request() + " BLOCK 1000"));
        else check.scan((_, request) -> client.insist(request));
    }

    /// Compares the mirror with the table, once writer and reader have ended.
    ///
    /// @return a sentence about what was checked
    String finish(AnyNode client) throws IOException {
        try {
            check.compare((_, request) -> client.insist(request));
        } catch (FeedCheck.Violation violation) {
            throw new IOException(violation.getMessage(), violation);
        }
        if (check.kinds().isEmpty()) throw new IOException("the change feed has had no event");
        return check.summary();
    }
}
