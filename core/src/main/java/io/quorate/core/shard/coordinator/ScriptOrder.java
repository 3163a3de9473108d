package io.quorate.core.shard.coordinator;

import static io.quorate.core.shard.request.Verdict.Signal.CONTINUE;
import static io.quorate.core.shard.request.Verdict.Signal.TAKEN;

import io.quorate.core.partition.KeyHash;
import io.quorate.core.shard.forwarding.Forwarding;
import io.quorate.core.shard.multi.MultiState;
import io.quorate.core.shard.request.Attachments.Tag;
import io.quorate.core.shard.request.Connection;
import io.quorate.core.shard.request.Invocation;
import io.quorate.core.shard.request.Request;
import io.quorate.core.shard.request.ShardContext;
import io.quorate.core.shard.request.Verdict;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;

/// Keeps the order of a pipeline around scripts that may use keys which they do not declare.
///
/// Requests for different partitions run side by side, and nobody knows beforehand which partitions a script uses. So a
/// script waits for the replies to all earlier requests, and later ones wait for its reply. Only a script that has
/// kept to its partition in all its runs so far is pipelined.
public final class ScriptOrder {
    private static final Tag<Fence> STATE = new Tag<>();
    /// Runs within its partition after which a script is pipelined.
    private static final int TRIAL_RUNS = 16;
    /// Most scripts that are remembered.
    private static final int SCRIPTS_MAX = 4_096;

    private static final int SPANS = -1;

    /// The state of a connection.
    private static final class Fence {
        /// True if the next request has to wait for the reply to a script.
        private boolean isUp;
    }

    private final ShardContext shard;
    /// The runs of each script, by the hash of its text or name; [#SPANS] once it has reached beyond its partition.
    private final Map<Long, Integer> runs = new LinkedHashMap<>();

    public ScriptOrder(ShardContext shard) {
        this.shard = shard;
    }

    /// Pauses any request behind such a script.
    public Verdict follow(Request request) {
        Fence fence = runs.isEmpty() ? null : request.connection().find(STATE);
        if (fence == null || !fence.isUp) return CONTINUE;
        fence.isUp = request.connection().heldCount() > 0;
        return fence.isUp ? pause(request) : CONTINUE;
    }

    /// Pauses a routed request with such a script until the earlier ones are answered.
    public Verdict precede(Request request) {
        Connection connection = request.connection();
        if (!request.isExec() && !request.command().runsScript()) return CONTINUE;
        if (connection.kind() != Connection.Kind.PLAIN
                || request.target().spans()
                || !shard.partitions().hasTransactions()) return CONTINUE;
        List<Long> scripts = new ArrayList<>(1);
        for (Invocation part : MultiState.partsOf(request))
            if (part.command().runsScript()) scripts.add(KeyHash.of(part.arguments()[1]));
        if (scripts.isEmpty() || shard.partitions().isUndivided()) return CONTINUE;
        if (scripts.stream().anyMatch(script -> runs.getOrDefault(script, 0) < TRIAL_RUNS)) {
            if (connection.heldCount() > 0) return pause(request);
            connection.state(STATE, Fence::new).isUp = true;
            for (long script : scripts) note(script, count -> count == SPANS ? SPANS : count + 1);
        }
        Forwarding.whenSpanning(request, () -> scripts.forEach(script -> note(script, _ -> SPANS)));
        return CONTINUE;
    }

    private void note(long script, UnaryOperator<Integer> change) {
        runs.put(script, change.apply(runs.getOrDefault(script, 0)));
        if (runs.size() > SCRIPTS_MAX) runs.remove(runs.keySet().iterator().next());
    }

    private Verdict pause(Request request) {
        Runnable resume = shard.scheduler().pause(request);
        request.connection().whenAnswered(() -> shard.env().schedule(0, resume));
        return TAKEN;
    }
}
