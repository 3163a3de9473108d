package io.quorate.sim.program;

import io.quorate.core.command.Command;
import io.quorate.core.command.Example;
import io.quorate.core.command.Reply;
import io.quorate.core.table.PipelineOrder;
import io.quorate.sim.program.OneRedis.Operation;
import io.quorate.sim.program.OneRedis.Result;
import io.quorate.verify.history.History;
import io.quorate.verify.linearizability.Linearizability;
import io.quorate.verify.linearizability.Verdict;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The requests, replies and messages of one run of a [Program], in the order in which they happened.
///
/// [#check] demands one serial order of the requests in which a single Redis gives all replies. In that order:
///
/// - A request takes effect between its sending and its reply, and before any of its messages arrives.
/// - A request follows the answered requests before it on its connection, with the order `connection`. With `key` it
///   follows those that use one of its keys, and a message follows earlier writes and messages.
/// - A refused request has no place. An uncertain one may have any later place, or none.
///
/// Messages may be lost. Those of a connection arrive in their order, and at most once.
///
/// Not thread-safe. Record a request before it is sent, and a reply or a message after it has come.
public final class Transcript {
    /// The result of a check.
    public sealed interface Finding {
        /// A single Redis could have given these replies.
        record Explained() implements Finding {}

        /// The search gave up, so nothing is known. That takes many uncertain writes, or one that only its
        /// reply would explain, such as `SPOP`.
        record Undecided() implements Finding {}

        /// No single Redis behaves like this.
        ///
        /// @param report the reason, and all requests with their replies
        record Wrong(String report) implements Finding {}
    }

    /// The beginnings of the errors that faults cause, and that promise that nothing was done.
    private static final List<String> REFUSALS = List.of(
            "-TRYAGAIN", "-CLUSTERDOWN", "-MISCONF", "-BUSY ", "-NOQUORUM", "-OVERLOADED", "-ERR cannot read the data");

    private static final String DISCARDED = "-EXECABORT Transaction discarded because of: ";

    /// In a command, stands for the newest token that the program has got for the lock before it.
    static final String FENCE = "%fence";

    private static final int STATES_MAX = 20_000;

    /// A request that was sent.
    public final class Sent {
        private final int number = requests.size();
        private final long sentAt = ++now;
        private final int connection;
        private final Request drawn;
        private final Request request;
        private final int lineCount;
        private final Set<String> keys = new TreeSet<>();
        private final List<String> messages = new ArrayList<>();
        private final List<Answer> answers = new ArrayList<>();
        private final @Nullable Sent watch;
        private boolean usesAllKeys;
        private boolean writes;
        private PipelineOrder order;
        private long answeredAt = Long.MAX_VALUE;

        private Sent(int connection, Request drawn, PipelineOrder order) {
            this.connection = connection;
            this.drawn = drawn;
            request = withFence(drawn);
            // A read under `AT` keeps only the order of its keys.
            this.order = is("AT") ? PipelineOrder.KEY : order;
            lineCount = lines().size();
            watch = request instanceof Request.Multi multi && multi.isWatched() ? watches.remove(connection) : null;
            if (watch != null) keys.addAll(watch.keys);
            request.commands().forEach(command -> note(command.words()));
        }

        private void note(List<String> words) {
            if (Meaning.publishes(words)) messages.add(words.getLast());
            Command meant = engine.find(Meaning.of(words));
            boolean usesData = meant != null && Meaning.usesData(meant);
            if (usesData || is("WATCH"))
                words.stream().filter(Transcript.this::isKey).forEach(keys::add);
            if (meant == null) return;
            usesAllKeys |= meant.isAboutAllKeys();
            writes |= meant.is(Command.Flag.WRITE)
                    || meant.is(Command.Flag.MAY_REPLICATE) && !meant.is(Command.Flag.READONLY);
        }

        /// The commands to send, each as its words.
        public List<List<String>> lines() {
            return request.lines();
        }

