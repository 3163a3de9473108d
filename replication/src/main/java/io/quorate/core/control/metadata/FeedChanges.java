package io.quorate.core.control.metadata;

import io.quorate.core.rule.Rule;
import io.quorate.core.rule.Rules;
import io.quorate.core.table.Feeds;
import io.quorate.core.table.PlacementClass;
import java.util.Objects;

/// The rules by which the change feeds follow the other changes of the metadata.
final class FeedChanges {
    private FeedChanges() {}

    /// Keeps the placement that a table with a feed is leaving.
    static Tables closed(Metadata now, Change.TableClosed closed, Rules rules) {
        Tables tables = now.tables();
        if (closed.millis() == 0 || !rules.hold(Rule.FEED_KEEPS_PLACEMENT)) return tables;
        return tables.find(closed.name())
                .filter(TableEntry::isRelocating)
                .flatMap(entry -> now.placements().of(tables.closing(entry).placement()))
                .map(left -> tables.with(tables.feeds().left(closed.name(), left.id(), closed.millis())))
                .orElse(tables);
    }

    static Tables released(Tables tables, Change.FeedReleased released) {
        Feeds.Feed feed = tables.feeds().byTable().get(released.table());
        RefusedException.unless(
                feed != null && Objects.equals(feed.former().get(released.placement()), released.untilMillis()),
                "table " + released.table() + " has other events in placement " + released.placement());
        return tables.with(tables.feeds().released(released.table(), released.placement()));
    }

    /// A rebuilt partition may lack events that were read. So the tables there get new feeds.
    static Tables rebuilt(Metadata now, PartitionId partition) {
        Feeds feeds = now.tables().feeds();
        for (String table : feeds.byTable().keySet()) {
            if (now.feedPlacementsOf(table).stream().anyMatch(its -> its.id() == partition.placement()))
                feeds = feeds.renewed(table);
        }
        return now.tables().with(feeds);
    }

    /// True if a class has a placement in which a table has left events.
    static boolean keeps(Metadata now, PlacementClass wanted) {
        return now.placements()
                .of(wanted)
                .filter(its -> now.tables().feeds().keep(its.id()))
                .isPresent();
    }
}
