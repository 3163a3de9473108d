package io.quorate.core.shard.coordinator;

import io.quorate.core.command.Course;
import io.quorate.core.command.Reply;
import io.quorate.core.command.catalog.DataCommands;
import io.quorate.core.command.keyspace.HeadFilter;
import io.quorate.core.command.scatter.ScanPart;
import io.quorate.core.command.scatter.Sums;
import io.quorate.core.shard.forwarding.RemoteLeaders;
import io.quorate.core.shard.forwarding.Route;
import io.quorate.core.shard.request.Connection;
import io.quorate.core.store.Key;
import io.quorate.core.store.Page;
import io.quorate.core.store.Scan;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.LongConsumer;

/// The share of leaderless tables in a transaction about all keys. Their partitions cannot be held, and get the same
/// requests as for a command outside a transaction. All their keys are in database 0.
record LeaderlessKeys(RemoteLeaders leaders, Connection client) {
    private static final Reply NOBODY = Reply.error("TRYAGAIN no replica has answered yet: nothing was done");
    private static final byte[] NO_BYTES = {};

    /// @param failed takes the first error, in place of `then`; likewise below
    void count(List<Integer> partitions, LongConsumer then, Consumer<String> failed) {
        ask(
                each(partitions, "DBSIZE"),
                false,
                replies -> then.accept(replies.stream().mapToLong(Sums::valueOf).sum()),
                failed);
    }

    void flush(List<Integer> partitions, Runnable then, Consumer<String> failed) {
        ask(each(partitions, "FLUSHDB"), true, _ -> then.run(), failed);
    }

    /// @param pages takes the page of each step, whose rows have no values
    void list(List<Listing.Step> steps, BiConsumer<Listing.Step, Page> pages, Runnable then, Consumer<String> failed) {
        ask(
                steps.stream().map(LeaderlessKeys::partOf).toList(),
                false,
                replies -> {
                    for (int i = 0; i < steps.size(); i++) pages.accept(steps.get(i), pageOf(replies.get(i)));
                    then.run();
                },
                failed);
    }

    private static Course.Part partOf(Listing.Step step) {
        Scan scan = step.scan();
        return ((HeadFilter) scan.filter())
                .scanOf(step.partition(), Key.placeOf(scan.from()), scan.rowCountMax(), DataCommands.TYPES);
    }

    private static Page pageOf(Reply reply) {
        ScanPart part = ScanPart.of(reply);
        return new Page(
                part.keys().stream()
                        .map(key -> new Page.Row(Key.of(ScanPart.bytes(key)).head(), NO_BYTES, 0))
                        .toList(),
                part.next() == 0 ? Optional.empty() : Optional.of(Key.headsFrom(0, part.next())));
    }

    private static List<Course.Part> each(List<Integer> partitions, String command) {
        byte[][] request = {command.getBytes(StandardCharsets.US_ASCII)};
        return partitions.stream()
                .map(partition -> new Course.Part(partition, request))
                .toList();
    }

    /// Uses a route of its own: the client may be another node, and a flush goes on if the client leaves.
    private void ask(List<Course.Part> parts, boolean mayWrite, Consumer<List<Reply>> then, Consumer<String> failed) {
        if (parts.isEmpty()) {
            then.accept(List.of());
            return;
        }
        Route route = leaders.open().orElseThrow();
        var replies = new Reply[parts.size()];
        int[] missing = {replies.length};
        for (int i = 0; i < replies.length; i++) {
            int place = i;
            Course.Part part = parts.get(i);
            route.ask(Route.Asked.of(
                    client.client().user(), part.partition(), part.request(), mayWrite, NOBODY, answered -> {
                        replies[place] = answered.reply();
                        if (--missing[0] > 0) return;
                        route.close();
                        end(Arrays.asList(replies), then, failed);
                    }));
        }
    }

    private static void end(List<Reply> replies, Consumer<List<Reply>> then, Consumer<String> failed) {
        for (Reply reply : replies) {
            if (!(reply instanceof Reply.Error(String text))) continue;
            failed.accept(text);
            return;
        }
        then.accept(replies);
    }
}
