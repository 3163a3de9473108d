package io.quorate.cli.workload;

import io.quorate.verify.history.History;
import io.quorate.verify.linearizability.Linearizability;
import io.quorate.verify.model.Counter;
import java.io.IOException;
import java.util.stream.Stream;

/// No addition is lost or doubled: clients increment one counter, and it is read at the end.
public final class Counters implements Workload {
    private final String key;
    private final int statesMax;
    private final History<Counter.Operation, Long> history = new History<>();

    /// @param statesMax the limit of the search
    public Counters(String key, int statesMax) {
        this.key = key;
        this.statesMax = statesMax;
    }

    @Override
    public String name() {
        return "counting";
    }

    @Override
    public void step(Session session) throws IOException {
        session.record(history, key, new Counter.Add(1), () -> {
            String[] request = {"INCR", key};
            Object reply = session.ask(request);
            if (reply instanceof Long sum) return sum;
            throw new UnexplainedException(request, reply);
        });
    }

    @Override
    public Finding check(Session session) throws IOException {
        session.record(
                history,
                key,
                new Counter.Read(),
                () -> Long.valueOf(session.get(key).orElse("0")));
        return Finding.of(Linearizability.check(new Counter(), history, statesMax));
    }

    @Override
    public Stream<String> keys() {
        return Stream.of(key);
    }
}
