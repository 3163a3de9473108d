package io.quorate.tools.verify;

import io.quorate.cli.status.ClientPort;
import io.quorate.cli.workload.Finding;
import io.quorate.cli.workload.Session;
import io.quorate.cli.workload.Workload;
import io.quorate.server.client.RespClient;
import io.quorate.verify.history.Call;
import io.quorate.verify.history.History;
import io.quorate.verify.history.Outcome;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Convergence: clients add to sets. In the end all replicas must show the same members: all acknowledged ones,
/// and no refused one.
final class Sets implements Workload {
    private static final int MEMBERS_OF_A_SET = 200;
    private static final int DRAWN = 8;

    private final Servers servers;
    private final String prefix;
    private final History<String, String> history = new History<>();
    private final AtomicInteger count = new AtomicInteger();

    Sets(Servers servers) {
        this.servers = servers;
        prefix = servers.convergingPrefix() + "set";
    }

    @Override
    public String name() {
        return "convergence";
    }

    @Override
    public void step(Session session) throws IOException {
        int number = count.getAndIncrement();
        String key = prefix + number / MEMBERS_OF_A_SET;
        session.record(history, key, addition(Integer.toString(number)), () -> {
            session.ask("SADD", key, Integer.toString(number));
            return "ok";
        });
    }

    private static String addition(String member) {
        return "add(" + member + ")";
    }

    /// Replicas that still differ are no violation, as no time is promised: the verdict is then undecided.
    @Override
    public Finding check(Session session) throws IOException {
        Map<ClientPort, Set<String>> views = new LinkedHashMap<>();
        List<String> silent = new ArrayList<>();
        for (ClientPort replica : servers.replicas()) {
            try (RespClient client = replica.connect(Servers.ANSWER_MILLIS)) {
                views.put(replica, additionsAt(client));
            } catch (IOException failure) {
                silent.add(replica + " (" + failure.getMessage() + ")");
            }
        }
        if (views.isEmpty()) throw new IOException("no replica answers: " + silent);
        if (views.values().stream().distinct().count() > 1)
            throw new IOException("the replicas at " + views.keySet() + " still differ");
        Set<String> found = views.values().iterator().next();
        List<Call<String, String>> calls = history.calls();
        List<Call<String, String>> missing = calls.stream()
                .filter(call -> call.outcome() instanceof Outcome.Completed<?> && !found.contains(call.operation()))
                .toList();
        calls.forEach(call -> found.remove(call.operation()));
        if (!found.isEmpty())
            return new Finding(
                    Finding.Verdict.VIOLATED,
                    "the replicas show additions that were refused, or never sent: "
                            + found.stream().limit(DRAWN).toList(),
                    List.of(),
                    List.of());
        if (missing.isEmpty() && views.size() == 1 && servers.isReplicated())
            throw new IOException("only one replica answers, so none can be compared; silent: " + silent);
        if (missing.isEmpty())
            return Finding.holds("replicas that show the same members: " + views.size()
                    + (silent.isEmpty() ? "" : "; no answer from " + silent));
        if (!silent.isEmpty())
            throw new IOException(
                    missing.size() + " acknowledged members may be only at " + silent + ", where nobody answers");
        List<Call<String, String>> drawn = missing.stream().limit(DRAWN).toList();
        if (!isConfirmed(session, drawn.getFirst()))
            throw new IOException("the replicas that were asked still lack " + missing.size() + " members");
        return new Finding(
                Finding.Verdict.VIOLATED,
                "the replicas agree, but lack " + missing.size() + " acknowledged members",
                drawn,
                drawn);
    }

    /// True if a read with the table's own promise misses an addition, too: all asked nodes may be behind.
    private static boolean isConfirmed(Session session, Call<String, String> missing) throws IOException {
        return Servers.texts(session.ask("SMEMBERS", missing.key())).stream()
                .map(Sets::addition)
                .noneMatch(missing.operation()::equals);
    }

    private Set<String> additionsAt(RespClient client) throws IOException {
        client.ask("READONLY"); // for the replicas of a Redis Cluster; others may refuse it
        Set<String> additions = new HashSet<>();
        for (String key : keys().toList())
            Servers.texts(client.call(servers.locally("SMEMBERS", key)))
                    .forEach(member -> additions.add(addition(member)));
        return additions;
    }

    @Override
    public Stream<String> keys() {
        return IntStream.rangeClosed(0, count.get() / MEMBERS_OF_A_SET).mapToObj(number -> prefix + number);
    }
}
