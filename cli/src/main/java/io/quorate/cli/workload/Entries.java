package io.quorate.cli.workload;

import io.quorate.verify.durability.Durability;
import io.quorate.verify.durability.Loss;
import io.quorate.verify.history.Call;
import io.quorate.verify.history.History;
import io.quorate.verify.history.Outcome;
import io.quorate.verify.model.Register;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Durability: each key is written once, and all are read at the end.
public final class Entries implements Workload {
    private static final int KEYS_AT_ONCE = 200;
    private static final int DRAWN = 8;

    private final String prefix;
    private final String padding;
    private final History<Register.Operation, Register.Result> history = new History<>();
    private final AtomicInteger count = new AtomicInteger();
    private final Map<String, String> found = new LinkedHashMap<>();
    private int readCount;

    /// @param prefix the keys, without their numbers
    /// @param paddingBytes makes each value longer, to fill a disk
    public Entries(String prefix, int paddingBytes) {
        this.prefix = prefix;
        padding = "-".repeat(paddingBytes);
    }

    @Override
    public String name() {
        return "durability";
    }

    @Override
    public void step(Session session) throws IOException {
        int number = count.getAndIncrement();
        String value = number + padding;
        session.record(history, prefix + number, new Register.Write(value), () -> {
            session.set(prefix + number, value);
            return new Register.Done();
        });
    }

    @Override
    public Finding check(Session session) throws IOException {
        long began = session.now();
        while (readCount < count.get()) {
            List<String[]> reads = IntStream.range(readCount, Math.min(count.get(), readCount + KEYS_AT_ONCE))
                    .mapToObj(number -> new String[] {"GET", prefix + number})
                    .toList();
            for (Object value : session.askAll(reads)) {
                if (value != null) found.put(prefix + readCount, value.toString());
                readCount++;
            }
        }
        List<Loss> losses = Durability.ofRegisters(history, found);
        if (losses.isEmpty()) return Finding.holds("every acknowledged write is there");
        List<Call<?, ?>> lost = losses.stream()
                .<Call<?, ?>>mapMulti((loss, sink) -> {
                    if (loss instanceof Loss.LostWrite write) sink.accept(write.acknowledged());
                })
                .sorted(Comparator.comparingLong(Call::invoked))
                .toList();
        String summary = lost.isEmpty()
                ? ""
                : lost.size() + " acknowledged writes are lost, from "
                        + seconds(lost.getFirst()) + " to "
                        + seconds(lost.getLast()) + " after the start\n";
        List<Call<?, ?>> culprits = lost.stream().limit(DRAWN).toList();
        List<Call<?, ?>> drawn = new ArrayList<>(culprits);
        long ended = session.now();
        for (Call<?, ?> write : culprits.subList(0, Math.min(1, culprits.size()))) {
            drawn.add(new Call<>(
                    session.number(),
                    write.key(),
                    new Register.Read(),
                    began,
                    new Outcome.Completed<>(ended, new Register.Found(Optional.ofNullable(found.get(write.key()))))));
        }
        return new Finding(
                Finding.Verdict.VIOLATED,
                summary + losses.stream().limit(DRAWN).map(Loss::toString).collect(Collectors.joining("\n")),
                drawn,
                culprits);
    }

    private static String seconds(Call<?, ?> call) {
        return String.format(Locale.ROOT, "%.3f s", call.invoked() / 1e6);
    }

    @Override
    public Stream<String> keys() {
        return IntStream.range(0, count.get()).mapToObj(number -> prefix + number);
    }
}
