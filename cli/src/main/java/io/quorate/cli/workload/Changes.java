package io.quorate.cli.workload;

import io.quorate.core.partition.HashSlot;
import io.quorate.core.partition.KeySpan;
import io.quorate.verify.feed.FeedCheck;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The change feed: clients write to a table, and a mirror follows its events. See [FeedCheck].
public final class Changes implements Workload {
    private final FeedCheck check;

    /// Held by the client that reads. The others go on writing.
    private final ReentrantLock reading = new ReentrantLock();

    private @Nullable String violation;

    public Changes(String table) {
        check = new FeedCheck(table, List.of(0L), key -> HashSlot.of(KeySpan.bytes(key)));
    }

    @Override
    public String name() {
        return "change feed";
    }

    @Override
    public void step(Session session) throws IOException {
        session.askAll(check.write(ThreadLocalRandom.current()::nextInt).stream()
                .map(Changes::words)
                .toList());
        if (!reading.tryLock()) return;
        try {
            if (!check.hasScanned()) check.scan((_, request) -> session.ask(words(request)));
            else if (violation == null) check.take(session.ask(words(check.request())));
        } catch (FeedCheck.Violation broken) {
            violation = broken.getMessage();
        } catch (IOException failure) {
            if (!String.valueOf(failure.getMessage()).startsWith("CURSORLOST")) throw failure;
            violation = failure.getMessage();
        } finally {
            reading.unlock();
        }
    }

    private static String[] words(String line) {
        return line.split(" ", -1);
    }

    @Override
    public Finding check(Session session) throws IOException {
        if (!check.hasScanned()) return Finding.undecided("the table could not be scanned");
        try {
            if (violation == null) check.compare((_, request) -> session.ask(words(request)));
        } catch (FeedCheck.Violation broken) {
            violation = broken.getMessage();
        }
        return violation == null
                ? Finding.holds(check.summary())
                : new Finding(Finding.Verdict.VIOLATED, violation, List.of(), List.of());
    }

    @Override
    public Stream<String> keys() {
        return check.keys().stream();
    }
}
