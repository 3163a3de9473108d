package io.quorate.core.shard.forwarding;

import io.quorate.core.command.Reply;
import io.quorate.core.shard.multi.MultiState;
import io.quorate.core.shard.request.Holder;
import io.quorate.core.shard.request.PendingReply;
import io.quorate.core.shard.request.Request;
import io.quorate.core.shard.request.ShardContext;
import io.quorate.core.shard.request.WaitReason;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/// The requests that wait for the answer to a [ForwardedWatch].
public final class AwaitedWatches implements Holder {
    private final ShardContext shard;
    private final Set<Request> open = new LinkedHashSet<>();

    public AwaitedWatches(ShardContext shard) {
        this.shard = shard;
    }

    void add(Request request) {
        request.heldBy(this);
        open.add(request);
    }

    @Override
    public void free(Request request) {
        open.remove(request);
    }

    /// Answers all requests, because the shard has stopped. The leader may have carried out an `EXEC`.
    public void stopped() {
        for (Request request : List.copyOf(open)) {
            if (!request.isParked() || request.connection().waitsFor() != WaitReason.WATCHES) continue;
            String outcome = MultiState.mayWrite(request)
                    ? "UNCERTAIN the transaction may or may not be applied,"
                    : "CLUSTERDOWN nothing was written,";
            Reply error = Reply.error(
                    outcome + " this node has stopped: " + shard.lifecycle().whyStopped());
            shard.scheduler().finish(request, PendingReply.released(error));
        }
    }
}
