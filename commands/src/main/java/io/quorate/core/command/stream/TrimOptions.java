package io.quorate.core.command.stream;

import io.quorate.core.collection.StreamEntries;
import io.quorate.core.collection.StreamId;
import io.quorate.core.collection.Trimming;
import io.quorate.core.command.Errors;
import io.quorate.core.command.Execution;
import io.quorate.core.command.Refusal;
import io.quorate.core.command.string.Xxh3;
import io.quorate.core.partition.KeyHash;
import io.quorate.core.wire.ByteSink;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// The options of `XTRIM`, which `XADD` has, too.
final class TrimOptions {
    /// Longest name of a producer, and longest token: all its tokens lie in one row.
    private static final int ONCE_BYTES_MAX = 512;

    /// Most nodes that `~` removes unless `LIMIT` says otherwise.
    private static final long NODES_REMOVED_MAX = 100;
    /// The same in entries.
    private static final long REMOVED_MAX = 1_000_000;
    /// The same if nodes may have any number of entries.
    private static final long REMOVED_IF_UNBOUNDED = 10_000;

    /// The option `IDMP` or `IDMPAUTO`.
    ///
    /// @param token null if the fields of the entry are the token
    record Once(byte[] producer, byte @Nullable [] token) {
        /// @param entry names and values in turn, whose order does not count
        byte[] tokenOf(List<byte[]> entry) {
            if (token != null) return token;
            long[] sums = new long[2];
            for (int i = 0; i < entry.size(); i += 2) {
                var field = new ByteSink(entry.get(i).length + entry.get(i + 1).length + Long.BYTES);
                field.putSized(entry.get(i));
                field.putBytes(entry.get(i + 1));
                sums[0] += Xxh3.of(field.toByteArray());
                sums[1] += KeyHash.of(field.toByteArray());
            }
            var both = new ByteSink(2 * Long.BYTES);
            for (long sum : sums) both.putLong(sum);
            return both.toByteArray();
        }
    }

    private final Execution execution;
    private final boolean isAdding;

    private long countMax = Long.MAX_VALUE;
    private StreamId from = StreamId.MIN;
    private boolean hasStrategy;
    private boolean isOfNodes;
    private long limit;
    private boolean hasLimit;
    private @Nullable References references;

    /// True if the stream must exist.
    boolean isForExisting;

    @Nullable
    Once once;

    /// Index of the first argument behind the options.
    final int end;

    /// Parses the options behind the key.
    ///
    /// @param isAdding true for `XADD`, whose options end with an id or `*`
    /// @throws Refusal if they are invalid
    TrimOptions(Execution execution, boolean isAdding) {
        this.execution = execution;
        this.isAdding = isAdding;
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
            } else if (references == null && References.of(execution.argument(at)) != null) {
                references = References.of(execution.argument(at));
            } else if (isAdding && hasMore && execution.says(at, "IDMPAUTO")) {
                takeOnce(execution.argument(++at), null);
            } else if (isAdding && at + 2 < execution.count() && execution.says(at, "IDMP")) {
                takeOnce(execution.argument(at + 1), execution.argument(at + 2));
                at += 2;
            } else if (isAdding) {
                break;
            } else {
                throw new Refusal(Errors.SYNTAX);
            }
        }
        end = at;
        check();
    }

    private void takeOnce(byte[] producer, byte @Nullable [] token) {
        if (once != null) throw new Refusal("ERR syntax error, IDMP/IDMPAUTO specified multiple times");
        if (producer.length == 0)
            throw new Refusal(
                    "ERR syntax error, " + (token == null ? "IDMPAUTO" : "IDMP") + " requires a non-empty producer ID");
        if (token != null && token.length == 0)
            throw new Refusal("ERR syntax error, IDMP requires a non-empty idempotent ID");
        if (producer.length > ONCE_BYTES_MAX || token != null && token.length > ONCE_BYTES_MAX)
            throw new Refusal("ERR the IDs of IDMP have at most " + ONCE_BYTES_MAX + " bytes");
        once = new Once(producer, token);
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

    private void check() {
        // The id is checked before the other options.
        if (isAdding && end < execution.count()) NewId.of(execution.argument(end));
        if (once != null && end < execution.count() && !StreamIds.isCharacter(execution.argument(end), '*')) {
            throw new Refusal("ERR syntax error, IDMP/IDMPAUTO can be used only with auto-generated IDs");
        }
        if (limit > 0 && !hasStrategy) {
            throw new Refusal("ERR syntax error, LIMIT cannot be used without specifying a trimming strategy");
        }
        if (!isAdding && !hasStrategy) {
            throw new Refusal("ERR syntax error, XTRIM must be called with a trimming strategy");
        }
        if (hasLimit && !isOfNodes) {
            throw new Refusal("ERR syntax error, LIMIT cannot be used without the special ~ option");
        }
    }

    /// @param nodeEntries most entries in a node
    /// @return number of removed entries
    long trim(StreamEntries stream, long nodeEntries) {
        if (!hasStrategy) return 0;
        long usual = nodeEntries == Long.MAX_VALUE
                ? REMOVED_IF_UNBOUNDED
                : Math.min(NODES_REMOVED_MAX * nodeEntries, REMOVED_MAX);
        var trimming = new Trimming(countMax, from, isOfNodes, hasLimit ? limit : isOfNodes ? usual : 0);
        return Objects.requireNonNullElse(references, References.KEEPREF).trim(stream, trimming);
    }
}
