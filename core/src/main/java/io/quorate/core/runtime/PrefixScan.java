package io.quorate.core.runtime;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.quorate.core.command.Databases;
import io.quorate.core.command.Layout;
import io.quorate.core.command.Reply;
import io.quorate.core.command.scatter.ScanPart;
import io.quorate.core.identity.FeatureLevel;
import io.quorate.core.identity.User;
import io.quorate.core.node.admin.KeyProbe;
import io.quorate.core.shard.forwarding.Route;
import io.quorate.core.shard.slots.SlotMap;
import io.quorate.core.store.RowKey;
import io.quorate.core.table.Table;
import java.util.List;
import java.util.function.Consumer;

/// One search of a [KeyProbe]: `SCAN` in all partitions that may have a table's keys, until one key is found. Leaders
/// of all releases answer that command.
final class PrefixScan {
    /// Keys that a partition reads for one page, as for `KEYS`.
    private static final int PAGE_KEYS = 1_000;

    private static final Reply NO_LEADER = Reply.error("TRYAGAIN no leader has answered");

    private final Route route;
    private final byte[] pattern;
    private final int databaseCount;
    private final Consumer<KeyProbe.Result> then;
    /// Partitions that are not read to their end; 0 once the result is known.
    private int openCount;

    private PrefixScan(Route route, byte[] pattern, int databaseCount, Consumer<KeyProbe.Result> then) {
        this.route = route;
        this.pattern = pattern;
        this.databaseCount = databaseCount;
        this.then = then;
    }

    /// @param route closed at the end
    /// @param level the cluster's feature level
    /// @return as [KeyProbe#search]
    static Runnable begin(Route route, SlotMap map, int level, String name, Consumer<KeyProbe.Result> then) {
        Table owner = map.tableOf((name + ":").getBytes(US_ASCII));
        boolean hasDatabases = level >= FeatureLevel.DATABASES && owner.quorum().isEmpty();
        var scan =
                new PrefixScan(route, (name + ":*").getBytes(US_ASCII), hasDatabases ? RowKey.DATABASES_MAX : 1, then);
        for (Layout.Area area : map.partitions()) {
            boolean mayHaveKeys = map.isCommon(area.partition())
                    ? map.tablesOf(area.partition()).contains(owner)
                    : map.partitionOf(owner, area.firstSlot()) == area.partition();
            if (!mayHaveKeys) continue;
            scan.openCount++;
            scan.ask(area, 0, area.start());
        }
        if (scan.openCount == 0) scan.end(KeyProbe.Result.UNKNOWN);
        return () -> {
            if (scan.openCount > 0) scan.end(KeyProbe.Result.UNKNOWN);
        };
    }

    private void ask(Layout.Area area, int database, long from) {
        byte[][] request = Databases.in(
                database,
                ScanPart.of(area.partition(), from, PAGE_KEYS, pattern).request());
        route.ask(new Route.Asked(
                User.NODE,
                area.partition(),
                List.<byte[][]>of(request),
                false,
                Route.Watch.NONE,
                NO_LEADER,
                answered -> onPage(area, database, answered.reply())));
    }

    private void onPage(Layout.Area area, int database, Reply reply) {
        if (openCount == 0) return;
        if (reply instanceof Reply.Error) {
            end(KeyProbe.Result.UNKNOWN);
            return;
        }
        ScanPart page = ScanPart.of(reply);
        if (!page.keys().isEmpty()) end(KeyProbe.Result.FOUND);
        else if (page.next() != 0) ask(area, database, page.next());
        else if (database + 1 < databaseCount) ask(area, database + 1, area.start());
        else if (--openCount == 0) end(KeyProbe.Result.NONE);
    }

    private void end(KeyProbe.Result result) {
        openCount = 0;
        route.close();
        then.accept(result);
    }
}