        /// Takes the reply to the next of the [#lines].
        public void answered(Reply reply) {
            answers.add(Answer.of(reply));
            if (!isAnswered()) return;
            answeredAt = ++now;
            if (is("LOCK") && answers.getLast().isNumber())
                fences.merge(lines().getFirst().get(1), answers.getLast().number(), Math::max);
        }

        /// True if all its replies have come.
        public boolean isAnswered() {
            return answers.size() == lineCount;
        }

        /// True if the reply is neither missing, nor uncertain, nor a refusal.
        public boolean isDone() {
            return !isUncertain() && !isRefused();
        }

        /// Demands only [PipelineOrder#KEY] for this request, because the setting has changed meanwhile.
        public void relax() {
            order = PipelineOrder.KEY;
        }

        private boolean isUncertain() {
            return !isAnswered() || answers.getLast().text().startsWith("-UNCERTAIN");
        }

        private boolean isRefused() {
            if (!isAnswered()) return false;
            String last = answers.getLast().text();
            if (last.startsWith(DISCARDED)) return isRefusal("-" + last.substring(DISCARDED.length()));
            if (last.startsWith("-EXECABORT")) return answers.stream().anyMatch(each -> isRefusal(each.text()));
            return isRefusal(last);
        }

        private boolean is(String name) {
            return request instanceof Request.Command command && command.name().equals(name);
        }

        private boolean hasFunction(String subcommand) {
            return request.commands()
                    .anyMatch(command -> command.name().equals("FUNCTION")
                            && command.words().get(1).equals(subcommand));
        }

        /// The database that its connection has selected.
        private int database() {
            for (Sent earlier : requests.subList(0, number).reversed()) {
                if (earlier.connection == connection && earlier.is("SELECT") && !earlier.isRefused())
                    return Integer.parseInt(earlier.lines().getFirst().getLast());
            }
            return program.scope().database();
        }

        /// @param scanned for a part of a `SCAN`, its key; else empty
        private boolean follows(Sent earlier, String scanned) {
            if (earlier.connection != connection || !earlier.isDone()) return false;
            if (order == PipelineOrder.CONNECTION && earlier.order == PipelineOrder.CONNECTION) return true;
            if (!scanned.isEmpty()) return earlier.keys.contains(scanned);
            if (earlier.is("SCAN")) return false;
            if (!messages.isEmpty() && (earlier.writes || !earlier.messages.isEmpty())) return true;
            if (usesAllKeys && !earlier.keys.isEmpty() || earlier.usesAllKeys && !keys.isEmpty()) return true;
            return !Collections.disjoint(keys, earlier.keys);
        }

        @Override
        public String toString() {
            Stream<Answer> errors = answers.stream().limit(lineCount - 1).filter(Answer::isError);
            return "#" + number + " connection " + connection + (order == PipelineOrder.KEY ? " (key)" : "") + " at "
                    + sentAt
                    + (isAnswered() ? ".." + answeredAt : "") + ": " + request + " -> "
                    + errors.map(error -> error + ", ").collect(Collectors.joining())
                    + (isAnswered() ? answers.getLast() : "no reply")
                    + arrivalsOf(this).stream()
                            .map(arrival -> "; " + arrival.message() + " comes at " + arrival.at())
                            .collect(Collectors.joining());
        }
    }

    private record Arrival(String message, long at) {}

    private final Program program;
    private final Engine engine = new Engine();
    private final List<Sent> requests = new ArrayList<>();
    private final List<Arrival> arrivals = new ArrayList<>();

    /// The `WATCH` of each connection that no `EXEC` has followed yet.
    private final Map<Integer, Sent> watches = new TreeMap<>();

    /// The newest token of each lock.
    private final Map<String, Long> fences = new TreeMap<>();

    /// Counts the events.
    private long now;

    public Transcript(Program program) {
        this.program = program;
    }

