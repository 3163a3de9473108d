package io.quorate.core.node.admin;

import io.quorate.core.control.metadata.Change;
import io.quorate.core.control.metadata.Metadata;
import io.quorate.core.control.metadata.Ring;
import io.quorate.core.control.metadata.TableEntry;
import io.quorate.core.control.metadata.TableEntry.Phase;
import io.quorate.core.control.placement.Outage;
import io.quorate.core.identity.NodeId;
import io.quorate.core.node.diagnostics.DiscardSurvey;
import io.quorate.core.node.diagnostics.FigureSurvey;
import io.quorate.core.node.diagnostics.LossSurvey;
import io.quorate.core.node.transport.NodeEnv;
import io.quorate.core.rule.Rules;
import io.quorate.core.table.Definition;
import io.quorate.core.table.Distribution;
import io.quorate.core.table.Geography;
import io.quorate.core.table.Measured;
import io.quorate.core.table.Table;
import io.quorate.core.table.TableCatalog;
import io.quorate.core.table.TableFigures;
import io.quorate.core.table.TableName;
import io.quorate.core.table.TableSetting;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// The cluster's tables as this node knows them, and the definitions that its clients wait for.
///
/// A definition is proposed repeatedly until the metadata shows that it has begun. The client gets its reply once the
/// outcome is in the metadata of every node that is up, because it may ask any of them next.
public final class TableRequests implements TableCatalog {
    /// Most definitions that wait at the same time: they are made by people.
    private static final int WAITING_MAX = 64;
    /// Time limit for a client: enough for several failovers, and for a scan of many keys.
    private static final long PATIENCE_NANOS = 60_000_000_000L;

    /// Time for which a forced drop waits for partitions without a majority: longer than a restart, or a brief cut.
    private static final long FORCE_NANOS = 15_000_000_000L;

    private final Supplier<Metadata> metadata;
    private final Predicate<NodeId> isAlive;
    private final MetadataReach reach;
    private final Consumer<Change> proposer;
    private final LossSurvey losses;
    private final DiscardSurvey discards;
    private final FigureSurvey figures;
    private final RandomGenerator random;
    private final NodeEnv env;
    private final List<Waiting> waiting = new ArrayList<>();
    private @Nullable Distribution distribution;
    private BiConsumer<Table, Consumer<Optional<Geography>>> locator = TableCatalog.super::locate;
    private Supplier<Optional<String>> moveRefusal = Optional::empty;

    /// A definition, and the client that waits for it.
    private static final class Waiting {
        final Definition definition;
        /// Random number that identifies this request in the metadata: another client may ask for the same
        /// definition.
        final long wish;
        final Consumer<Outcome> then;
        long untilNanos;
        /// Version of the table that the request refers to; 0 if there was none. The request may be sent more
        /// than once, but must not affect a table that has replaced this one.
        final long known;
        /// True if that table was not open yet, so that dropping it only ends its creation.
        final boolean isAboutCreation;
        /// Index of the last metadata that was examined.
        long seenIndex;
        /// True if this node has missed changes of the metadata, because a snapshot contained them.
        boolean hasMissed;
        /// Version under which the definition is carried out; 0 before it has begun.
        long version;
        /// The last time at which a forced drop was not blocked by an outage.
        long unblockedNanos;
        /// True if this node has asked to drop the table without its silent partitions.
        boolean isAbandoning;
        /// The entry of the table while it relocates, as it was last seen. Each step of it restarts the time limit.
        @Nullable
        TableEntry relocating;

        /// The outcome; null until it is decided.
        @Nullable
        Outcome outcome;
        /// Index of the metadata that shows the outcome.
        long decidedIndex;

        Waiting(Definition definition, long wish, Metadata now, Consumer<Outcome> then, long untilNanos) {
            this.definition = definition;
            this.wish = wish;
            this.then = then;
            this.untilNanos = untilNanos;
            unblockedNanos = untilNanos - PATIENCE_NANOS;
            Optional<TableEntry> table = now.tables().find(definition.name());
            known = table.map(TableEntry::version).orElse(0L);
            isAboutCreation =
                    table.map(TableEntry::phase).filter(Phase.OPENING::equals).isPresent();
            seenIndex = now.index();
        }

        void look(Metadata now) {
            hasMissed |= now.index() > seenIndex + 1;
            seenIndex = now.index();
        }

        Change change(Metadata now) {
            return switch (definition) {
                case Definition.Created(Table table) -> new Change.TableCreated(table, now.index(), wish);
                case Definition.Adopted(Table table) -> new Change.TableAdopted(table, now.index(), wish);
                case Definition.Altered(Table table) -> new Change.TableAltered(table, known, wish);
                case Definition.Dropped(String name, boolean isForced) ->
                    new Change.TableDropped(name, isForced, known, wish);
            };
        }
    }

