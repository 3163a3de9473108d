package io.quorate.core.control.controller;

import io.quorate.core.control.bootstrap.Founding;
import io.quorate.core.control.metadata.Change;
import io.quorate.core.control.metadata.Newcomer;
import io.quorate.core.control.metadata.Samples;
import io.quorate.core.identity.FeatureLevel;
import io.quorate.core.identity.NodeId;
import io.quorate.core.partition.Partitioning;
import io.quorate.core.rule.Rules;
import io.quorate.core.table.Preset;
import io.quorate.core.table.Table;
import io.quorate.core.table.TableOptions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;

/// Random failures, restarts, joins and removals around the controller, then calm.
final class ControllerStorm {
    private static final int EVENTS = 60;
    private static final int NODES_MAX = 9;

    /// Longer than the longest time limit of the controller, for a leader that it distrusts the most.
    private static final Duration CALM = Duration.ofMinutes(25);

    private static final long CALM_STEP_NANOS = Duration.ofSeconds(2).toNanos();

    private final Random random;
    private final ControllerWorld world;
    private final List<Integer> nodes = new ArrayList<>();

    ControllerStorm(long seed, int founders, Rules rules) {
        random = new Random(seed);
        List<Newcomer> newcomers = new ArrayList<>();
        for (int number = 1; number <= founders; number++) {
            nodes.add(number);
            newcomers.add(newcomer(number));
        }
        world = new ControllerWorld(
                rules, Founding.formed(7, new Partitioning(8), newcomers, Preset.STRONG.table("default")));
        world.make(new Change.Raised(FeatureLevel.CURRENT));
    }

    private static Newcomer newcomer(int number) {
        Newcomer old = Samples.newcomer(number);
        return new Newcomer(old.process(), old.description().at(FeatureLevel.CURRENT));
    }

    ControllerWorld world() {
        return world;
    }

    /// @return the first violation; empty if there was none
    Optional<String> run() {
        world.run(Duration.ofSeconds(1));
        for (int event = 0; event < EVENTS && world.verdict().isEmpty(); event++) {
            happen(nodes.get(random.nextInt(nodes.size())));
            world.run(Duration.ofMillis(100L * (1 + random.nextInt(100))));
        }
        for (int number : nodes) if (world.metadata().members().isPresent(Samples.node(number))) world.heal(number);
        world.run(CALM, CALM_STEP_NANOS);
        return world.verdict();
    }

    private void happen(int number) {
        boolean isPresent = world.metadata().members().isPresent(Samples.node(number));
        switch (random.nextInt(13)) {
            case 0, 1 -> world.crash(number);
            case 2 -> world.deafen(number);
            case 3, 4 -> world.heal(number);
            case 5 -> {
                if (isPresent) world.restart(number);
            }
            case 6 -> world.replaceController();
            case 7 -> {
                int newcomer = nodes.size() + 1;
                if (newcomer <= NODES_MAX && world.make(new Change.Joined(newcomer(newcomer)))) nodes.add(newcomer);
            }
            case 8 -> {
                NodeId other = Samples.node(nodes.get(random.nextInt(nodes.size())));
                if (random.nextBoolean()) world.make(new Change.Leaving(Samples.node(number)));
                else world.make(new Change.Replaced(Samples.node(number), other));
            }
            case 9 -> world.create(table());
            case 10 -> world.alter(table());
            case 11 -> world.drop(table().name());
            default -> {
                // A node must not be removed by force while a replica set needs it for a majority, as the operator is
                // asked to check. This one is healthy, and goes on answering until it is replaced.
                if (!world.isDown(number)) world.make(new Change.Admitted(Samples.node(number)));
            }
        }
    }

    private Table table() {
        String n = "n=" + (1 + random.nextInt(5));
        String zones = random.nextBoolean() ? "zones=any" : "zones=spread";
        String partition = random.nextInt(3) == 0 ? "partition=one" : "partition=hash";
        return TableOptions.created("t" + random.nextInt(3), List.of(n, zones, partition));
    }
}
