package io.quorate.core.shard;

import io.quorate.core.command.Refusal;
import io.quorate.core.shard.multi.MultiState;
import io.quorate.core.shard.partition.Partition;
import io.quorate.core.shard.request.Attachments.Tag;
import io.quorate.core.shard.request.Connection;
import io.quorate.core.shard.request.Request;
import io.quorate.core.store.Key;
import java.util.List;

/// Has the store read the keys of queued requests while a request before them waits for the disk. Otherwise each
/// request of a pipeline would wait for its own read, one after the other.
///
/// Only a hint: each request later reads its rows as usual, and finds them in the store's memory.
record LookAhead(RequestParser parser, RequestRouter router) {
    private static final Tag<Progress> STATE = new Tag<>();
    /// Most queued requests of a connection that are looked at, and most keys of each.
    static final int REQUESTS_MAX = 64;

    private static final int KEYS_MAX = 16;

    private static final class Progress {
        /// The [Connection#dequeuedCount()] at which all requests that were looked at have begun.
        private long seenCount;
    }

    /// Looks at the queued requests of a connection that were not looked at yet.
    ///
    /// @param waiting the request that waits for rows
    void behind(Request waiting) {
        Connection connection = waiting.connection();
        if (MultiState.isOpen(connection)) return;
        Progress progress = connection.state(STATE, Progress::new);
        long number = connection.dequeuedCount();
        if (progress.seenCount >= number + REQUESTS_MAX) return;
        for (Connection.Incoming next : connection.incoming()) {
            if (++number > connection.dequeuedCount() + REQUESTS_MAX) return;
            if (number <= progress.seenCount) continue;
            progress.seenCount = number;
            look(connection, next);
        }
    }

    private void look(Connection connection, Connection.Incoming next) {
        try {
            Request request = parser.parse(connection, next.words(), next.address());
            if (request.command().keys().isEmpty() || !request.command().accepts(request.arguments().length)) return;
            if (!request.options().prefixes().isEmpty()) return; // a prefix must not act before admission
            Partition its = router.targetOf(request).partition();
            if (!its.log().isServing()) return;
            List<Key> keys = request.invocation().keys();
            for (int i = 0; i < Math.min(keys.size(), KEYS_MAX); i++)
                its.rows().expect(keys.get(i).head());
        } catch (Refusal refused) {
            // The request is refused in its turn.
        }
    }
}