    /// @param metadata the newest metadata that this node knows
    /// @param isAlive whether this node considers a node, which may be itself, alive
    /// @param reach tracks how far the metadata has reached the other nodes
    /// @param proposer proposes a change to the leader of `system`
    /// @param losses collects the lost writes of a table
    /// @param discards collects the writes that last write wins has thrown away
    /// @param figures collects the measured figures of a table
    public TableRequests(
            Supplier<Metadata> metadata,
            Predicate<NodeId> isAlive,
            MetadataReach reach,
            Consumer<Change> proposer,
            LossSurvey losses,
            DiscardSurvey discards,
            FigureSurvey figures,
            RandomGenerator random,
            NodeEnv env) {
        this.metadata = metadata;
        this.isAlive = isAlive;
        this.reach = reach;
        this.proposer = proposer;
        this.losses = losses;
        this.discards = discards;
        this.figures = figures;
        this.random = random;
        this.env = env;
    }

    // ---- Tables ----

    @Override
    public List<Listed> tables() {
        return metadata.get().tables().byName().values().stream()
                .map(entry -> new Listed(entry.table(), state(entry.phase())))
                .toList();
    }

    private static State state(Phase phase) {
        return switch (phase) {
            case OPENING -> State.OPENING;
            case OPEN -> State.OPEN;
            case ALTERING, MOVING, RELOCATING -> State.ALTERING;
            case DROPPING, ERASING -> State.DROPPING;
        };
    }

    @Override
    public TableSetting setting() {
        return Ring.settingOf(metadata.get().members().takingPart())
                .with(metadata.get().members().pipelineOrder());
    }

    @Override
    public void locate(Table table, Consumer<Optional<Geography>> then) {
        locator.accept(table, then);
    }

    /// Sets the source of [#locate].
    public void locateWith(BiConsumer<Table, Consumer<Optional<Geography>>> source) {
        locator = source;
    }

    @Override
    public void measure(String table, Consumer<Measured> then) {
        figures.begin(
                table,
                (measured, unheard) -> losses.begin(table, lost -> {
                    List<String> names = unheard.stream().map(this::nameOf).toList();
                    SortedMap<String, Long> hints = new TreeMap<>();
                    measured.leaderless()
                            .ifPresent(its -> its.hints().forEach((node, count) -> hints.put(nameOf(node), count)));
                    then.accept(new Measured(measured, lost.writes().size(), lost.unlistedCount(), names, hints));
                }));
    }

    private String nameOf(NodeId node) {
        return metadata.get().members().nameOf(node);
    }

    @Override
    public void lost(String table, Consumer<Lost> then) {
        losses.begin(table, then);
    }

    @Override
    public void discarded(String table, Consumer<Discarded> then) {
        discards.begin(table, then);
    }

    // ---- Definitions ----

    @Override
    public void define(Definition definition, Consumer<Outcome> then) {
        Metadata now = metadata.get();
        var asked = new Waiting(definition, random.nextLong(), now, then, env.monotonicNanos() + PATIENCE_NANOS);
        Optional<String> refusal = refusal(asked, now);
        if (refusal.isPresent()) {
            env.schedule(0, () -> then.accept(new Outcome.Refused(refusal.get())));
            return;
        }
        waiting.add(asked);
        proposer.accept(asked.change(now));
    }

    @Override
    public Distribution distribution() {
        return Objects.requireNonNull(distribution);
    }

    public void distributeWith(Distribution its) {
        distribution = its;
    }

    /// Adds a source of this node's figures, which gets the name of a table.
    public void measureWith(BiConsumer<String, TableFigures> source) {
        figures.measureWith(source);
    }

    private Optional<String> refusal(Waiting asked, Metadata now) {
        if (waiting.size() >= WAITING_MAX) {
            return Optional.of(WAITING_MAX + " definitions of tables are waiting: try again later");
        }
        boolean isMove = now.apply(asked.change(now), Rules.ALL) instanceof Metadata.Outcome.Changed(Metadata begun)
                && begun.tables()
                        .find(asked.definition.name())
                        .flatMap(TableEntry::former)
                        .isPresent();
        return isMove ? moveRefusal.get() : refusalOf(asked, now);
    }

    @Override
    public void refuseMovesFor(Supplier<Optional<String>> reason) {
        moveRefusal = reason;
    }

    /// The reason why a definition cannot begin.
    private Optional<String> refusalOf(Waiting asked, Metadata now) {
        if (abandonment(asked, now).isPresent()) return Optional.empty();
        return now.apply(asked.change(now), Rules.ALL) instanceof Metadata.Outcome.Refused(String reason)
                ? Optional.of(reason)
                : Optional.empty();
    }

