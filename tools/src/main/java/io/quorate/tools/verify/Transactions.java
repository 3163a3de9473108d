package io.quorate.tools.verify;

import io.quorate.cli.workload.Finding;
import io.quorate.cli.workload.Session;
import io.quorate.cli.workload.Workload;
import io.quorate.server.client.RespClient;
import io.quorate.verify.history.Call;
import io.quorate.verify.history.History;
import io.quorate.verify.serializability.Access;
import io.quorate.verify.serializability.StrictSerializability;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Strict serializability: each `MULTI` reads and appends to some of a few lists, which change after some successes.
/// In the end all lists are read once more.
final class Transactions implements Workload {
    private static final int LISTS = 4;
    private static final int STEPS_MAX = 4;
    private static final int TRANSACTIONS_OF_A_LIST = 40;

    private final String prefix;
    private final History<List<Access>, List<List<Long>>> history = new History<>();
    private final AtomicInteger count = new AtomicInteger();

    private final AtomicInteger successCount = new AtomicInteger();
    private int readCount;

    Transactions(String prefix) {
        this.prefix = prefix;
    }

    @Override
    public String name() {
        return "transactions";
    }

    @Override
    public void step(Session session) throws IOException {
        var random = ThreadLocalRandom.current();
        int number = count.getAndIncrement();
        List<Access> accesses = new ArrayList<>();
        int first = listCount() - LISTS;
        for (int step = random.nextInt(2, STEPS_MAX + 1); step > 0; step--) {
            String list = "list" + (first + random.nextInt(LISTS));
            accesses.add(
                    random.nextBoolean()
                            ? new Access.Read(list)
                            : new Access.Append(list, (long) number * STEPS_MAX + step));
        }
        run(session, accesses);
        successCount.incrementAndGet();
    }

    private void run(Session session, List<Access> accesses) throws IOException {
        List<String[]> requests = new ArrayList<>();
        for (Access access : accesses) {
            requests.add(
                    switch (access) {
                        case Access.Read(String list) -> new String[] {"LRANGE", prefix + list, "0", "-1"};
                        case Access.Append(String list, long element) ->
                            new String[] {"RPUSH", prefix + list, Long.toString(element)};
                    });
        }
        requests.add(new String[] {"EXEC"});
        session.ask("MULTI"); // alone: after a refused MULTI, the other commands would run one by one
        session.record(
                history,
                "",
                accesses,
                () -> lists(accesses, session.askAll(requests).getLast()));
    }

    private static List<List<Long>> lists(List<Access> accesses, @Nullable Object reply) throws IOException {
        if (!(reply instanceof List<?> replies) || replies.size() != accesses.size())
            throw new IOException("EXEC has answered " + reply);
        List<List<Long>> lists = new ArrayList<>();
        for (int i = 0; i < accesses.size(); i++) {
            if (replies.get(i) instanceof RespClient.Refused(String error)) throw new IOException(error);
            // No transaction appends -1, so the checker reports any other text.
            if (accesses.get(i) instanceof Access.Read)
                lists.add(Servers.texts(replies.get(i)).stream()
                        .map(text -> text.matches("[0-9]{1,18}") ? Long.parseLong(text) : -1)
                        .toList());
        }
        return lists;
    }

    @Override
    public Finding check(Session session) throws IOException {
        for (; readCount < listCount(); readCount += LISTS) {
            run(
                    session,
                    IntStream.range(readCount, readCount + LISTS)
                            .<Access>mapToObj(number -> new Access.Read("list" + number))
                            .toList());
        }
        return StrictSerializability.check(history)
                .map(anomaly -> {
                    List<Call<List<Access>, List<List<Long>>>> named = history.calls().stream()
                            .filter(call -> anomaly.explanation()
                                    .contains("client " + call.client() + "  [" + call.invoked() + ","))
                            .toList();
                    return new Finding(Finding.Verdict.VIOLATED, anomaly.toString(), named, named);
                })
                .orElseGet(() -> Finding.holds("the transactions are strictly serializable"));
    }

    private int listCount() {
        return (successCount.get() / TRANSACTIONS_OF_A_LIST + 1) * LISTS;
    }

    @Override
    public Stream<String> keys() {
        return IntStream.range(0, listCount()).mapToObj(number -> prefix + "list" + number);
    }
}
