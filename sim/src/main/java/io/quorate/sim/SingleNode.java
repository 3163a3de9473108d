package io.quorate.sim;

import io.quorate.core.acl.Accounts;
import io.quorate.core.command.Command;
import io.quorate.core.command.CommandLimits;
import io.quorate.core.command.catalog.DataCommands;
import io.quorate.core.commitlog.CommitLog;
import io.quorate.core.commitlog.CommitLogConfig;
import io.quorate.core.commitlog.DamagedLogException;
import io.quorate.core.commitlog.Recovered;
import io.quorate.core.commitlog.Recovery;
import io.quorate.core.rule.Rules;
import io.quorate.core.runtime.NodeServices;
import io.quorate.core.shard.Shard;
import io.quorate.core.shard.ShardConfig;
import io.quorate.sim.machine.Life;
import io.quorate.sim.machine.SimAside;
import io.quorate.sim.machine.SimClock;
import io.quorate.sim.machine.SimDisk;
import io.quorate.sim.machine.SimFiles;
import io.quorate.sim.machine.SimScripts;
import io.quorate.sim.machine.SimShardEnv;
import io.quorate.sim.machine.SimStore;
import io.quorate.sim.run.Chance;
import io.quorate.sim.run.Run;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A single node: the real shard and commit log on a simulated disk, store and clock.
final class SingleNode {
    /// Callbacks to the run.
    interface Listener {
        /// A new process begins to recover.
        void starting();

        /// The log is replayed, which decides the outcome of every request to an earlier process: a write that is
        /// missing now never comes back.
        void serving();

        /// The process has ended, and its connections with it.
        void ended();

        /// The power was lost.
        ///
        /// @param syncedLsn newest record that was synced
        void powerLost(long syncedLsn);
    }

    /// The machine, which outlives the node's processes.
    record Hardware(SimDisk disk, SimStore store, SimClock clock) {
        static Hardware draw(Run run, Chance chance, Rules rules) {
            var noLife = new Life(run.time());
            return new Hardware(
                    new SimDisk(noLife, chance.split(), run.trace()),
                    new SimStore(noLife, chance.split(), run.trace(), rules),
                    new SimClock(run.time(), chance.split()));
        }
    }

    /// The node's configuration.
    record Settings(CommitLogConfig log, ShardConfig shard, CommandLimits commands) {
        private static final long VALUE_BYTES_MAX = 1 << 20;

        static Settings draw(Chance chance) {
            int segmentBytes = (int) (long) chance.oneOf(List.of(8L << 10, 32L << 10, 128L << 10));
            var shard = new ShardConfig(
                    chance.oneIn(4) ? ShardConfig.Durability.BUFFERED : ShardConfig.Durability.FSYNC,
                    chance.oneOf(List.of(0L, 2_000L, 10_000_000L)),
                    chance.oneOf(List.of(20_000L, 10_000_000L)),
                    4L * segmentBytes,
                    Duration.ofSeconds(1));
            return new Settings(
                    new CommitLogConfig(segmentBytes, segmentBytes / 4, 2),
                    shard,
                    new CommandLimits(VALUE_BYTES_MAX, chance.oneOf(List.of(8, 1_000)), 1 << 20));
        }

        /// True if writes are acknowledged before they are synced: a loss of power may then take some of them.
        boolean isBuffered() {
            return shard.durability() == ShardConfig.Durability.BUFFERED;
        }
    }

    /// A process that starts so soon after the last one counts as a recovery in a row.
    private static final long SHORT_LIFE_NANOS = 500_000_000;

    private static final long RESTART_NANOS = 100_000_000;

    private final Run run;
    private final Rules rules;
    private final Chance chance;
    private final Hardware hardware;
    private final Settings settings;
    private final Listener listener;

    private Life life;
    private @Nullable Shard shard;
    private boolean isServing;
    private long lifeBeganNanos;
    private long recoveriesInARow;

    /// @param chance source of the shard's random numbers
    SingleNode(Run run, Rules rules, Chance chance, Hardware hardware, Settings settings, Listener listener) {
        this.run = run;
        this.rules = rules;
        this.chance = chance;
        this.hardware = hardware;
        this.settings = settings;
        this.listener = listener;
        life = new Life(run.time());
    }

    SimDisk disk() {
        return hardware.disk();
    }

    SimStore store() {
        return hardware.store();
    }

    SimClock clock() {
        return hardware.clock();
    }

    Settings settings() {
        return settings;
    }

    /// The shard of the running process; null while the node is down.
    @Nullable
    Shard shard() {
        return shard;
    }

    boolean isUp() {
        return shard != null;
    }

    /// True once the log is replayed.
    boolean isServing() {
        return isServing;
    }

    /// Starts the node again, unless it runs.
    void restart() throws DamagedLogException {
        if (isUp()) return;
        recoveriesInARow = run.nowNanos() - lifeBeganNanos < SHORT_LIFE_NANOS ? recoveriesInARow + 1 : 1;
        if (recoveriesInARow == 2) run.count("recovery twice in a row");
        start();
    }

    /// @throws DamagedLogException if the log is refused; the node stays down
    void start() throws DamagedLogException {
        if (isUp()) throw new IllegalStateException("two processes on one folder");
        life = new Life(run.time());
        listener.starting();
        lifeBeganNanos = run.nowNanos();
        disk().attach(life);
        store().attach(life);
        store().miscount().ifPresent(run::violate);
        Recovered recovered;
        try {
            recovered =
                    Recovery.run(disk(), store().applied(Shard.ONLY_PARTITION).lsn(), rules);
        } catch (DamagedLogException refused) {
            end();
            throw refused;
        }
        recovered.tornTail().ifPresent(_ -> run.count("torn tail cut"));
        Life own = life;
        var env = new SimShardEnv(
                own,
                run::nowNanos,
                clock()::millis,
                () -> true,
                chance,
                new SimAside(own, chance),
                run.trace(),
                () -> run.after(0, () -> stopped(own)));
        NodeServices services =
                new SimScripts(life, env.aside()).services(new SimFiles(), () -> Accounts.OPEN, Rules.ALL);
        List<Command> commands = new ArrayList<>(DataCommands.all(settings.commands()));
        commands.addAll(services.commands());
        var started = new Shard(
                env,
                commands,
                store(),
                log -> new CommitLog(disk(), settings.log(), recovered, rules, log),
                settings.shard(),
                rules,
                (_, _, _, _, _) -> {});
        services.serve(started);
        started.longScript().refuseOthersAfter(SimScripts.PATIENCE);
        shard = started;
        started.start(recovered.records(), () -> {
            isServing = true;
            listener.serving();
        });
    }

    /// Ends the process at once.
    ///
    /// @param losesPower true if the machine loses its power, and with it what is not synced
    void crash(boolean losesPower) {
        Shard down = shard;
        if (down == null) return;
        if (disk().isBusy()) run.count("down in the middle of a write");
        end();
        if (losesPower) {
            listener.powerLost(down.log().syncedLsn());
            disk().losePower();
        }
        store().crash();
    }

    /// Suspends the process.
    void pauseUntil(long nanos) {
        life.pauseUntil(nanos);
    }

    private void end() {
        life.end();
        disk().processEnds();
        shard = null;
        isServing = false;
        listener.ended();
    }

    /// A stopped shard ends its process, which is then started again.
    private void stopped(Life stopped) {
        if (stopped != life || stopped.hasEnded()) return;
        end();
        store().crash();
        run.after(RESTART_NANOS, () -> {
            try {
                restart();
            } catch (DamagedLogException e) {
                run.violate(e.toString());
            }
        });
    }
}
