package io.quorate.server.console;

import io.quorate.core.acl.Account;
import io.quorate.core.command.Reply;
import io.quorate.core.control.metadata.PartitionId;
import io.quorate.core.runtime.Errand;
import io.quorate.core.shard.env.ShardEnv;
import io.quorate.core.table.Distribution;
import io.quorate.core.table.Measured;
import io.quorate.core.table.Table;
import io.quorate.core.table.TableCatalog;
import io.quorate.core.table.TableExplanation;
import io.quorate.core.table.TableFigures;
import io.quorate.core.table.TableOptions;
import io.quorate.core.table.TableSetting;
import io.quorate.server.cluster.ClusterNode;
import io.quorate.server.command.Host;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;

/// Answers the paths below `/api/v1/`. On the shard's thread.
public final class ConsoleApi {
    private static final Duration QUICK = Duration.ofMillis(1_500);
    private static final Duration SLOW = Duration.ofMillis(4_500);

    /// `LOCKS` reads all locks of the last hour.
    private static final Duration LOCKS = Duration.ofSeconds(14);

    /// A watermark costs a record in each partition.
    private static final Duration WATERMARK = Duration.ofSeconds(60);

    private static final int SLOW_REQUESTS_MAX = 20;

    /// The parts of the node.
    ///
    /// @param cluster empty for a single node
    public record Parts(Host host, ShardEnv env, TableCatalog tables, Optional<ClusterNode> cluster) {}

    /// An answer with its status of HTTP.
    public record Answer(int status, Json body) {
        public static Answer error(int status, String why) {
            return new Answer(status, new Json().put("error", why));
        }
    }

    private final Parts parts;
    private final Survey survey;
    private final Overview overview;

    private final Latest latest;
    private final Events events = new Events();

    public ConsoleApi(Parts parts) {
        this.parts = parts;
        survey = new Survey(parts);
        overview = new Overview(parts, survey);
        latest = new Latest(parts.env());
    }

    /// To be called once a second.
    public void tick() {
        long now = System.currentTimeMillis();
        parts.cluster().ifPresent(cluster -> events.lookAt(cluster.node(), now));
        events.lookAt(parts.host().facts().alarms(), now);
    }

    /// @param path the steps behind `/api/v1/`
    /// @param answer is completed within two seconds; exceptionally on a bug
    public void answer(List<String> path, Account account, CompletableFuture<Answer> answer) {
        var request = new Request(new Viewer(account, parts.host().shard()), answer);
        request.guarded(() -> {
            switch (path.size() == 1 ? path.getFirst() : "") {
                case "overview" ->
                    request.ifAllowed(
                            () -> request.surveyed(() -> overview.health().put("events", events.asJson())), "INFO");
                case "history" -> request.ifAllowed(() -> request.surveyed(overview::history), "INFO");
                case "tables" -> request.ifAllowed(() -> request.end(tables()), "TABLE", "LIST");
                case "activity" -> request.activity();
                default -> request.ofTable(path);
            }
        });
    }

    private Json tables() {
        return new Json()
                .put(
                        "tables",
                        parts.tables().tables().stream()
                                .map(listed -> new Json()
                                        .put("name", listed.table().name())
                                        .put("state", TableOptions.word(listed.state()))
                                        .put("options", TableOptions.of(listed.table()))
                                        .put(
                                                "leaderless",
                                                listed.table().quorum().isPresent())
                                        .put(
                                                "ranged",
                                                listed.table().placement().isRanged()))
                                .toList());
    }

    /// One request, whose answer is sent when all its sections are there.
    private final class Request {
        private final Viewer viewer;
        private final CompletableFuture<Answer> answer;
        private final Json body = new Json();
        private int awaitedCount;

        Request(Viewer viewer, CompletableFuture<Answer> answer) {
            this.viewer = viewer;
            this.answer = answer;
        }

        /// No request to the console ends the node.
        void guarded(Runnable step) {
            try {
                step.run();
            } catch (RuntimeException bug) {
                answer.completeExceptionally(bug);
            }
        }

        void end(Json whole) {
            answer.complete(new Answer(HttpURLConnection.HTTP_OK, whole));
        }

        void ifAllowed(Runnable step, String... command) {
            viewer.whyNot(command)
                    .ifPresentOrElse(why -> answer.complete(Answer.error(HttpURLConnection.HTTP_FORBIDDEN, why)), step);
        }

        /// Asks for a part of the answer.
        private <T> void gather(
                String name, Duration fresh, Latest.Question<T> question, Consumer<Latest.Known<T>> shown) {
            awaitedCount++;
            latest.get(
                    name,
                    fresh,
                    question,
                    known -> guarded(() -> {
                        shown.accept(known);
                        if (--awaitedCount == 0) end(body);
                    }));
        }

        private void withSurvey(Runnable then) {
            this.<Boolean>gather(
                    "survey", QUICK, (answered, _) -> survey.ask(() -> answered.accept(true)), _ -> then.run());
        }

        void surveyed(Supplier<Json> whole) {
            withSurvey(() -> end(whole.get()));
        }

