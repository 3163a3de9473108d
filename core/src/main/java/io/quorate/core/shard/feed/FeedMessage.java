package io.quorate.core.shard.feed;

import io.quorate.core.store.FeedRows.Place;
import java.util.List;

/// A message between shards about one feed in one partition. Each may be lost, repeated, late and out of order.
///
///     | kind u8 | feed u32 | partition u32 | the other fields in order |
sealed interface FeedMessage {
    int feed();

    int partition();

    /// The events that a reader asks a partition for.
    ///
    /// @param from [Place#END] for none
    /// @param skipsGap whether to go on behind trimmed events
    /// @param bytesMax events beyond these bytes are left out
    /// @param takesLarge whether the first event may exceed them
    record Range(
            Place from,
            Place to,
            boolean skipsGap,
            Selection selection,
            int countMax,
            int bytesMax,
            boolean takesLarge) {}

    /// Asks a partition's leader for events. Answered by [Found] or [Refused].
    ///
    /// @param wanted the stamp that the partition should close
    /// @param ageMillisMax the partition also closes a new time if its last one is older
    /// @param wantsNews whether to send [News] of the next event, if the answer has all
    record Ask(int feed, int partition, long id, Range range, long wanted, int ageMillisMax, boolean wantsNews)
            implements FeedMessage {}

    /// An answer for a [Reading].
    sealed interface Answer extends FeedMessage {
        long id();
    }

    /// The state of a partition's events.
    ///
    /// @param closed all events up to this stamp are committed, and no other will appear
    /// @param newest the highest stamp of an event, committed or not
    /// @param trimmed events up to this stamp may be deleted, or will be soon if the reader skips gaps
    /// @param whyBehind what keeps the closed time from advancing; empty if nothing but the clock does
    record Marks(long closed, long newest, long trimmed, long spanVersion, String whyBehind) {}

    /// @param reached the answer has all selected events of the range in front of this place
    record Found(int feed, int partition, long id, Marks marks, Place reached, List<Event> events) implements Answer {}

    record Refused(int feed, int partition, long id, String why) implements Answer {}

    /// Tells a [Tail] of an event.
    record News(int feed, int partition, long stamp) implements FeedMessage {}

    /// Tells [Budgets] the size of a partition's events.
    record Size(int feed, int partition, Sizes sizes) implements FeedMessage {}

    /// Tells a leader to delete the events up to a stamp.
    ///
    /// @param doomed see [Ledger#cut]
    record Cut(int feed, int partition, long stamp, long doomed) implements FeedMessage {}
}
