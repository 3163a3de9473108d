package io.quorate.bench.costs;

import io.quorate.core.command.Reply;
import io.quorate.core.report.TextTable;
import io.quorate.core.store.CacheBlocks;
import io.quorate.core.store.RowMemory;
import io.quorate.server.process.WorkFolder;
import io.quorate.storage.UnusableStoreException;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;

/// Measures the cost of each command on a collection of 100 elements, of ten times as many, and so on.
public final class CommandCosts {
    private static final long SMALLEST = 100;
    /// Elements per command when the collections are filled.
    private static final int FILLED_AT_ONCE = 1_000;
    /// Runs of a command, of which the median is reported; commands that read all elements run once.
    private static final int RUNS = 9;

    /// Lines of the table. `#` stands for an existing element, `%` for a new one, `@` for the rank in the middle.
    /// Commands after `*` read all elements, or half of them. The string `b` has as many bytes as the collections
    /// have elements.
    private static final List<String> COMMANDS = List.of(
            "HGET h #",
            "HMGET h # e1 e2",
            "HSET h # v",
            "HSET h % v",
            "HMSET h # v e1 v",
            "HSETNX h % v",
            "HINCRBY h n 1",
            "HINCRBYFLOAT h f 1",
            "HSTRLEN h #",
            "HEXISTS h #",
            "HDEL h #",
            "HLEN h",
            "HRANDFIELD h",
            "HSCAN h 0",
            "*HKEYS h",
            "*HVALS h",
            "*HGETALL h",
            "SISMEMBER s #",
            "SMISMEMBER s # e1 e2",
            "SADD s %",
            "SREM s #",
            "SMOVE s d #",
            "SCARD s",
            "SRANDMEMBER s",
            "SPOP s",
            "SSCAN s 0",
            "*SMEMBERS s",
            "*SINTER s d",
            "*SUNION s d",
            "*SDIFF d s",
            "*SINTERCARD 2 s d",
            "*SUNIONSTORE d s s",
            "*SINTERSTORE d s s",
            "*SDIFFSTORE d s none",
            "LPUSH l v",
            "RPUSH l v",
            "LPUSHX l v",
            "RPUSHX l v",
            "LPOP l",
            "RPOP l",
            "LMPOP 1 l LEFT",
            "LMOVE l {l} LEFT RIGHT",
            "RPOPLPUSH l {l}",
            "LLEN l",
            "LINDEX l @",
            "LSET l @ v",
            "LRANGE l 0 9",
            "LTRIM l 1 -2",
            "*LPOS l #",
            "*LINSERT l BEFORE # v",
            "*LREM l 1 #",
            "ZSCORE z #",
            "ZMSCORE z # e1 e2",
            "ZRANK z #",
            "ZREVRANK z #",
            "ZADD z 7 %",
            "ZINCRBY z 1 #",
            "ZREM z #",
            "ZCARD z",
            "ZRANGE z 0 9",
            "ZRANGE z @ @",
            "ZRANGEBYSCORE z @ +inf LIMIT 0 10",
            "ZREVRANGE z 0 9",
            "ZCOUNT z 10 +inf",
            "ZLEXCOUNT z - +",
            "ZPOPMIN z",
            "ZPOPMAX z",
            "ZMPOP 1 z MIN",
            "ZRANDMEMBER z",
            "ZSCAN z 0",
            "ZREMRANGEBYRANK z 0 0",
            "ZREMRANGEBYSCORE z 20 30",
            "*ZREMRANGEBYRANK z @ -1",
            "*ZUNION 1 z",
            "*ZINTERCARD 2 z z",
            "ZINTER 2 z none",
            "*ZUNIONSTORE d 1 z",
            "*ZINTERSTORE d 2 z z",
            "*ZDIFFSTORE d 2 z s",
            "*ZRANGESTORE d z 0 -1",
            "*SORT l BY nosort LIMIT 0 1",
            "*SORT z ALPHA LIMIT 0 1",
            "*COPY z d REPLACE",
            "*DUMP z",
            "RENAME z {z}",
            "GETBIT b @",
            "SETBIT b @ 1",
            "BITFIELD b GET u8 #1",
            "*BITCOUNT b",
            "*BITPOS b 1",
            "*BITOP NOT d b",
            "DEL {z}",
            "DEL h",
            "DEL s",
            "DEL l");

