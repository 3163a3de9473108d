package io.quorate.core.shard.bulk;

import io.quorate.core.bulk.KnownTables;
import io.quorate.core.bulk.Pace;
import io.quorate.core.bulk.PageRequest;
import io.quorate.core.bulk.Planning;
import io.quorate.core.bulk.Rest;
import io.quorate.core.bulk.Token;
import io.quorate.core.command.Command;
import io.quorate.core.command.Refusal;
import io.quorate.core.control.metadata.PartitionId;
import io.quorate.core.rule.Rule;
import io.quorate.core.rule.Rules;
import io.quorate.core.shard.partition.Partitions;
import io.quorate.core.shard.partition.Target;
import io.quorate.core.shard.request.Attachments.Tag;
import io.quorate.core.shard.request.Connection;
import io.quorate.core.shard.request.Request;
import io.quorate.core.table.Ack;
import io.quorate.core.table.Demand;

/// Finds the partition of a request of a bulk read, which its token names, and decides whether a follower may answer.
///
/// A follower answers once it has applied the plan's position. Until then, and on a node without a copy, the request
/// goes to the leader. The leader also confirms the end of a read: a follower may apply the deletions of a dropped
/// table before it learns of the drop.
public record BulkRequests(Partitions partitions, Pace pace, Rules rules) {
    /// Marks a connection that has sent a request of a bulk read.
    private static final Tag<Boolean> IS_READER = new Tag<>();

    /// Counts a request for the pace. The large values that a bulk reader fetches one by one do not make the node busy.
    public void count(Request request) {
        Connection connection = request.connection();
        if (hasToken(request.command())) connection.state(IS_READER, () -> true);
        else if (!request.command().keys().isEmpty() && connection.find(IS_READER) == null) pace.onRequest();
    }

    /// True if a request names its partition by a token.
    public static boolean hasToken(Command command) {
        return command.keys().isEmpty()
                && (command.name().equals(PageRequest.COMMAND) || command.name().equals(Planning.POSITION));
    }

    /// @throws Refusal if the request is malformed, or its tables have changed since the plan
    public Target targetOf(Request request) {
        Command command = request.command();
        byte[][] arguments = request.arguments();
        if (request.options().database() != 0) throw new Refusal("ERR BULK reads database 0 only");
        KnownTables known = partitions.knownTables();
        boolean isPage = command.name().equals(PageRequest.COMMAND);
        PageRequest page = isPage ? PageRequest.of(arguments) : null;
        Token token = page == null ? Token.decode(arguments[2]) : page.token();
        if (isPage) known.check(token);
        else known.checkNew(token);
        boolean isLeaderless = PartitionId.of(token.partition()).isLeaderless();
        int partition = page == null || page.isEnd() || isLeaderless
                ? token.partition()
                : Rest.of(page, known, rules).partition();
        Target any = partitions.targetIn(partition, command);
        if (isLeaderless) {
            if (isPage) return any;
            throw new Refusal("ERR a partition without a leader has no position");
        }
        // A partition to which the keys have moved since has got all earlier writes with them.
        boolean hasApplied = token.hasCut()
                ? SnapshotReads.hasView(any.partition(), token)
                : partition != token.partition() || any.partition().log().settledOffset() >= token.position();
        // The common partition may have had the keys all along, and the token has no position of it.
        if (!token.hasCut() && known.isCommon(partition)) hasApplied = !rules.hold(Rule.GATHERED_PAGE_ASKS_LEADER);
        boolean mayBeStale = page != null && (token.isEventual() || hasApplied && !page.isEnd());
        // The leader's reply waits for a majority, whatever the tables ask for, so that a position is committed.
        Ack ack = token.isEventual() ? any.demand().ack() : Ack.MAJORITY;
        var demand = new Demand(ack, any.demand().isSynced(), !mayBeStale);
        return any.with(demand, false, mayBeStale);
    }
}
