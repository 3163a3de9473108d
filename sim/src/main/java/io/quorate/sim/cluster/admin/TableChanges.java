package io.quorate.sim.cluster.admin;

import io.quorate.core.command.Reply;
import io.quorate.core.control.metadata.TableEntry;
import io.quorate.core.control.metadata.Tables;
import io.quorate.core.table.Ack;
import io.quorate.core.table.Conflict;
import io.quorate.core.table.Definition;
import io.quorate.core.table.Division;
import io.quorate.core.table.Durability;
import io.quorate.core.table.LeaderProof;
import io.quorate.core.table.OnceTime;
import io.quorate.core.table.PlacementClass;
import io.quorate.core.table.ReadLevel;
import io.quorate.core.table.Replication;
import io.quorate.core.table.Table;
import io.quorate.core.table.TableCatalog;
import io.quorate.core.table.TableName;
import io.quorate.core.table.Zones;
import io.quorate.sim.cluster.harness.ClusterRun;
import io.quorate.sim.cluster.harness.ClusterWorkload;
import io.quorate.sim.cluster.node.Callers;
import io.quorate.sim.cluster.node.NodeProcess;
import io.quorate.sim.run.Chance;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;

/// Operators who create, alter and drop the same tables at the same time, also `default`. Checked:
///
/// - No table has the options of a refused request. The option `once` tells the requests apart.
/// - A table that nobody may have dropped exists once its creation is done.
/// - No table opens over a key of `default`.
public final class TableChanges implements ClusterWorkload {
    static final String REFUSED = "a change of a table is refused";

    /// The name of a table whose key is written to `default` first.
    private static final String TAKEN = "taken";

    private static final List<String> NAMES = List.of("x", "y");
    private static final long THINK_NANOS_MAX = 2_000_000_000;

    private static final int RIVAL_COUNT = 8;

    /// More requests than a node lets wait.
    private static final int FLOOD_COUNT = 70;

    private final ClusterRun<NodeProcess> run;
    private final Console console;
    private final Chance chance;
    private final Callers callers;
    private final List<Definition> unrefused = new ArrayList<>();
    private final Set<String> created = new TreeSet<>();
    private boolean isTaken;
    private long lastTag;

    public TableChanges(ClusterRun<NodeProcess> run, Console console) {
        this.run = run;
        this.console = console;
        chance = run.chance().split();
        callers = new Callers(run);
    }

    @Override
    public void begin() {
        console.repeat(THINK_NANOS_MAX, this::act);
        callers.repeat(THINK_NANOS_MAX, client -> {
            if (!isTaken) callers.ask(client, "SET " + TAKEN + ":key v", reply -> isTaken = reply.equals(Reply.OK));
        });
    }

    private void act(NodeProcess process) {
        String name = chance.oneOf(NAMES);
        switch (chance.below(8)) {
            case 0 -> define(process, new Definition.Dropped(TableName.DEFAULT, chance.oneIn(2)));
            case 1 -> {
                if (isTaken) define(process, new Definition.Created(table(TAKEN)));
            }
            case 2 -> {
                Definition repeated = any(name);
                for (int left = chance.oneIn(4) ? FLOOD_COUNT : 2; left > 0; left--) define(process, repeated);
            }
            case 3 -> defineUnaware(process, name);
            default -> {
                define(process, any(name));
                run.after(chance.between(0, 200_000_000), () -> defineAnywhere(name));
            }
        }
    }

    /// A node sees its definition begin, and then misses how it ends and what rivals do to the table.
    private void defineUnaware(NodeProcess process, String name) {
        Supplier<Optional<Long>> version =
                () -> process.node().metadata().tables().find(name).map(TableEntry::version);
        Optional<Long> before = version.get();
        define(process, any(name));
        console.when(() -> !version.get().equals(before), THINK_NANOS_MAX, () -> {
            console.hideMetadata(process.self().node(), THINK_NANOS_MAX);
            for (int left = RIVAL_COUNT; left > 0; left--) {
                run.after(chance.between(0, THINK_NANOS_MAX), () -> defineAnywhere(name));
            }
        });
    }

    private void defineAnywhere(String name) {
        console.any().filter(_ -> run.isOpen()).ifPresent(rival -> define(rival, any(name)));
    }

    private Definition any(String name) {
        return switch (chance.below(5)) {
            case 0, 1 -> new Definition.Created(table(name));
            case 2, 3 -> new Definition.Altered(table(name));
            default -> new Definition.Dropped(name, chance.oneIn(2));
        };
    }

    private Table table(String name) {
        var placement = new PlacementClass(chance.oneOf(List.of(3, 3, 5)), Zones.ANY);
        if (chance.oneIn(4)) {
            var quorum = new Replication.Quorum(2, 2, chance.oneOf(List.of(Conflict.values())), false);
            return new Table(name, quorum, Durability.FSYNC, placement);
        }
        OnceTime once = chance.oneIn(4) ? OnceTime.USUAL : new OnceTime(++lastTag);
        var log = new Replication.Log(Ack.MAJORITY, ReadLevel.LINEARIZABLE, LeaderProof.CONFIRMED, once);
        return new Table(name, log, Durability.FSYNC, chance.oneIn(4) ? placement.with(Division.ONE) : placement);
    }

    private void define(NodeProcess process, Definition definition) {
        unrefused.add(definition);
        console.<TableCatalog.Outcome>ask(
                process, (asked, then) -> asked.nextShard().node().tables().define(definition, then), outcome -> {
                    run.trace().add(outcome.toString());
                    if (outcome instanceof TableCatalog.Outcome.Refused) {
                        run.count(REFUSED);
                        // A drop that ends a creation is refused, because it has no keys to drop.
                        if (!(definition instanceof Definition.Dropped)) unrefused.remove(definition);
                    } else if (outcome instanceof TableCatalog.Outcome.Done) {
                        if (definition instanceof Definition.Created) created.add(definition.name());
                        if (!NAMES.contains(definition.name())) run.violate(definition + " is done");
                    }
                });
    }

    @Override
    public void check() {
        Tables tables = run.metadata().tables();
        if (tables.find(TAKEN).isPresent()) run.violate("table " + TAKEN + " is open over a key of default");
        for (String name : NAMES) {
            Optional<Table> table = tables.find(name).map(TableEntry::table);
            table.filter(its -> !unrefused.contains(new Definition.Created(its))
                            && !unrefused.contains(new Definition.Altered(its)))
                    .ifPresent(its -> run.violate(its + " exists, but was refused"));
            boolean mayBeDropped = unrefused.stream()
                    .anyMatch(each ->
                            each instanceof Definition.Dropped && each.name().equals(name));
            if (table.isEmpty() && created.contains(name) && !mayBeDropped) run.violate("table " + name + " is gone");
        }
    }
}