    private CommandCosts() {}

    /// Measures on the calling thread: takes a minute or two for a million elements.
    ///
    /// @param elementsMax size of the largest collections, at least 100
    /// @param folder folder for the rows during the measurement
    public static void run(long elementsMax, Path folder, PrintStream out) throws IOException, InterruptedException {
        List<List<String>> lines = new ArrayList<>();
        for (String command : COMMANDS) lines.add(new ArrayList<>(List.of("`" + command.replace("*", "") + "`")));
        List<String> heads = new ArrayList<>(List.of("rows read + written, microseconds"));
        for (long size = SMALLEST; size <= elementsMax; size *= 10) {
            heads.add(String.format(Locale.ROOT, "%,d", size));
            measure(size, folder, lines);
        }
        var table = new TextTable(heads.toArray(String[]::new));
        for (List<String> line : lines) table.add(line.toArray());
        out.print(table.markdown());
    }

    private static void measure(long size, Path folder, List<List<String>> lines)
            throws IOException, InterruptedException {
        // Neither rows nor ranges are cached, so that every row that is read counts.
        var memory = new RowMemory(0, CacheBlocks.HEAP, 0, RowMemory.COMMAND_BYTES_MAX, RowMemory.COMMAND_BYTES_MAX);
        try (var rows = new WorkFolder(folder, "costs");
                var commands = new CountedCommands(rows.path(), memory)) {
            fill(commands, size);
            for (int i = 0; i < lines.size(); i++) lines.get(i).add(cost(commands, COMMANDS.get(i), size));
        } catch (UnusableStoreException failure) {
            throw new IOException(failure.getMessage(), failure);
        }
    }

    private static void fill(CountedCommands commands, long size) throws InterruptedException {
        for (long first = 0; first < size; first += FILLED_AT_ONCE) {
            List<String> hash = new ArrayList<>(List.of("HSET", "h"));
            List<String> set = new ArrayList<>(List.of("SADD", "s"));
            List<String> list = new ArrayList<>(List.of("RPUSH", "l"));
            List<String> order = new ArrayList<>(List.of("ZADD", "z"));
            for (long i = first; i < Math.min(size, first + FILLED_AT_ONCE); i++) {
                hash.addAll(List.of("e" + i, "v"));
                set.add("e" + i);
                list.add("e" + i);
                order.addAll(List.of(Long.toString(i), "e" + i));
            }
            for (List<String> words : List.of(hash, set, list, order)) commands.run(words);
        }
        commands.run(List.of("SETBIT", "b", Long.toString(8 * size - 1), "1"));
    }

    private static String cost(CountedCommands commands, String line, long size) throws InterruptedException {
        boolean isOnce = line.startsWith("*") || line.startsWith("DEL") || line.startsWith("RENAME");
        List<CountedCommands.Cost> costs = new ArrayList<>();
        for (int run = 0; run < (isOnce ? 1 : RUNS); run++) {
            long there = size / 2 + run; // in the middle, and never one that an earlier run has removed
            List<String> words = Arrays.stream(line.replace("*", "").split(" "))
                    .map(word -> switch (word) {
                        case "#" -> "e" + there;
                        case "%" -> "n" + there;
                        case "@" -> Long.toString(size / 2);
                        default -> word;
                    })
                    .toList();
            costs.add(commands.run(words));
        }
        costs.sort(Comparator.comparingLong(CountedCommands.Cost::nanos));
        CountedCommands.Cost median = costs.get(costs.size() / 2);
        if (median.reply() instanceof Reply.Error) return "refused";
        return String.format(
                Locale.ROOT, "%,d + %,d, %,d", median.rowsRead(), median.rowsWritten(), median.nanos() / 1_000);
    }
}
