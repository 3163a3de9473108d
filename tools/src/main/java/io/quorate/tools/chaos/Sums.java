package io.quorate.tools.chaos;

import io.quorate.cli.workload.Session;
import io.quorate.cli.workload.UnexplainedException;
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
        final String add;
        long least;
        long most;

        Counter(String key, String add) {
            this.key = key;
            this.add = add;
        }

        void check(Session client) throws IOException {
            long read = numberOf(client.ask("GET", key));
            if (read < least || read > most)
                throw new UnexplainedException(key + " is " + read + ", not " + least + " to " + most);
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

    void step(Session client) throws IOException {
        client.attempt(this::transfer);
        client.attempt(this::audit);
        for (Counter counter : counters) {
            Session.Outcome added = client.attempt(_ -> client.askLine(counter.add));
            if (added == Session.Outcome.DONE) counter.least++;
            if (added != Session.Outcome.NOT_DONE) counter.most++;
            client.attempt(counter::check);
        }
    }

    private void transfer(Session client) throws IOException {
        String amount = Integer.toString(random.nextInt(100));
        List<@Nullable Object> replies = client.askAll(List.of(
                new String[] {"MULTI"},
                new String[] {"DECRBY", accounts.get(random.nextInt(ACCOUNTS)), amount},
                new String[] {"INCRBY", accounts.get(random.nextInt(ACCOUNTS)), amount},
                new String[] {"EXEC"}));
        if (!(replies.getLast() instanceof List<?>)) throw new UnexplainedException("a transfer got " + replies);
        transferCount++;
    }

    private void audit(Session client) throws IOException {
        if (!(client.askLine("MGET " + String.join(" ", accounts)) instanceof List<?> balances)) return;
        auditCount++;
        long total = balances.stream().mapToLong(Sums::numberOf).sum();
        if (total != 0) throw new UnexplainedException("the bank's total is " + total + ": " + balances);
    }

    /// The least number of transfers, of audits, and of the additions to one counter.
    long checkedCount() {
        long added = counters.stream().mapToLong(counter -> counter.least).min().orElseThrow();
        return Math.min(added, Math.min(transferCount, auditCount));
    }

    private static long numberOf(@Nullable Object value) {
        return value == null ? 0 : Long.parseLong(value.toString());
    }
}
