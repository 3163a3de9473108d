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
        write(session);
        if (!reading.tryLock()) return;
        try {
            if (violation == null) read(session, "");
        } catch (FeedCheck.Violation broken) {
            violation = broken.getMessage();
        } catch (IOException failure) {
            if (!String.valueOf(failure.getMessage()).startsWith("CURSORLOST")) throw failure;
            violation = failure.getMessage();
        } finally {
            reading.unlock();
        }
    }

    /// The first half of a [#step], for any thread.
    public void write(Session session) throws IOException {
        session.askAll(check.write(ThreadLocalRandom.current()::nextInt).stream()
                .map(line -> line.split(" ", -1))
                .toList());
    }

    /// The second half of a [#step], for one thread at a time.
    ///
    /// @param options those of `CHANGES`, each after a blank
    /// @throws FeedCheck.Violation if the events break a promise
    public void read(Session session, String options) throws IOException {
        if (check.hasScanned()) check.take(session.askLine(check.request() + options));
        else check.scan((_, request) -> session.askLine(request));
    }

    @Override
    public Finding check(Session session) throws IOException {
        if (!check.hasScanned()) return Finding.undecided("the table could not be scanned");
        try {
            if (violation == null) check.compare((_, request) -> session.askLine(request));
        } catch (FeedCheck.Violation broken) {
            violation = broken.getMessage();
        }
        if (violation != null) return new Finding(Finding.Verdict.VIOLATED, violation, List.of(), List.of());
        return check.kinds().isEmpty()
                ? Finding.undecided("the feed has had no event")
                : Finding.holds(check.summary());
    }

    @Override
    public Stream<String> keys() {
        return check.keys().stream();
    }
}
