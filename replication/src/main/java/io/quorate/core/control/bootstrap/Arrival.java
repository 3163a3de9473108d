package io.quorate.core.control.bootstrap;

import io.quorate.core.control.metadata.Change;
import io.quorate.core.control.metadata.LayoutPolicy;
import io.quorate.core.control.metadata.Metadata;
import io.quorate.core.control.metadata.Newcomer;
import io.quorate.core.control.metadata.RefusedException;
import io.quorate.core.control.placement.FrontEnds;
import io.quorate.core.identity.NodeId;
import io.quorate.core.membership.Membership;
import io.quorate.core.partition.Partitioning;
import io.quorate.core.table.Division;
import io.quorate.core.table.Preset;
import io.quorate.core.table.Table;
import io.quorate.core.table.TableName;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.IntSupplier;
import java.util.random.RandomGenerator;

/// Brings a node with an empty or single-node folder into a cluster: one that it forms with the other nodes of its
/// list, or one that they belong to already. [Formation] decides. Each step is durable before other nodes learn of it.
public final class Arrival {
    /// The surroundings of an arrival. Only answers follow after [#arrived] or [#refused].
    public interface Env {
        /// Stores the node's standing in its folder. Blocks until it is durable, since the node serves no
        /// requests yet.
        ///
        /// @return the reason of a failure; empty on success
        Optional<String> keep(Standing standing);

        /// Changes the introduction that other nodes receive.
        void introduce(Introduction self);

        /// The latest introductions of the nodes that this one is connected with.
        List<Introduction> heard();

        void send(NodeId to, byte[] frame);

        /// The node belongs to a cluster, and its folder says so.
        void arrived(Standing standing);

        /// The node cannot continue; an operator has to act on the reason.
        void refused(String reason);
    }

    /// Reads the description of a backup. Blocks.
    @FunctionalInterface
    public interface BackupReader {
        /// @throws IllegalArgumentException with the reason, if no cluster can begin with the backup
        Backup read(String source);
    }

    /// A backup of a cluster.
    ///
    /// @param metadata that of its cluster
    public record Backup(long id, Metadata metadata) {}

    private record Restore(String source, BackupReader reader) {}

    private final Newcomer newcomer;
    private final List<String> list;
    private final Partitioning partitioning;
    private LayoutPolicy policy = LayoutPolicy.SPREAD;
    private final Division division;
    private final Optional<List<Table>> tables;
    private final RandomGenerator random;
    private final Env env;

    /// Answers of the cluster's nodes about its formation.
    private final SortedMap<NodeId, ArrivalMessage.Told> told = new TreeMap<>();

    private Optional<IntSupplier> founderCount = Optional.empty();
    private Optional<Restore> restore = Optional.empty();
    private Standing standing;
    private String waitsFor = "";
    private boolean isOver;

    /// @param standing current content of the folder
    /// @param newcomer how the node introduces itself
    /// @param list peer addresses of the nodes that should form the cluster
    /// @param partitioning partitioning of the cluster, if this node forms it
    /// @param division that of the table `default` then; a cluster that brings its data in one partition keeps it
    ///     so
    /// @param tables tables of the single-node data in the folder; empty if there is no such data
    /// @param random draws the cluster's id
    public Arrival(
            Standing standing,
            Newcomer newcomer,
            List<String> list,
            Partitioning partitioning,
            Division division,
            Optional<List<Table>> tables,
            RandomGenerator random,
            Env env) {
        this.standing = standing;
        isOver = standing.cluster().isPresent();
        this.newcomer = newcomer;
        this.list = List.copyOf(list);
        this.partitioning = partitioning;
        this.division = division;
        this.tables = tables;
        this.random = random;
        this.env = env;
    }

    /// Sets the policy of the cluster, if this node forms it.
    public void beginWith(LayoutPolicy initial) {
        policy = initial;
    }

    /// Has a new cluster begin with a backup. A cluster that exists is joined as usual.
    public void restoreFrom(String source, BackupReader reader) {
        restore = Optional.of(new Restore(source, reader));
    }

    /// Takes the list for names with many addresses.
    ///
    /// @param count the least number of founders at any time; 0 if this node is only to join
    public void expect(IntSupplier count) {
        founderCount = Optional.of(count);
    }

    /// The node's current introduction.
    public Introduction introduction() {
        return new Introduction(
                newcomer,
                list,
                standing.state(tables.isPresent()),
                restore.map(Restore::source).orElse(""));
    }

    /// The condition that the node waits for, in words; empty while it is unknown.
    public String waitsFor() {
        return waitsFor;
    }

