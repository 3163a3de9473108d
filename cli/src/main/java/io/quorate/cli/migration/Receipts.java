package io.quorate.cli.migration;

import io.quorate.core.store.RowKey;
import io.quorate.server.client.RespClient;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/// Records at the target how a transaction of an import has left its keys.
///
/// If the import is killed, or a reply is lost, the [Ledger] does not learn whether the transaction was
/// applied. An absent key could then be unwritten, or deleted by a client. So each transaction also writes a
/// *receipt*, from which [#settle] completes the ledger. The receipts are the fields of one hash, with a line
/// for each key:
///
/// ```
/// row value lasting deadline field-deadline          a Content that was known before the transaction
/// row database key-in-hex SHA-1-of-DUMP deadline .   a state that was read at its end
/// ```
final class Receipts {
    private static final String READ_STATES = """
            local lines = {}
            for i = 2, #KEYS do
                local value, digest, deadline = redis.pcall('DUMP', KEYS[i]), '-', -2
                if type(value) == 'string' then
                    digest, deadline = redis.sha1hex(value), redis.call('PEXPIRETIME', KEYS[i])
                end
                lines[i - 1] = ARGV[i + 1] .. ' ' .. digest .. ' ' .. string.format('%.0f', deadline) .. ' .'
            end
            redis.call('SELECT', ARGV[1])
            return redis.call('HSET', KEYS[1], ARGV[2], table.concat(lines, '\\n'))
            """;

    private static final int KNOWN_WORD_COUNT = 5;

    /// Stands for a state that the import has left, and that a client has changed since.
    private static final Content REPLACED = Content.ofCode("");

    private final Ledger ledger;
    private final String key;
    private final int home;

    /// The names of the receipts whose keys the ledger has confirmed. The next transaction deletes them.
    private final Queue<String> spent = new ConcurrentLinkedQueue<>();

    private volatile boolean isUsed;

    /// @param name distinguishes the receipts of a ledger from those of others
    /// @param home as of [#homeAt]
    Receipts(Ledger ledger, String name, int home) {
        this.ledger = ledger;
        this.home = home;
        key = "quorate-import:" + name;
    }

    /// The database for the import's own keys: the last one, if the target has it.
    static int homeAt(Paging.Asker target) throws IOException {
        int last = RowKey.DATABASES_MAX - 1;
        return target.ask("SELECT", "" + last) instanceof RespClient.Refused ? 0 : last;
    }

    /// True if this process has begun a receipt.
    boolean isUsed() {
        return isUsed;
    }

    /// The name of a receipt that is about to be written.
    String nameOf(String transaction) {
        isUsed = true;
        return ledger.source() + " " + transaction;
    }

    /// The requests that write the receipt of some writes. They select another database.
    ///
    /// @param database that of the source
    List<String[]> ofWrites(String name, int database, List<Replacement.Write> writes) {
        var lines = new StringBuilder();
        for (Replacement.Write write : writes) {
            Content next = write.next();
            lines.append(ledger.rowOf(database, write.former().key()));
            for (long number : new long[] {next.value(), next.lasting(), next.deadlineMillis(), next.fieldMillis()})
                lines.append(' ').append(number);
            lines.append('\n');
        }
        List<String[]> requests = deletingSpent();
        requests.add(new String[] {"HSET", key, name, lines.toString()});
        return requests;
    }

    /// The request that writes a receipt with the present states of some keys in the selected database. The
    /// ledger must expect [#pending] for them.
    ///
    /// @param database that of the source
    /// @param selected that of the target
    String[] ofStates(String name, int database, int selected, List<String> keys) {
        List<String> words = new ArrayList<>(List.of("EVAL", READ_STATES, "" + (1 + keys.size()), key));
        words.addAll(keys);
        words.addAll(List.of("" + home, name));
        for (String each : keys) {
            words.add(ledger.rowOf(database, each) + " " + selected + " "
                    + HexFormat.of().formatHex(Export.bytes(each)));
        }
        return words.toArray(String[]::new);
    }

    /// Stands in the ledger for the state that the transaction of a receipt will leave.
    static Content pending(String name) {
        return Content.ofCode(name);
    }

    /// The requests that select the database of the receipts, and delete the spent ones.
    List<String[]> deletingSpent() {
        List<String> words = new ArrayList<>(List.of("HDEL", key, ""));
        for (String name; (name = spent.poll()) != null; ) words.add(name);
        return new ArrayList<>(List.of(new String[] {"SELECT", "" + home}, words.toArray(String[]::new)));
    }

    /// Learns that the ledger has confirmed the keys of a receipt.
    void spend(String name) {
        spent.add(name);
    }

    /// Enters all receipts into the ledger, and deletes them.
    ///
    /// @return their names
    List<String> settle(Target any) throws IOException {
        List<String> names = new ArrayList<>();
        try (Target own = any.another(home)) {
            if (!(own.ask("HGETALL", key) instanceof List<?> all)) return names;
            for (int i = 0; i < all.size(); i += 2) {
                names.add((String) all.get(i));
                enter(names.getLast(), (String) all.get(i + 1), any);
                own.ask("HDEL", key, names.getLast());
            }
        }
        return names;
    }

    private void enter(String name, String receipt, Target any) throws IOException {
        long source = Long.parseLong(name.split(" ", 2)[0]);
        List<String[]> read = new ArrayList<>();
        for (String[] words : receipt.lines().map(line -> line.split(" ", -1)).toList()) {
            long row = Long.parseLong(words[0]);
            if (words.length == KNOWN_WORD_COUNT) {
                var next = new Content(
                        Long.parseLong(words[1]),
                        Long.parseLong(words[2]),
                        Long.parseLong(words[3]),
                        Long.parseLong(words[4]));
                if (ledger.expects(row, next)) ledger.confirm(row, next, source);
            } else if (ledger.expects(row, pending(name))) {
                read.add(words);
            }
        }
        if (read.isEmpty()) return;
        try (Target target = any.another(Integer.parseInt(read.getFirst()[1]))) {
            for (String[] words : read) {
                long nowMillis = System.currentTimeMillis();
                String its = Digest.text(HexFormat.of().parseHex(words[2]));
                Held held = Held.small(target, List.of(its), nowMillis).getFirst();
                long deadlineMillis = Long.parseLong(words[4]);
                boolean isSame = held.content().isAbsent()
                        ? deadlineMillis != Expiry.NEVER && deadlineMillis <= nowMillis + Expiry.CLOCK_ERROR_MILLIS_MAX
                        : held.sha1().equals(words[3]) && held.content().deadlineMillis() == deadlineMillis;
                long row = Long.parseLong(words[0]);
                if (ledger.expects(row, pending(name))) ledger.confirm(row, isSame ? held.content() : REPLACED, source);
            }
        }
    }
}