        /// Adds the reply to a command as a section, if the user may send it.
        private void command(String section, Duration fresh, String... words) {
            Optional<String> denial = viewer.whyNot(words);
            if (denial.isPresent()) {
                withhold(section, denial.get());
                return;
            }
            this.<Object>gather(
                    String.join(" ", words),
                    fresh,
                    (answered, failed) -> Errand.run(viewer.shard(), parts.env(), Viewer.request(words), reply -> {
                        if (reply instanceof Reply.Error(String text)) failed.accept(text);
                        else answered.accept(Json.of(reply));
                    }),
                    known -> body.put(section, known.section(value -> value)));
        }

        private void withhold(String section, String why) {
            body.put(section, Latest.Known.withheld(why).section(value -> value));
        }

        void activity() {
            command("transactions", SLOW, "TRANSACTIONS");
            command("locks", LOCKS, "LOCKS");
            Optional<String> denial = viewer.whyNot("SLOWLOG", "GET");
            if (denial.isEmpty()) survey.wantSlow();
            withSurvey(() -> denial.ifPresentOrElse(
                    why -> withhold("slow-requests", why),
                    () -> body.put(
                            "slow-requests",
                            new Latest.Known<>(Optional.of(slowRequests()), 0, Optional.empty())
                                    .section(value -> value))));
        }

        void ofTable(List<String> path) {
            String part = path.size() == 3 ? path.getLast() : "";
            if (path.size() < 2
                    || path.size() > 3
                    || !path.getFirst().equals("tables")
                    || !List.of("", "partitions", "losses").contains(part)) {
                answer.complete(
                        Answer.error(
                                HttpURLConnection.HTTP_NOT_FOUND,
                                "there are overview, history, activity, tables, tables/NAME, tables/NAME/partitions and tables/NAME/losses"));
                return;
            }
            String name = path.get(1);
            ifAllowed(
                    () -> {
                        Table table = parts.tables().tables().stream()
                                .map(TableCatalog.Listed::table)
                                .filter(its -> its.name().equals(name))
                                .findFirst()
                                .orElse(null);
                        if (table == null)
                            answer.complete(
                                    Answer.error(HttpURLConnection.HTTP_NOT_FOUND, "there is no table '" + name + "'"));
                        else if (part.equals("partitions")) partitions(name);
                        else if (part.equals("losses")) losses(table);
                        else figures(table);
                    },
                    "TABLE",
                    part.equals("partitions") ? "PARTITIONS" : "EXPLAIN",
                    name);
        }

        private void figures(Table table) {
            this.<Measured>gather(
                    "measured " + table.name(),
                    SLOW,
                    (answered, _) -> parts.tables().measure(table.name(), answered),
                    known -> {
                        // The promise needs no other node.
                        Measured measured =
                                known.value().orElseGet(() -> new Measured(new TableFigures(), 0, 0, List.of()));
                        TableSetting setting = parts.tables().setting();
                        body.put("explanation", TableExplanation.of(table, setting, measured.shownTo(viewer::mayRead)))
                                .put("measured", known.section(TableViews::measured));
                    });
            withSurvey(() -> body.put("use", overview.useOf(table.name())));
            command("watermark", WATERMARK, "WATERMARK", table.name());
        }

        private void losses(Table table) {
            command("losses", SLOW, table.quorum().isPresent() ? "DISCARDED" : "LOST", table.name());
            if (awaitedCount == 0) end(body);
        }

        private void partitions(String table) {
            this.<Distribution.View>gather(
                    "partitions " + table,
                    QUICK,
                    (answered, _) -> parts.tables().distribution().survey(table, answered),
                    known -> {
                        Map<String, Long> lags = new HashMap<>();
                        for (NodeReport.Lag lag : overview.lags())
                            lags.merge(PartitionId.of(lag.partition()).toString(), lag.entries(), Math::max);
                        body.put("partitions", known.section(view -> TableViews.partitions(view, lags)))
                                .put(
                                        "not-heard",
                                        known.value()
                                                .map(Distribution.View::unheard)
                                                .orElse(List.of()));
                        viewer.whyNot("TABLE", "HOTKEYS", table)
                                .ifPresentOrElse(
                                        why -> withhold("hot-keys", why),
                                        () -> body.put("hot-keys", known.section(TableViews::hotKeys)));
                        viewer.whyNot("TABLE", "MOVES")
                                .ifPresentOrElse(
                                        why -> withhold("moves", why),
                                        () -> body.put("moves", known.section(TableViews::moves)));
                    });
            withSurvey(() -> {});
        }
    }

    /// The newest slow requests of all nodes.
    private List<Json> slowRequests() {
        return survey.all().entrySet().stream()
                .flatMap(node -> node.getValue().report().slow().stream().map(slow -> Map.entry(node.getKey(), slow)))
                .sorted(Comparator.comparingLong(each -> -each.getValue().millis()))
                .limit(SLOW_REQUESTS_MAX)
                .map(each -> new Json()
                        .put("node", overview.nameOf(each.getKey()))
                        .put("time-ms", each.getValue().millis())
                        .put("duration-ms", (double) each.getValue().micros() / 1_000)
                        .put("request", each.getValue().request())
                        .put("client", each.getValue().client()))
                .toList();
    }
}