    /// Records a request.
    ///
    /// @param connection any number that no other connection has
    /// @param order the order that the server promises now
    public Sent send(int connection, Request request, PipelineOrder order) {
        var sent = new Sent(connection, request, order);
        requests.add(sent);
        if (sent.is("WATCH")) watches.put(connection, sent);
        return sent;
    }

    private Request withFence(Request request) {
        if (!(request instanceof Request.Command(List<String> words)) || !words.contains(FENCE)) return request;
        String token = fences.getOrDefault(words.get(1), 1L).toString();
        return new Request.Command(
                words.stream().map(word -> word.equals(FENCE) ? token : word).toList());
    }

    /// Records that the subscriber has received a message.
    public void received(String message) {
        arrivals.add(new Arrival(message, ++now));
    }

    /// Number of requests.
    public int requestCount() {
        return requests.size();
    }

    /// The requests that are not [done][Sent#isDone].
    public List<Sent> failed() {
        return requests.stream().filter(sent -> !sent.isDone()).toList();
    }

    /// True if a write may still take effect.
    public boolean hasUncertainWrite() {
        return requests.stream().anyMatch(sent -> sent.isUncertain() && sent.writes);
    }

    /// The examples whose requests have succeeded beside other connections.
    Stream<Example> shownExamples() {
        if (program.connections().size() < 2) return Stream.empty();
        return requests.stream()
                .filter(sent -> sent.isDone() && Meaning.isSuccess(sent.answers.getLast()))
                .flatMap(sent -> Stream.ofNullable(program.examples().get(sent.drawn)));
    }

    private boolean isKey(String word) {
        return word.endsWith(program.name());
    }

    private static boolean isRefusal(String text) {
        return REFUSALS.stream().anyMatch(text::startsWith);
    }

    // ---- The check ----

    /// @param isCalm true if no leader has changed and no key has moved, so that only a write breaks a watch
    public Finding check(boolean isCalm) {
        Optional<String> plain = wrongQueueing().or(this::wrongMessage);
        if (plain.isPresent()) return wrong(plain.get());
        var history = new History<Operation, Result>();
        boolean hasExactWatches = isCalm
                && requests.stream()
                        .flatMap(sent -> sent.request.commands())
                        .noneMatch(command -> Meaning.isDoubtfulChange(command.words()));
        for (Sent sent : requests) record(sent, hasExactWatches, history);
        return switch (Linearizability.check(
                new OneRedis(engine, program.scope().nowMillis()), history, STATES_MAX)) {
            case Verdict.Linearizable _ -> new Finding.Explained();
            case Verdict.Undecided _ -> new Finding.Undecided();
            case Verdict.Violation _ when hasUnknownChoice() -> new Finding.Undecided();
            case Verdict.Violation violation ->
                wrong("no serial order explains the replies up to that of "
                        + violation.unexplained().operation());
        };
    }

    /// True if the model cannot know what a request has written, because its reply is lost.
    private boolean hasUnknownChoice() {
        return requests.stream()
                .filter(Sent::isUncertain)
                .flatMap(sent -> sent.request.commands())
                .anyMatch(command -> Meaning.hasChoice(command.words()));
    }

    /// Before `EXEC`, a transaction gets `+OK` and `+QUEUED`, or is refused as a whole.
    private Optional<String> wrongQueueing() {
        for (Sent sent : requests) {
            for (int i = 0; i < Math.min(sent.answers.size(), sent.lineCount - 1); i++) {
                String text = sent.answers.get(i).text();
                if (text.equals(i == 0 ? "+OK" : "+QUEUED") || i > 0 && isRefusal(text) && !sent.isDone()) continue;
                return Optional.of("#" + sent.number + " gets " + text + " before EXEC");
            }
        }
        return Optional.empty();
    }

