package io.quorate.core.command.stream;

import io.quorate.core.collection.StreamId;
import io.quorate.core.collection.Trimming;
import io.quorate.core.command.Errors;
import io.quorate.core.command.Execution;
import io.quorate.core.command.Refusal;
import org.jspecify.annotations.Nullable;

/// The options of `XTRIM`, which `XADD` has, too.
///
/// @param trimming null without a strategy
/// @param isForExisting true if the stream must exist
/// @param end index of the first argument behind the options
record TrimOptions(@Nullable Trimming trimming, boolean isForExisting, int end) {
    /// Most nodes that `~` removes unless `LIMIT` says otherwise.
    private static final long NODES_REMOVED_MAX = 100;
    /// The same in entries.
    private static final long REMOVED_MAX = 1_000_000;
    /// The same if nodes may have any number of entries.
    private static final long REMOVED_IF_UNBOUNDED = 10_000;

    /// Parses the options behind the key.
    ///
    /// @param isAdding true for `XADD`, whose options end with an id or `*`
    /// @param nodeEntries most entries in a node
    /// @throws Refusal if they are invalid
    static TrimOptions of(Execution execution, boolean isAdding, long nodeEntries) {
        return new Parser(execution, isAdding, nodeEntries).parse();
    }

    private static final class Parser {
        private final Execution execution;
        private final boolean isAdding;
        private final long nodeEntries;
        private long countMax = Long.MAX_VALUE;
        private StreamId from = StreamId.MIN;
        private boolean hasStrategy;
        private boolean isOfNodes;
        private long limit;
        private boolean hasLimit;
        private boolean isForExisting;

        Parser(Execution execution, boolean isAdding, long nodeEntries) {
            this.nodeEntries = nodeEntries;
            this.execution = execution;
            this.isAdding = isAdding;
        }

        TrimOptions parse() {
            int at = 2;
            for (; at < execution.count(); at++) {
                boolean hasMore = at + 1 < execution.count();
                if (isAdding && StreamIds.isCharacter(execution.argument(at), '*')) {
                    break;
                } else if (hasMore && (execution.says(at, "MAXLEN") || execution.says(at, "MINID"))) {
                    at = takeStrategy(at);
                } else if (hasMore && execution.says(at, "LIMIT")) {
                    limit = execution.integer(++at);
                    if (limit < 0) throw new Refusal("ERR The LIMIT argument must be >= 0.");
                    hasLimit = true;
                } else if (isAdding && execution.says(at, "NOMKSTREAM")) {
                    isForExisting = true;
                } else if (isAdding) {
                    break;
                } else {
                    throw new Refusal(Errors.SYNTAX);
                }
            }
            return checked(at);
        }

        /// @return index of the last argument of the strategy
        private int takeStrategy(int at) {
            if (hasStrategy) {
                throw new Refusal("ERR syntax error, MAXLEN and MINID options at the same time are not compatible");
            }
            hasStrategy = true;
            boolean isByCount = execution.says(at, "MAXLEN");
            int value = at + 1;
            boolean hasMore = value + 1 < execution.count();
            isOfNodes = hasMore && StreamIds.isCharacter(execution.argument(value), '~');
            if (isOfNodes || hasMore && StreamIds.isCharacter(execution.argument(value), '=')) value++;
            if (isByCount) {
                countMax = execution.integer(value);
                if (countMax < 0) throw new Refusal("ERR The MAXLEN argument must be >= 0.");
            } else {
                from = StreamIds.parse(execution.argument(value));
            }
            return value;
        }

        private TrimOptions checked(int end) {
            // The id is checked before the other options.
            if (isAdding && end < execution.count()) NewId.of(execution.argument(end));
            if (limit > 0 && !hasStrategy) {
                throw new Refusal("ERR syntax error, LIMIT cannot be used without specifying a trimming strategy");
            }
            if (!isAdding && !hasStrategy) {
                throw new Refusal("ERR syntax error, XTRIM must be called with a trimming strategy");
            }
            if (hasLimit && !isOfNodes) {
                throw new Refusal("ERR syntax error, LIMIT cannot be used without the special ~ option");
            }
            long usual = nodeEntries == Long.MAX_VALUE
                    ? REMOVED_IF_UNBOUNDED
                    : Math.min(NODES_REMOVED_MAX * nodeEntries, REMOVED_MAX);
            long removedMax = hasLimit ? limit : isOfNodes ? usual : 0;
            Trimming trimming = hasStrategy ? new Trimming(countMax, from, isOfNodes, removedMax) : null;
            return new TrimOptions(trimming, isForExisting, end);
        }
    }
}
