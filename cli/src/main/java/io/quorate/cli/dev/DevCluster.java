package io.quorate.cli.dev;

import io.quorate.cli.cluster.NodeLauncher;
import io.quorate.cli.status.Access;
import io.quorate.cli.status.AdminPort;
import io.quorate.cli.status.ClientPort;
import io.quorate.cli.status.ClusterReport;
import io.quorate.cli.terminal.CommandName;
import io.quorate.core.control.metadata.Metadata;
import io.quorate.core.report.TextTable;
import io.quorate.core.table.TableOptions;
import io.quorate.server.process.ChildProcess;
import java.io.IOException;
import java.io.PrintWriter;
import java.net.ConnectException;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The nodes of a cluster, as child processes of this one.
final class DevCluster implements Control.Requests, AutoCloseable {
    /// Far longer than a start takes, even on a busy machine.
    private static final Duration RESTART_WITHIN = Duration.ofMinutes(2);
    /// Time after which the user is told what the start waits for.
    private static final Duration TELL_AFTER = Duration.ofSeconds(8);

    private static final long POLL_MILLIS = 50;
    private static final int DISTANCE_STEP_MILLIS = 100;
    /// Time for a node to hand over and to make a checkpoint; a node that takes longer hangs.
    private static final Duration STOP_WITHIN = Duration.ofSeconds(15);

    /// The state of a node's process.
    enum Condition {
        RUNNING,
        PAUSED,
        KILLED
    }

    private final Plan plan;
    /// Further options for all nodes.
    private final List<String> options;

    private final AdminToken token;
    private final Optional<DevTls> tls;
    private final Access access;
    private final PrintWriter out;
    private final Map<String, Place> places = new LinkedHashMap<>();
    /// The latest process of each node.
    private final Map<String, ChildProcess> processes = new LinkedHashMap<>();
    /// Null without `--chaos`.
    private final @Nullable LinkFaults faults;
    /// Null without `--chaos`, and before the cluster is ready.
    private volatile @Nullable Lab lab;

    /// When each node's process was started.
    private final Map<String, Long> startedNanos = new HashMap<>();

    private boolean isReady;
    private boolean isClosed;

    /// @param mayHaveFaults whether faults between the nodes are allowed
    /// @param options further options for all nodes
    DevCluster(
            Plan plan,
            Optional<DevTls> tls,
            boolean mayHaveFaults,
            List<String> options,
            AdminToken token,
            PrintWriter out) {
        this.token = token;
        this.options = options;
        this.plan = plan;
        this.tls = tls;
        access = new Access(
                "", "", tls.flatMap(its -> DevTls.context(its.folder().path().toString())));
        this.out = out;
        for (Place place : plan.places()) places.put(place.name(), place);
        faults = mayHaveFaults
                ? new LinkFaults(places.keySet(), name -> plan.regionOf(Objects.requireNonNull(places.get(name))))
                : null;
    }

    /// Starts all nodes, and waits until they serve and every partition has a leader. No time is too long: on a
    /// busy machine, or with much data to replay or restore, the nodes get there in the end.
    ///
    /// @throws DevException if a node ends before that
    void start() throws IOException, InterruptedException {
        for (Place place : places.values()) start(place);
        await(ChronoUnit.FOREVER.getDuration(), () -> {
            List<String> waiting = whyNotReady(places.values());
            return waiting.isEmpty() ? whyNotLed() : waiting;
        });
        moveApart();
        if (faults != null) lab = new Lab(this, faults, plan.places());
        synchronized (this) {
            isReady = true;
        }
    }

    /// Moves the regions apart in steps: nodes take faults only once they serve, and would take one large step for a
    /// failure.
    private void moveApart() throws IOException, InterruptedException {
        int millis = plan.spacing().distanceMillis();
        for (int reached = 0; reached < millis; ) {
            reached = Math.min(millis, reached + DISTANCE_STEP_MILLIS);
            faults().distance(reached);
            for (Place place : places.values()) tellFaults(place);
            TimeUnit.SECONDS.sleep(1); // in which the nodes measure it
        }
    }