    /// Takes the next step. To be called a few times a second, and after each message.
    public void tick() {
        if (isOver) return;
        if (restore.isPresent() && tables.isPresent()) {
            refuse("restore needs an empty data folder, and this one holds single-node data: give another with --data");
            return;
        }
        Formation.Step step = founderCount.isPresent()
                ? Formation.next(introduction(), env.heard(), founderCount.get().getAsInt())
                : Formation.next(introduction(), env.heard());
        switch (step) {
            case Formation.Step.Wait(String reason) -> waitsFor = reason;
            case Formation.Step.Promise(NodeId former) -> {
                if (keep(standing.pledgedTo(former))) env.introduce(introduction());
            }
            case Formation.Step.Form(List<Newcomer> founders) -> form(founders);
            case Formation.Step.Join(long clusterId, List<NodeId> through) -> join(clusterId, through);
            case Formation.Step.Refuse(String reason) -> refuse(reason);
        }
    }

    /// Takes the answer of a node in the cluster. A node that has arrived, and still fetches its data, answers.
    public void receive(NodeId from, ArrivalMessage message) {
        if (message instanceof ArrivalMessage.Asked)
            standing.cluster()
                    .ifPresent(its -> env.send(from, new ArrivalMessage.Told(its.founding(), its.seed()).encode()));
        // Members of the cluster may already send messages that this node cannot use yet; they send them again.
        if (!(message instanceof ArrivalMessage.Told answer)) return;
        told.put(from, answer);
        tick();
    }

    private void form(List<Newcomer> founders) {
        long clusterId = random.nextLong(1, Long.MAX_VALUE);
        Change.Formed formed;
        try {
            RefusedException.unless(
                    founders.size() <= Membership.MEMBERS_MAX,
                    founders.size() + " nodes (must be at most " + Membership.MEMBERS_MAX + ")");
            formed = formed(clusterId, founders).beginningWith(policy);
        } catch (RefusedException shortage) {
            refuse("no cluster was formed: " + shortage.reason());
            return;
        }
        Optional<Seed> seed = Optional.empty();
        if (restore.isPresent()) {
            String source = restore.get().source();
            try {
                Backup backup = restore.get().reader().read(source);
                FrontEnds.unlessEnoughRemain(
                        founders, backup.metadata().tables().all());
                seed = Optional.of(Seed.of(source, backup.id(), backup.metadata(), formed));
            } catch (IllegalArgumentException | RefusedException unusable) {
                refuse("no cluster was formed from " + source + ": " + unusable.getMessage());
                return;
            }
        }
        settle(new Standing.Belonging(clusterId, Optional.of(formed), List.of(), seed));
    }

    private Change.Formed formed(long clusterId, List<Newcomer> wished) {
        Table usual = Preset.STRONG.table(TableName.DEFAULT).with(division);
        FrontEnds.unlessEnoughRemain(wished, List.of(usual));
        tables.ifPresent(own -> FrontEnds.unlessEnoughRemain(wished, own));

        // The founder with the data becomes a front end later.
        List<Newcomer> founders = wished.stream()
                .map(its ->
                        tables.isPresent() && its.process().node().equals(standing.node()) ? its.holdingData() : its)
                .toList();
        if (tables.isEmpty()) return Founding.formed(clusterId, partitioning, founders, usual);
        SortedMap<String, Table> others = new TreeMap<>();
        for (Table table : tables.get()) others.put(table.name(), table);
        // The data may come from a backup of another cluster, in which `default` had other options.
        Table former = others.remove(TableName.DEFAULT);
        Table first = former == null ? usual : division == Division.ONE ? former.with(division) : former;
        return Founding.formed(clusterId, partitioning, founders, first, standing.node(), List.copyOf(others.values()));
    }

    /// Joins a cluster that exists. If this node is one of its founders, it must know how the cluster was formed.
    private void join(long clusterId, List<NodeId> through) {
        Optional<ArrivalMessage.Told> answer = told.values().stream()
                .filter(each -> each.founding()
                        .filter(its -> its.clusterId() == clusterId)
                        .isPresent())
                .findFirst();
        Optional<Change.Formed> formed = answer.flatMap(ArrivalMessage.Told::founding);
        if (formed.filter(this::isFounder).isPresent()) {
            settle(new Standing.Belonging(
                    clusterId, formed, List.of(), answer.orElseThrow().seed()));
        } else if (formed.isPresent() || told.keySet().containsAll(through)) {
            settle(new Standing.Belonging(clusterId, Optional.empty(), through));
        } else {
            waitsFor = "asks how cluster " + Long.toHexString(clusterId) + " was formed";
            for (NodeId node : through) env.send(node, new ArrivalMessage.Asked().encode());
        }
    }

    private boolean isFounder(Change.Formed formed) {
        return formed.founders().stream().anyMatch(each -> each.process().node().equals(standing.node()));
    }

    private void settle(Standing.Belonging belonging) {
        if (!keep(standing.belonging(belonging))) return;
        isOver = true;
        env.introduce(introduction());
        env.arrived(standing);
    }

    private boolean keep(Standing next) {
        Optional<String> failure = env.keep(next);
        failure.ifPresentOrElse(this::refuse, () -> standing = next);
        return failure.isEmpty();
    }

    private void refuse(String reason) {
        isOver = true;
        env.refused(reason);
    }
}
