package io.quorate.verify.serializability;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.verify.history.Call;
import io.quorate.verify.history.History;
import io.quorate.verify.history.Invocation;
import io.quorate.verify.history.Outcome;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/// The checker against the definition: a search through all serial orders of random histories.
class SerialOrdersTest {
    private static final long SEED = Long.getLong("seed", 1);

    private final Random random = new Random(SEED);
    private long elementCount;

    @Test
    void theCheckerAgreesWithBruteForce() {
        Set<Anomaly.Kind> kinds = EnumSet.noneOf(Anomaly.Kind.class);
        int passedCount = 0;
        for (int round = 0; round < 30_000; round++) {
            var history = history(2 + random.nextInt(4), 2, true);
            Optional<Anomaly> anomaly = StrictSerializability.check(history);
            assertThat(anomaly.isEmpty())
                    .as(() -> "-Dseed=" + SEED + ": " + history.calls() + " " + anomaly)
                    .isEqualTo(hasOrder(history.calls(), new TreeMap<>()));
            anomaly.ifPresent(found -> kinds.add(found.kind()));
            if (anomaly.isEmpty()) passedCount++;
        }
        assertThat(kinds).containsExactly(Anomaly.Kind.values());
        assertThat(passedCount).isGreaterThan(5_000);
    }

    @Test
    void aLongHistoryPassesUntilOneReadIsStale() {
        var history = history(50_000, 5_000, false);
        assertThat(StrictSerializability.check(history)).isEmpty();
        history.complete(history.invoke(0, "", List.of(new Access.Read("0"))), List.of(List.of()));
        assertThat(StrictSerializability.check(history).map(Anomaly::kind)).contains(Anomaly.Kind.REAL_TIME);
    }

    /// Runs random transactions one after the other, and records them as overlapping.
    ///
    /// @param isFaulty whether the store sometimes shows old lists, damages them, or lies about times and outcomes
    private History<List<Access>, List<List<Long>>> history(int count, int keyCount, boolean isFaulty) {
        var history = new History<List<Access>, List<List<Long>>>();
        Map<String, List<Long>> store = new TreeMap<>();
        for (int number = 0; number < count; number++) {
            List<Access> accesses = transaction(keyCount);
            List<List<Long>> lists = new ArrayList<>();
            boolean isUnknown = random.nextInt(6) == 0;
            if (!isUnknown || random.nextBoolean()) lists.addAll(run(accesses, store));
            if (isFaulty && !lists.isEmpty() && random.nextInt(4) == 0) damage(lists.get(random.nextInt(lists.size())));
            if (isFaulty && random.nextInt(5) == 0) damage(store.getOrDefault("0", new ArrayList<>()));
            long moment = 10 + 2L * (isFaulty && random.nextInt(5) == 0 ? random.nextInt(count) : number);
            Invocation<List<Access>> call = history.invoke(number, "", accesses, moment - random.nextInt(4));
            if (isUnknown) history.unknown(call);
            else if (isFaulty && random.nextInt(30) == 0) history.fail(call);
            else history.complete(call, lists, moment + random.nextInt(4));
        }
        if (isFaulty && random.nextBoolean()) history.settled(10L + random.nextInt(2 * count));
        return history;
    }

    private List<Access> transaction(int keyCount) {
        List<Access> accesses = new ArrayList<>();
        for (int left = 1 + random.nextInt(4); left > 0; left--) {
            String key = Integer.toString(random.nextInt(keyCount));
            accesses.add(random.nextBoolean() ? new Access.Read(key) : new Access.Append(key, ++elementCount));
        }
        return accesses;
    }

    private void damage(List<Long> list) {
        if (list.isEmpty()) return;
        switch (random.nextInt(5)) {
            case 0 -> list.add(list.getLast());
            case 1 -> Collections.swap(list, random.nextInt(list.size()), random.nextInt(list.size()));
            case 2 -> list.add(elementCount + 1);
            default -> list.subList(random.nextInt(list.size()), list.size()).clear();
        }
    }

    private static List<List<Long>> run(List<Access> accesses, Map<String, List<Long>> store) {
        List<List<Long>> lists = new ArrayList<>();
        for (Access access : accesses) {
            List<Long> list = new ArrayList<>(store.getOrDefault(access.key(), List.of()));
            if (access instanceof Access.Append append) {
                list.add(append.element());
                store.put(access.key(), list);
            } else {
                lists.add(list);
            }
        }
        return lists;
    }

    /// True if the calls can follow a state in some order. Each of unknown outcome may be left out.
    private static boolean hasOrder(List<Call<List<Access>, List<List<Long>>>> calls, Map<String, List<Long>> store) {
        for (var next : calls) {
            var rest = new ArrayList<>(calls);
            rest.remove(next);
            if (rest.stream().anyMatch(other -> other.precedes(next))) continue;
            var after = new TreeMap<>(store);
            List<List<Long>> lists = run(next.operation(), after);
            boolean fits = next.outcome() instanceof Outcome.Completed<List<List<Long>>> completed
                    ? completed.result().equals(lists) && hasOrder(rest, after)
                    : hasOrder(rest, after) || hasOrder(rest, store);
            if (fits) return true;
        }
        return calls.isEmpty();
    }
}