    private synchronized void start(Place place) throws IOException {
        if (isClosed) throw new DevException("dev is stopping");
        List<String> all = place.options(plan.places(), plan.folder());
        plan.division().ifPresent(its -> all.add("--partition=" + TableOptions.word(its)));
        if (!plan.regionOf(place).isEmpty()) all.add("--region=" + plan.regionOf(place));
        tls.ifPresent(its -> all.addAll(its.options(place)));
        if (faults != null) all.add("--set=peer-faults=yes");
        all.add(token.option());
        all.addAll(options);
        startedNanos.put(place.name(), System.nanoTime());
        var process =
                ChildProcess.start(place.name(), NodeLauncher.oneOf(places.size(), all), place.log(plan.folder()));
        processes.put(place.name(), process);
        process.whenEndedByItself(() -> tellOfEnd(place, process));
    }

    private synchronized void tellOfEnd(Place place, ChildProcess ended) {
        if (isClosed || !isReady) return; // the method that waits for the node reports its end
        say(place.name() + " has ended by itself, with status " + ended.exitStatus() + "; the end of its log:\n  "
                + String.join("\n  ", ended.lastLines()));
    }

    /// Prints a text in the terminal of `dev`, and returns it.
    private synchronized String say(String text) {
        out.println(text);
        out.flush();
        return text;
    }

    // ---- Waiting ----

    /// A condition to wait for.
    private interface Goal {
        /// @return the reasons why it is not met; empty if it is
        List<String> lacks() throws IOException;
    }

    private void await(Duration patience, Goal condition) throws IOException, InterruptedException {
        long began = System.nanoTime();
        long nextTellNanos = TELL_AFTER.toNanos();
        List<String> waiting = condition.lacks();
        while (!waiting.isEmpty()) {
            long passed = System.nanoTime() - began;
            if (Duration.ofNanos(passed).compareTo(patience) > 0) {
                throw new DevException("not ready after " + patience.toSeconds() + " s: " + String.join("; ", waiting)
                        + " (the nodes go on; their logs are in " + plan.folder() + ")");
            }
            if (passed > nextTellNanos) {
                say("waiting for " + String.join("; ", waiting));
                nextTellNanos += TELL_AFTER.toNanos();
            }
            TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
            waiting = condition.lacks();
        }
    }

    /// The partitions without a serving leader. Nodes are ready as soon as the leaders are assigned, but each leader
    /// must first ask a majority whether it still leads.
    private List<String> whyNotLed() {
        long led = 0;
        long all = 0;
        for (Place place : places.values()) {
            try {
                ClusterReport said = ClusterReport.ask(admin(place));
                led += said.ledHere();
                all = Math.max(all, said.partitions().size());
            } catch (IOException silent) {
                return List.of(place.name() + " (no answer)");
            }
        }
        return led < all ? List.of("leaders of " + (all - led) + " partitions") : List.of();
    }

    private List<String> whyNotReady(Collection<Place> wanted) throws IOException {
        List<String> waiting = new ArrayList<>();
        for (Place place : wanted) {
            if (condition(place) == Condition.KILLED) throw notStarted(place);
            try {
                admin(place).whyNotServing().ifPresent(why -> waiting.add(place.name() + " (" + why + ")"));
            } catch (IOException silent) {
                waiting.add(place.name() + " (starting)");
            }
        }
        return waiting;
    }

    private DevException notStarted(Place place) {
        List<String> lines = process(place).lastLines();
        return new DevException(
                place.name() + " did not start: " + (lines.isEmpty() ? "its log is empty" : lines.getLast()));
    }

    private AdminPort admin(Place place) {
        return token.at(place.admin());
    }

    ClientPort clients(Place place) {
        return new ClientPort("127.0.0.1", place.port(), access);
    }