    /// The change that ends a forced drop whose table waits for partitions without a majority, be it for this
    /// definition or for an earlier one.
    private Optional<Change> abandonment(Waiting asked, Metadata now) {
        if (!(asked.definition instanceof Definition.Dropped(String name, boolean isForced)) || !isForced) {
            return Optional.empty();
        }
        return now.tables()
                .find(name)
                .filter(entry -> entry.version() == asked.known || entry.version() == asked.version)
                .filter(entry -> entry.phase() != Phase.OPENING && !name.equals(TableName.DEFAULT))
                .filter(new Outage(now, isAlive)::blocks)
                .map(entry -> new Change.TableAbandoned(name, entry.version()));
    }

    /// Examines the new metadata, or what another node has learned of it.
    public void changed() {
        for (Waiting each : List.copyOf(waiting)) {
            each.look(metadata.get());
            if (each.outcome == null) outcome(each).ifPresent(outcome -> decided(each, outcome));
            else endIfKnown(each, each.outcome);
        }
    }

    private void decided(Waiting it, Outcome outcome) {
        it.outcome = outcome;
        // A definition that has not begun leaves no trace that other nodes would have to know.
        it.decidedIndex = it.version == 0 ? 0 : metadata.get().index();
        reach.ask(it.decidedIndex);
        endIfKnown(it, outcome);
    }

    private void endIfKnown(Waiting it, Outcome outcome) {
        if (reach.missing(it.decidedIndex).isEmpty()) end(it, outcome);
    }

    /// Proposes definitions again that have not begun, asks again for nodes that lack an outcome, and gives up
    /// requests whose time is up.
    public void tick() {
        for (Waiting each : List.copyOf(waiting)) {
            if (env.monotonicNanos() > each.untilNanos) {
                end(each, new Outcome.Uncertain(late(each)));
            } else if (each.outcome != null) {
                reach.ask(each.decidedIndex);
                endIfKnown(each, each.outcome);
            } else {
                propose(each);
            }
        }
    }

    private void propose(Waiting it) {
        Optional<Change> abandonment = abandonment(it, metadata.get());
        if (abandonment.isEmpty()) {
            it.unblockedNanos = env.monotonicNanos();
            if (it.version == 0) proposer.accept(it.change(metadata.get()));
        } else if (env.monotonicNanos() - it.unblockedNanos > FORCE_NANOS) {
            it.isAbandoning = true;
            proposer.accept(abandonment.get());
        }
    }

    private String late(Waiting it) {
        String late = "table " + it.definition.name() + ": after " + PATIENCE_NANOS / 1_000_000_000 + " s";
        if (it.outcome == null && it.relocating != null)
            return late
                    + " without a finished move, its keys are still moving; the table serves, and the change goes on (see TABLE MOVES)";
        return it.outcome == null
                ? late + " the change is not complete; it may still take effect (see TABLE LIST)"
                        + new Outage(metadata.get(), isAlive)
                                .explanation()
                                .map(why -> "; " + why)
                                .orElse("")
                : late + " some nodes do not know the result yet that TABLE LIST shows here";
    }

    private void end(Waiting ended, Outcome outcome) {
        waiting.remove(ended);
        // The client may send its next request at once.
        env.schedule(0, () -> ended.then.accept(outcome));
    }

    // ---- Outcomes ----

    private Optional<Outcome> outcome(Waiting it) {
        Metadata now = metadata.get();
        Optional<TableEntry> entry = now.tables().find(it.definition.name());
        if (it.version == 0 && it.isAbandoning && entry.isEmpty()) it.version = it.known;
        if (it.version == 0) {
            Optional<TableEntry> begun = entry.filter(found -> found.wish() == it.wish);
            // A refusal here is final: repeated requests refer to metadata that has changed since.
            if (begun.isEmpty()) {
                if (it.isAboutCreation && entry.isEmpty()) {
                    it.version = it.known; // the reply waits until every node knows that the table is gone
                    return Optional.of(refused(it, Fate.creationEnded(it.definition.name())));
                }
                return refusalOf(it, now).map(why -> refused(it, why));
            }
            it.version = begun.get().version();
        }
        TableEntry relocating = entry.filter(its -> its.isRelocating() && its.version() == it.version)
                .orElse(null);
        if (relocating != null && !relocating.equals(it.relocating))
            it.untilNanos = env.monotonicNanos() + PATIENCE_NANOS;
        it.relocating = relocating;
        return Fate.of(it.definition, it.version, now.tables(), it.hasMissed);
    }

    private static Outcome refused(Waiting it, String why) {
        return it.hasMissed ? Fate.unknown(it.definition) : new Outcome.Refused(why);
    }
}
