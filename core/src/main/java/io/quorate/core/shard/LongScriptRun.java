package io.quorate.core.shard;

import static io.quorate.core.shard.request.Verdict.Signal.CONTINUE;

import io.quorate.core.command.Continuation;
import io.quorate.core.command.Execution;
import io.quorate.core.command.PartObserver;
import io.quorate.core.command.Reply;
import io.quorate.core.shard.request.Request;
import io.quorate.core.shard.request.Run;
import io.quorate.core.shard.request.Verdict;
import io.quorate.core.shard.request.WaitReason;
import io.quorate.core.shard.script.LongScript;
import io.quorate.core.store.NotResidentException;
import io.quorate.core.store.RowGate;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Runs a request whose script takes longer than a turn beside the shard's thread: see [LongScript].
///
/// @param routed the run that routing has chosen, which commits and answers once the script has ended
record LongScriptRun(Run routed, LongScript script, Executions executions, PartObserver parts, RowWaits rows)
        implements Run {
    /// Lets the request go on only with a run that has [ended][#ended].
    @Override
    public Verdict begin(Request request) {
        if (script.isUnderWay()) return new Verdict.Wait(WaitReason.ASIDE);
        // Within one partition nothing holds the script up, because it keeps the partition.
        Verdict verdict = request.target().spans() ? routed.begin(request) : CONTINUE;
        return verdict.goesOn() && ended() == null ? start(request) : verdict;
    }

    /// Starts the script from its beginning, and has the request wait for its end.
    Verdict start(Request request) {
        // Nothing may write to the script's partition while it runs, so the transactions there end first.
        var all = new NotResidentException(List.of(RowGate.ALL_KEYS), List.of());
        if (request.target().partition().isHeld(all)) return rows.await(request, all);
        Execution execution = executions.begin(request, parts);
        return script.prepare(request, execution, () -> executions.run(request, execution));
    }

    @Override
    public @Nullable Ended ended() {
        return script.ended();
    }

    @Override
    public void startAnew() {
        script.startAnew();
    }

    @Override
    public @Nullable Continuation restOf(Request request) {
        return routed.restOf(request);
    }

    @Override
    public boolean keepsPartition() {
        return true;
    }

    @Override
    public Verdict conclude(Request request, Execution execution, Reply reply, long beganNanos) {
        Verdict verdict = routed.conclude(request, execution, reply, beganNanos);
        if (!verdict.goesOn()) script.free(request);
        return verdict;
    }

    @Override
    public Verdict commit(Request request, Execution execution, Reply reply, long beganNanos) {
        freeIfSpanning(request);
        return routed.commit(request, execution, reply, beganNanos);
    }

    @Override
    public Verdict tooLarge(Request request, Execution execution, String bound, long beganNanos) {
        freeIfSpanning(request);
        return routed.tooLarge(request, execution, bound, beganNanos);
    }

    /// The script has ended, and a transaction over partitions needs no place to commit or abort.
    private void freeIfSpanning(Request request) {
        if (request.target().spans()) script.free(request);
    }

    @Override
    public void release(Request request) {
        routed.release(request);
    }

    @Override
    public void answer(Request request, Reply reply, long seen, long done) {
        routed.answer(request, reply, seen, done);
    }
}