    private synchronized ChildProcess process(Place place) {
        return Objects.requireNonNull(processes.get(place.name()));
    }

    // ---- What is asked in other terminals ----

    @Override
    public String answer(List<String> words) throws IOException, InterruptedException {
        synchronized (this) {
            if (!isReady) throw new DevException("the cluster is not ready yet");
        }
        List<String> rest = words.subList(1, words.size());
        return switch (words.getFirst()) {
            case "folder" -> plan.folder().toString();
            case "status" -> table();
            case "ports" -> ports();
            case "certs" -> tls.map(its -> its.folder().path().toString()).orElse(DevTls.NONE);
            case "where" -> where(rest.getFirst());
            case "kill" -> each(rest, this::kill);
            case "pause" -> each(rest, this::pause);
            case "resume" -> each(rest, this::resume);
            case "restart" -> each(rest, this::restart);
            case "partition" -> change(faults().partition(withNodes(rest)));
            case "slow" -> change(faults().slow(rest));
            case "drop" -> change(faults().drop(rest));
            case "clock" -> change(faults().clock(rest));
            case "heal" -> change(faults().heal());
            case "lab" -> lab().answer(String.join(" ", rest));
            default -> throw new DevException("'" + words.getFirst() + "' is not a command of the running dev");
        };
    }

    /// The words with the nodes of each region in the place of its name.
    private List<String> withNodes(List<String> words) {
        return words.stream()
                .flatMap(word -> Stream.of(word.splitWithDelimiters("[/, ]", -1)))
                .filter(word -> !word.isBlank())
                .flatMap(word -> plan.spacing().regions().contains(word)
                        ? places.values().stream()
                                .filter(place -> plan.regionOf(place).equals(word))
                                .map(Place::name)
                        : Stream.of(word))
                .toList();
    }

    private interface Action {
        String on(Place place) throws IOException;
    }

    private String each(List<String> words, Action action) throws IOException {
        List<Place> named = new ArrayList<>();
        for (String name : withNodes(words)) {
            Place place = places.get(name);
            if (place == null)
                throw new DevException("no node " + name + " (there are " + String.join(", ", places.keySet()) + ")");
            named.add(place);
        }
        List<String> said = new ArrayList<>();
        for (Place place : named) said.add(action.on(place));
        return say(String.join("\n", said));
    }

    private ChildProcess alive(Place place) throws DevException {
        if (condition(place) != Condition.KILLED) return process(place);
        throw new DevException(place.name() + " is not running: " + CommandName.typed() + " dev restart " + place.name()
                + " starts it");
    }

    private String kill(Place place) throws IOException {
        alive(place).kill();
        return place.name() + " killed";
    }

    private String pause(Place place) throws IOException {
        alive(place).pause();
        return place.name() + " paused";
    }

    private String resume(Place place) throws IOException {
        alive(place).resume();
        if (faults != null) tellFaults(place);
        return place.name() + " goes on";
    }

    private String restart(Place place) throws IOException {
        ChildProcess process = process(place);
        boolean wasAlive = process.isAlive();
        if (wasAlive) {
            process.terminate();
            process.awaitEnd(STOP_WITHIN);
        }
        start(place);
        if (faults != null && !faults.isHealed()) tellFaultsOnceItServes(place);
        return place.name() + (wasAlive ? " restarted" : " started");
    }

    // ---- Faults between nodes ----

    private Lab lab() throws DevException {
        faults();
        return Objects.requireNonNull(lab);
    }

    private LinkFaults faults() throws DevException {
        if (faults != null) return faults;
        throw new DevException("this cluster does not allow faults between its nodes: " + CommandName.typed()
                + " dev --chaos starts one that does");
    }

    /// Sends the changed faults to the nodes.
    String change(String said) throws IOException {
        for (Place place : places.values()) {
            // A paused node is told when it resumes, and a stopped one when it runs again.
            if (condition(place) != Condition.RUNNING) continue;
            try {
                tellFaults(place);
            } catch (ConnectException starting) {
                tellFaultsOnceItServes(place);
            }
        }
        return say(said);
    }

