package io.quorate.client;

import java.time.Duration;
import java.util.Collections;
import java.util.Iterator;
import java.util.NoSuchElementException;

/// Follows a change feed, on a connection of its own, and through failovers. Not thread-safe.
///
/// ```java
/// try (ChangeReader feed = client.changes(ChangeQuery.of("orders"))) {
///     for (ChangeEvent event : feed) System.out.println(event.kind() + " " + event.keyText());
/// }
/// ```
///
/// Its methods throw a [QuorateException] if no node serves the feed for the time-out, and one that
/// [is a lost cursor][QuorateException#isCursorLost] if events are missing.
public final class ChangeReader implements Iterable<ChangeEvent>, AutoCloseable {
    /// A node waits for at most this part of the time-out, so that a silent one is noticed.
    private static final int WAITS_PER_TIMEOUT = 3;

    private final Failover failover;
    private final Duration waitMax;
    private ChangeQuery query;
    private boolean hasEnded;

    /// The events of the last page that an iterator has not returned, and the cursor in front of that page.
    private Iterator<ChangeEvent> unread = Collections.emptyIterator();

    private String before;

    ChangeReader(Failover failover, ChangeQuery query, Duration timeout) {
        this.failover = failover;
        this.query = query;
        waitMax = timeout.dividedBy(WAITS_PER_TIMEOUT);
        before = query.from();
    }

    /// The next page. It may have no events, and still a new cursor.
    ///
    /// @param wait longest wait for an event; at most a third of the client's time-out is used
    /// @throws IllegalStateException if an iterator has not returned all events of the page before
    public ChangePage poll(Duration wait) {
        if (unread.hasNext()) throw new IllegalStateException("an iterator is in the middle of a page");
        ChangePage page = ChangePage.of(failover.read(query.request(Math.min(wait.toMillis(), waitMax.toMillis()))));
        before = query.from();
        hasEnded = query.until() != null
                && (page.cursor().equals(query.until()) || page.cursor().equals(before));
        query = query.from(page.cursor());
        return page;
    }

    /// True once the reader has reached the end of its query.
    public boolean hasEnded() {
        return hasEnded;
    }

    /// The place from which another reader misses nothing. In the middle of a page it repeats that page.
    public String cursor() {
        return unread.hasNext() ? before : query.from();
    }

    /// The events from here on. Unless the query has an end, the iterator waits for more for ever.
    @Override
    public Iterator<ChangeEvent> iterator() {
        return new Iterator<>() {
            @Override
            public boolean hasNext() {
                while (!unread.hasNext() && !hasEnded)
                    unread = poll(query.until() == null ? waitMax : Duration.ZERO)
                            .events()
                            .iterator();
                return unread.hasNext();
            }

            @Override
            public ChangeEvent next() {
                if (!hasNext()) throw new NoSuchElementException();
                return unread.next();
            }
        };
    }

    @Override
    public void close() {
        failover.close();
    }
}
