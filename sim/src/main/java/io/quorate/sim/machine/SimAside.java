package io.quorate.sim.machine;

import io.quorate.core.command.CutShort;
import io.quorate.core.shard.env.ScriptExecutor;
import io.quorate.sim.run.Chance;
import java.util.function.BooleanSupplier;

/// Work beside a simulated shard's thread. It does all it has to in one turn, some time after its start and some time
/// before its end is noticed. In both intervals the shard goes on, and may do something that it must not.
public final class SimAside implements ScriptExecutor {
    private static final long LONGEST_NANOS = 100_000_000;

    private final Life life;
    private final Chance chance;
    private boolean isRunning;
    private boolean isCut;

    public SimAside(Life life, Chance chance) {
        this.life = life;
        this.chance = chance;
    }

    private static final class Started implements Work {
        private boolean isWorkCut;

        @Override
        public void cutShort() {
            isWorkCut = true;
        }
    }

    @Override
    public Work start(Runnable work, BooleanSupplier mayGoOn, Runnable then) {
        var started = new Started();
        later(() -> {
            isRunning = true;
            isCut = started.isWorkCut || !mayGoOn.getAsBoolean();
            work.run();
            isRunning = false;
            later(then);
        });
        return started;
    }

    private void later(Runnable task) {
        life.after(chance.between(0, LONGEST_NANOS), task);
    }

    /// Called by a script that takes longer than a turn.
    ///
    /// @throws CutShort unless the script runs beside the shard's thread, and may go on
    void look() {
        if (!isRunning || isCut) throw new CutShort();
    }
}