    private void tellFaults(Place place) throws IOException {
        AdminPort.Answer answer = admin(place).post("/faults", faults().linesOf(place.name()));
        if (!answer.isOk())
            throw new DevException(place.name() + ": " + answer.body().strip());
    }

    /// Returns at once. Meanwhile the other nodes keep the links cut.
    private void tellFaultsOnceItServes(Place place) {
        Thread.ofVirtual().name("faults").start(() -> {
            try {
                await(RESTART_WITHIN, () -> whyNotReady(List.of(place)));
                tellFaults(place);
            } catch (IOException failure) {
                System.err.println("quorate dev: " + place.name() + " has no faults: " + failure.getMessage());
            } catch (InterruptedException interrupted) {
                Thread.currentThread().interrupt();
            }
        });
    }

    private String ports() {
        return places.values().stream()
                .map(place -> place.name() + " " + place.port() + " " + place.admin())
                .collect(Collectors.joining("\n"));
    }

    // ---- What there is to see ----

    Condition condition(Place place) {
        ChildProcess process = process(place);
        if (!process.isAlive()) return Condition.KILLED;
        return process.isPaused() ? Condition.PAUSED : Condition.RUNNING;
    }

    /// The running nodes, best first for a view of the whole: those that reach most others, and have run longest.
    synchronized List<Place> best() {
        List<Place> running = places.values().stream()
                .filter(place -> condition(place) == Condition.RUNNING)
                .toList();
        List<String> names = running.stream().map(Place::name).toList();
        LinkFaults links = faults;
        return running.stream()
                .sorted(Comparator.<Place>comparingLong(
                                place -> links == null ? 0 : -links.reachCount(place.name(), names))
                        .thenComparingLong(place -> startedNanos.getOrDefault(place.name(), 0L)))
                .toList();
    }

    /// The nodes, one in each line.
    String table() {
        var table = new TextTable(
                "node", tls.isPresent() ? "tls" : "plain", "direct", "admin", "zone", "process", "leads", "log");
        for (Place place : places.values()) {
            table.add(
                    place.name(),
                    place.port(),
                    place.direct(),
                    place.admin(),
                    (plan.regionOf(place).isEmpty() ? "" : plan.regionOf(place) + "/") + place.zone(),
                    state(place),
                    leads(place),
                    place.log(plan.folder()));
        }
        String between = faults == null ? "" : faults.toString();
        return between.isEmpty() ? table.toString() : table + "\n" + between;
    }

    /// The nodes with replicas of a key, from the newest metadata that any node has.
    private String where(String key) throws DevException {
        Metadata newest = null;
        for (Place place : places.values()) {
            if (condition(place) != Condition.RUNNING) continue;
            try {
                Metadata said = clients(place).layout().metadata();
                if (newest == null || said.index() > newest.index()) newest = said;
            } catch (IOException silent) {
                // Another node can answer.
            }
        }
        if (newest == null) throw new DevException("no node answers");
        return KeyHome.describe(newest, key);
    }

    private String state(Place place) {
        ChildProcess process = process(place);
        if (!process.isAlive()) return "none";
        return (process.isPaused() ? "paused " : "") + process.pid();
    }

    private String leads(Place place) {
        if (condition(place) != Condition.RUNNING) return "?";
        try {
            return Long.toString(ClusterReport.ask(admin(place)).ledHere());
        } catch (IOException silent) {
            return "?";
        }
    }

    // ---- The end ----

    /// Stops all nodes, and waits until they have ended.
    @Override
    public void close() {
        List<ChildProcess> all;
        synchronized (this) {
            isClosed = true;
            all = List.copyOf(processes.values());
        }
        for (ChildProcess process : all) process.terminate();
        for (ChildProcess process : all) process.awaitEnd(STOP_WITHIN);
    }
}
