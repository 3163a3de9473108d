package io.quorate.verify.serializability;

import io.quorate.verify.history.Call;
import io.quorate.verify.history.History;
import io.quorate.verify.history.Outcome;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/// Decides whether the transactions of a history have one order that explains every read and keeps real time.
///
///     var call = history.invoke(client, "", List.of(new Read("a"), new Append("b", 7)));
///     history.complete(call, List.of(List.of(1L, 4L)));   // one list for each read
///
/// The keys of the calls are ignored. A transaction of unknown outcome counts as applied if a read shows one of its
/// elements, and else as not applied. The verdict is exact. Time and memory grow with the size of the history, apart
/// from one sort.
public final class StrictSerializability {
    private StrictSerializability() {}

    /// Checks a history.
    ///
    /// @return one anomaly; empty if the history is strictly serializable
    /// @throws IllegalArgumentException if an element is appended to a key twice, or a result has not one list for
    ///     each read
    public static Optional<Anomaly> check(History<List<Access>, List<List<Long>>> history) {
        List<Call<List<Access>, List<List<Long>>>> calls = history.calls();
        Map<String, Versions> keys = new LinkedHashMap<>();
        for (int number = 0; number < calls.size(); number++) {
            for (Access access : calls.get(number).operation()) {
                Versions versions = keys.computeIfAbsent(access.key(), key -> new Versions(key, calls));
                if (access instanceof Access.Append append) versions.appended(number, append.element());
            }
        }
        for (int number = 0; number < calls.size(); number++) {
            Optional<Anomaly> anomaly = addReads(number, calls.get(number), keys);
            if (anomaly.isPresent()) return anomaly;
        }
        var dependencies = new Dependencies(calls);
        for (Versions versions : keys.values()) {
            Optional<Anomaly> anomaly = versions.checkElements(dependencies);
            if (anomaly.isPresent()) return anomaly;
        }
        for (Versions versions : keys.values()) versions.addOrder(dependencies);
        return dependencies.cycle();
    }

    private static Optional<Anomaly> addReads(
            int number, Call<List<Access>, List<List<Long>>> call, Map<String, Versions> keys) {
        if (!(call.outcome() instanceof Outcome.Completed<List<List<Long>>> completed)) return Optional.empty();
        List<List<Long>> lists = completed.result();
        if (lists.size()
                != call.operation().stream()
                        .filter(Access.Read.class::isInstance)
                        .count()) {
            throw new IllegalArgumentException("the result has not one list for each read: " + call);
        }
        Map<String, List<Long>> appended = new LinkedHashMap<>();
        int readCount = 0;
        for (Access access : call.operation()) {
            List<Long> own = appended.computeIfAbsent(access.key(), _ -> new ArrayList<>());
            if (access instanceof Access.Append append) {
                own.add(append.element());
                continue;
            }
            Versions versions = Objects.requireNonNull(keys.get(access.key()));
            Optional<Anomaly> anomaly = versions.read(number, lists.get(readCount++), own);
            if (anomaly.isPresent()) return anomaly;
        }
        return Optional.empty();
    }
}
