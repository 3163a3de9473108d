package io.quorate.cli.cluster;

import io.quorate.cli.workload.Counters;
import io.quorate.cli.workload.Entries;
import io.quorate.cli.workload.Finding;
import io.quorate.cli.workload.Registers;
import io.quorate.cli.workload.Session;
import io.quorate.cli.workload.Workload;
import io.quorate.verify.linearizability.Linearizability;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// The workloads of a while, on keys of their own.
///
/// All clients share the registers and the counters, to reveal wrong orders. Entries are written once, to
/// reveal losses.
final class Episode {
    /// So many keys are in use at a time that each node is likely to lead one.
    private static final int REGISTERS = 8;

    private static final int COUNTERS = 3;
    private static final int STATES_MAX = 10 * Linearizability.STATES_MAX;
    private static final int KEYS_AT_ONCE = 200;

    private final List<Workload> registers;
    private final List<Workload> counters;
    private final List<Workload> entries;

    /// @param name part of the keys' names, after the kind
    /// @param tables the beginnings of keys, such as `orders:`, which are used in turn
    /// @param paddingBytes makes the values of the entries longer
    Episode(String name, List<String> tables, int paddingBytes) {
        registers = spread(REGISTERS, tables, "register:" + name, key -> new Registers(key + ":", STATES_MAX));
        counters = spread(COUNTERS, tables, "counter:" + name, key -> new Counters(key, STATES_MAX));
        entries = spread(tables.size(), tables, "entry:" + name, key -> new Entries(key + ":", paddingBytes));
    }

    private static List<Workload> spread(int count, List<String> tables, String stem, Function<String, Workload> at) {
        return IntStream.range(0, count)
                .mapToObj(number -> at.apply(tables.get(number % tables.size()) + stem + ":" + number))
                .toList();
    }

    /// The workload of a client's next step.
    Workload drawn(SplittableRandom random) {
        List<Workload> kind = switch (random.nextInt(5)) {
            case 0 -> counters;
            case 1 -> entries;
            default -> registers;
        };
        return kind.get(random.nextInt(kind.size()));
    }

    /// Reads all keys back, so that losses show even if no client has read them again. Then deletes them, so that a
    /// long run does not fill the disk. No client may be in a step any more.
    ///
    /// @param reader a patient session
    /// @return the violations; empty if every reply can be explained
    List<String> checkAndDelete(Session reader) throws IOException {
        List<Workload> all =
                Stream.of(registers, counters, entries).flatMap(List::stream).toList();
        List<String> wrong = new ArrayList<>();
        for (Workload workload : all) {
            Finding finding = workload.check(reader);
            if (finding.verdict() != Finding.Verdict.HOLDS) wrong.add(finding.explanation());
        }
        Stream<String[]> deletions = all.stream().flatMap(Workload::keys).map(key -> new String[] {"DEL", key});
        try {
            for (List<String[]> batch :
                    deletions.gather(Gatherers.windowFixed(KEYS_AT_ONCE)).toList()) reader.askAll(batch);
        } catch (IOException refused) {
            // Keys that stay only waste space, and must not hide the verdicts.
        }
        return wrong;
    }
}
