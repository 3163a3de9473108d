package io.quorate.tools.chaos;

import io.quorate.server.client.RespClient;
import java.io.IOException;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// A bank over several tables, whose total stays 0, and counters that consist of parts. Not thread-safe.
final class Sums {
    /// The options of the tables with the counters, behind their names.
    static final List<String> TABLES = List.of("likes replication=quorum conflict=crdt", "hits salt=8");

    private static final int ACCOUNTS = 24;

    private static final class Counter {
        final String key;
        final String[] add;
        long least;
        long most;

        Counter(String key, String add) {
            this.key = key;
            this.add = add.split(" ", -1);
        }
    }

    private final List<Counter> counters =
            List.of(new Counter("likes:all", "INCR likes:all"), new Counter("hits:all", "COUNTER ADD hits:all 1"));
    private final List<String> accounts;
    private final SplittableRandom random;
    private long transferCount;
    private long auditCount;

    /// @param tables the beginnings of the accounts' keys
    Sums(List<String> tables, SplittableRandom random) {
        accounts = IntStream.range(0, ACCOUNTS)
                .mapToObj(number -> tables.get(number % tables.size()) + "account-" + number)
                .toList();
        this.random = random;
    }

    void step(AnyNode client) throws IOException {
        String amount = Integer.toString(random.nextInt(100));
        List<@Nullable Object> transfer = client.attempt(List.of(
                new String[] {"MULTI"},
                new String[] {"DECRBY", accounts.get(random.nextInt(ACCOUNTS)), amount},
                new String[] {"INCRBY", accounts.get(random.nextInt(ACCOUNTS)), amount},
                new String[] {"EXEC"}));
        if (transfer.getLast() instanceof List<?>) transferCount++;
        else if (transfer.stream().noneMatch(AnyNode::isPassing)) throw new IOException("a transfer got " + transfer);
        if (once(client, ("MGET " + String.join(" ", accounts)).split(" ", -1)) instanceof List<?> balances) {
            auditCount++;
            long total = balances.stream().mapToLong(Sums::numberOf).sum();
            if (total != 0) throw new IOException("the bank's total is " + total + ": " + balances);
        }

        for (Counter counter : counters) {
            Object added = once(client, counter.add);
            if (!AnyNode.isPassing(added)) counter.least++;
            if (!AnyNode.isPassing(added) || AnyNode.isUncertain(added)) counter.most++;
            Object read = once(client, new String[] {"GET", counter.key});
            if (!AnyNode.isPassing(read) && (numberOf(read) < counter.least || numberOf(read) > counter.most))
                throw new IOException(counter.key + " is " + read + ", not " + counter.least + " to " + counter.most);
        }
    }

    /// The least number of transfers, of audits, and of the additions to one counter.
    long checkedCount() {
        long added = counters.stream().mapToLong(counter -> counter.least).min().orElseThrow();
        return Math.min(added, Math.min(transferCount, auditCount));
    }

    private static @Nullable Object once(AnyNode client, String[] request) throws IOException {
        Object reply = client.attempt(List.<String[]>of(request)).getFirst();
        if (reply instanceof RespClient.Refused(String why) && !AnyNode.isPassing(reply))
            throw new IOException(AnyNode.shortly(request) + " is answered by " + why);
        return reply;
    }

    private static long numberOf(@Nullable Object value) {
        return value == null ? 0 : Long.parseLong(value.toString());
    }
}
