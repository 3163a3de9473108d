package io.quorate.core.shard.feed;

import io.quorate.core.identity.ShardId;
import io.quorate.core.partition.HashSlot;
import io.quorate.core.rule.Rule;
import io.quorate.core.shard.partition.OwnRun;
import io.quorate.core.shard.request.ShardContext;
import io.quorate.core.shard.slots.FeedMap.Site;
import io.quorate.core.store.FeedRows;
import io.quorate.core.store.FeedRows.Place;
import io.quorate.core.store.Page;
import io.quorate.core.store.Scan;
import io.quorate.core.time.HybridTime;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Answers the questions of readers for the events of the partitions that this shard leads.
final class Pages {
    /// Most events that are looked at for one question.
    private static final int SEARCHED_ROWS_MAX = 8_192;

    /// Bytes of events after which a search ends, whether they are selected or not.
    private static final long SEARCHED_BYTES_MAX = 4 << 20;

    /// A reader that is so far behind the closed time does not wait for a newer one.
    private static final long BEHIND_MILLIS = 1_000;

    /// Runs on the thread of a reader.
    private record Filter(Selection selection, int keptCountMax, long pageBytesMax) implements Scan.Filter {
        @Override
        public Scan.Keep keep(byte[] key, byte[] value) {
            return selection.has(value) ? Scan.Keep.ROW : Scan.Keep.NOTHING;
        }
    }

    private final ShardContext shard;
    private final FeedNetwork network;
    private final long searchedBytesMax;

    Pages(ShardContext shard, FeedNetwork network, long readBytesMax) {
        this.shard = shard;
        this.network = network;
        searchedBytesMax = Math.min(SEARCHED_BYTES_MAX, readBytesMax / 4);
    }

    /// @param ledger null unless this shard leads the partition, and knows that it has a part in the feed
    void answer(ShardId from, FeedMessage.Ask ask, @Nullable Ledger ledger) {
        if (ledger == null || !ledger.isLoaded()) {
            refuse(from, ask, "no leader serves the feed there");
            return;
        }
        if (!ledger.isPastOldHolds() && shard.rules().hold(Rule.FEED_AWAITS_OLD_HOLDS)) {
            refuse(from, ask, "a transaction or a script holds keys there (see TRANSACTIONS)");
            return;
        }
        Closing closing = ledger.closing;
        long closed = closing.closed();
        boolean isNear = HybridTime.eraMillis(closed)
                        - HybridTime.eraMillis(ask.range().from().stamp())
                < BEHIND_MILLIS;
        long wanted = Math.max(ask.wanted(), isNear ? ledger.newest() : 0);
        if (closing.partition.nowMillis() - HybridTime.millis(closed) > ask.ageMillisMax())
            wanted = Math.max(wanted, closing.partition.latestTime());
        if (closed > 0 && wanted <= closed) read(from, ask, ledger);
        else closing.advance(wanted, () -> read(from, ask, ledger));
    }

    private void refuse(ShardId to, FeedMessage.Ask ask, String why) {
        network.send(to, new FeedMessage.Refused(ask.feed(), ask.partition(), ask.id(), why));
    }

    private void read(ShardId to, FeedMessage.Ask ask, Ledger ledger) {
        long closed = ledger.closing.closed();
        if (closed == 0) {
            refuse(to, ask, ledger.closing.whyBehind());
            return;
        }
        FeedMessage.Range range = ask.range();
        Place from = range.skipsGap() ? range.from().later(Place.behind(ledger.outdated())) : range.from();
        Place end = range.to().earlier(Place.behind(closed));
        if (!from.isBefore(end.earlier(Place.behind(ledger.newest())))) {
            send(to, ask, ledger, closed, end, List.of());
            return;
        }
        boolean takesAll = range.selection().pattern().isAll()
                && range.selection().endSlot() - range.selection().firstSlot() == HashSlot.COUNT;
        var scan = new Scan(
                FeedRows.event(ask.feed(), from),
                FeedRows.event(ask.feed(), end),
                takesAll ? range.countMax() : SEARCHED_ROWS_MAX,
                new Filter(
                        range.selection(),
                        range.countMax(),
                        Math.min(takesAll ? range.bytesMax() : Long.MAX_VALUE, searchedBytesMax)));
        OwnRun.of(
                ledger.closing.partition,
                () -> !ledger.isOver(),
                transaction -> send(to, ask, ledger, closed, transaction.scanWithHidden(scan), end),
                () -> refuse(to, ask, "its events cannot be read, or one is larger than a command may read"));
    }

    private void send(ShardId to, FeedMessage.Ask ask, Ledger ledger, long closed, Page page, Place end) {
        FeedMessage.Range range = ask.range();
        Place reached = page.next().map(FeedRows::placeOf).orElse(end).earlier(end);
        List<Event> events = new ArrayList<>(page.rows().size());
        long bytes = 0;
        for (Page.Row row : page.rows()) {
            var event = new Event(FeedRows.placeOf(row.key()), row.value());
            bytes += event.weight();
            if (events.size() == range.countMax()
                    || bytes > range.bytesMax() && !(events.isEmpty() && range.takesLarge())) {
                reached = event.place();
                break;
            }
            events.add(event);
        }
        send(to, ask, ledger, closed, reached, events);
    }

    /// The marks are taken after the read: events that were trimmed meanwhile are missing in it.
    private void send(ShardId to, FeedMessage.Ask ask, Ledger ledger, long closed, Place reached, List<Event> events) {
        Site site = shard.partitions().feeds().find(ask.feed());
        if (site == null || !site.has(ask.partition())) {
            refuse(to, ask, "the feed has ended there");
            return;
        }
        if (ask.wantsNews() && ledger.newest() < reached.stamp()) ledger.listeners.add(to);
        var marks = new FeedMessage.Marks(
                closed,
                ledger.newest(),
                ask.range().skipsGap() ? ledger.outdated() : ledger.trimmed(),
                shard.partitions().spanVersion(ask.partition()),
                ledger.closing.whyBehind());
        network.send(to, new FeedMessage.Found(ask.feed(), ask.partition(), ask.id(), marks, reached, events));
    }
}