    private Optional<String> wrongMessage() {
        Map<String, Sent> publishers = new LinkedHashMap<>();
        for (Sent sent : requests) for (String message : sent.messages) publishers.put(message, sent);
        List<String> sentOrder = List.copyOf(publishers.keySet());
        Map<Integer, Integer> newest = new TreeMap<>();
        for (Arrival arrival : arrivals) {
            String message = arrival.message();
            Sent sent = publishers.remove(message);
            if (sent == null) return Optional.of("the message " + message + " comes twice, or was never sent");
            if (sent.isRefused()) return Optional.of("the message " + message + " of a refused request comes");
            if (!sent.isDone()) continue;
            int place = sentOrder.indexOf(message);
            if (newest.merge(sent.connection, place, Math::max) != place)
                return Optional.of("the message " + message + " comes behind a later one of its connection");
        }
        return Optional.empty();
    }

    private void record(Sent sent, boolean hasExactWatches, History<Operation, Result> history) {
        List<Arrival> its = arrivalsOf(sent);
        boolean isSilent = its.isEmpty();
        boolean hasLostWatch = !hasExactWatches
                && sent.watch != null
                && sent.isAnswered()
                && sent.answers.getLast().text().equals(Answer.NIL);
        if (sent.isRefused() || isSilent && (hasLostWatch || sent.isUncertain() && !sent.writes)) return;
        if (missesFlushedLibrary(sent)) return;

        OptionalInt watch =
                sent.watch != null && sent.watch.isDone() ? OptionalInt.of(sent.watch.number) : OptionalInt.empty();
        boolean isRead = !sent.writes && watch.isEmpty() && !sent.is("WATCH");
        Optional<Answer> answer = sent.isDone() ? Optional.of(sent.answers.getLast()) : Optional.empty();
        long end = Math.min(
                sent.isDone() ? sent.answeredAt : Long.MAX_VALUE,
                isSilent ? Long.MAX_VALUE : its.getFirst().at());
        // Redis promises of a scan only what holds for each key at some moment of it.
        for (String scanned : sent.is("SCAN") ? program.keys() : List.of("")) {
            var predecessors = new BitSet();
            for (Sent earlier : requests.subList(0, sent.number))
                predecessors.set(earlier.number, sent.follows(earlier, scanned));
            var operation = new Operation(
                    sent.number, sent.database(), sent.request, predecessors, watch, isRead, answer, scanned);
            var call = history.invoke(sent.connection, program.name(), operation, sent.sentAt);
            if (isSilent && sent.isUncertain()) return;
            history.complete(call, new Result(its.stream().map(Arrival::message).toList()), end);
        }
    }

    /// True if `FUNCTION DELETE` has found no library, and a flush may have come between its load and this reply. The
    /// model has no libraries, and takes any error for wrong.
    private boolean missesFlushedLibrary(Sent delete) {
        if (!delete.hasFunction("DELETE")
                || !delete.isDone()
                || !delete.answers.getLast().text().equals("-ERR Library not found")) return false;
        // A connection loads its libraries first.
        long loadedAt = requests.stream()
                .filter(sent -> sent.connection == delete.connection && sent.hasFunction("LOAD"))
                .mapToLong(sent -> sent.sentAt)
                .findFirst()
                .orElse(0);
        return requests.stream()
                .filter(sent -> sent.hasFunction("FLUSH") && !sent.isRefused())
                .anyMatch(flush ->
                        flush.sentAt < delete.answeredAt && (flush.isUncertain() || flush.answeredAt > loadedAt));
    }

    private List<Arrival> arrivalsOf(Sent sent) {
        return arrivals.stream()
                .filter(arrival -> sent.messages.contains(arrival.message()))
                .toList();
    }

    private Finding wrong(String reason) {
        var report = new StringBuilder("program " + program.name() + ": " + reason);
        for (Sent sent : requests) report.append("\n    ").append(sent);
        return new Finding.Wrong(report.toString());
    }
}
