package io.quorate.cli.workload;

import io.quorate.verify.history.History;
import io.quorate.verify.linearizability.Linearizability;
import io.quorate.verify.model.Register;
import java.io.IOException;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Linearizability: clients read and write the same key. The key changes after some successes, which keeps each
/// search short and lets a key outlast an outage. In the end all keys are read once more.
public final class Registers implements Workload {
    private static final int OPERATIONS_OF_A_KEY = 60;

    private final String prefix;
    private final int statesMax;
    private final History<Register.Operation, Register.Result> history = new History<>();
    private final AtomicInteger count = new AtomicInteger();

    private final AtomicInteger successCount = new AtomicInteger();
    private int readCount;

    /// @param prefix the keys, without their numbers
    /// @param statesMax the limit of the search for one key
    public Registers(String prefix, int statesMax) {
        this.prefix = prefix;
        this.statesMax = statesMax;
    }

    @Override
    public String name() {
        return "linearizability";
    }

    @Override
    public void step(Session session) throws IOException {
        String key = prefix + successCount.get() / OPERATIONS_OF_A_KEY;
        if (ThreadLocalRandom.current().nextBoolean()) {
            read(session, key);
        } else {
            String value = Integer.toString(count.getAndIncrement());
            session.record(history, key, new Register.Write(value), () -> {
                session.set(key, value);
                return new Register.Done();
            });
        }
        successCount.incrementAndGet();
    }

    private void read(Session session, String key) throws IOException {
        session.record(history, key, new Register.Read(), () -> new Register.Found(session.get(key)));
    }

    @Override
    public Finding check(Session session) throws IOException {
        for (; readCount <= successCount.get() / OPERATIONS_OF_A_KEY; readCount++) read(session, prefix + readCount);
        return Finding.of(Linearizability.check(new Register(), history, statesMax));
    }

    @Override
    public Stream<String> keys() {
        return IntStream.rangeClosed(0, successCount.get() / OPERATIONS_OF_A_KEY)
                .mapToObj(number -> prefix + number);
    }
}
