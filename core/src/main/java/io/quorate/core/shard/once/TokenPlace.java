package io.quorate.core.shard.once;

import io.quorate.core.command.Refusal;
import io.quorate.core.lock.LockCommands;
import io.quorate.core.once.OnceToken;
import io.quorate.core.shard.multi.MultiState;
import io.quorate.core.shard.partition.Partitions;
import io.quorate.core.shard.partition.Target;
import io.quorate.core.shard.request.Attachments.Tag;
import io.quorate.core.shard.request.Request;
import org.jspecify.annotations.Nullable;

/// Brings a request under `ONCE` together with the partition of its token's [own key][OnceToken#ownKey].
///
/// If that is another partition, the request becomes a transaction over both. A command of locks cannot, because only
/// its leader times leases and keeps the line of waiters. So a transaction first writes a [claim][OnceToken#claim],
/// and the command then runs in its own partition.
public final class TokenPlace {
    private static final Tag<Claim> CLAIM = new Tag<>();

    private enum Step {
        /// The request runs as a transaction that writes only the claim.
        WRITING,
        /// The claim is committed, and the request has to be routed again.
        WRITTEN,
        /// The request runs in its own partition.
        DONE
    }

    private static final class Claim {
        Step step = Step.WRITING;
    }

    private TokenPlace() {}

    /// The own key of a request's token; null if the token lies only with the request's first key.
    public static byte @Nullable [] ownKey(Request request, Partitions partitions) {
        byte[] token = request.options().find(OncePrefix.TOKEN);
        if (token == null || partitions.isAlone() || partitions.isUndivided()) return null;
        byte[] key = OnceToken.ownKey(token).orElse(null);
        if (key == null || !partitions.hasTransactions() || partitions.isLeaderless(key)) return null;
        // The moves of the last release would leave the token behind.
        return partitions.map().orElseThrow().runsCurrent() ? key : null;
    }

    /// The target of a request, with the partition of its token's own key.
    static Target route(Request request, Target target, Partitions partitions) {
        byte[] key = ownKey(request, partitions);
        if (key == null || partitions.isIn(target.number(), key)) return target;
        boolean isForwarded = request.connection().isNode();
        if (MultiState.partsOf(request).stream().anyMatch(part -> LockCommands.changesLock(part.command()))) {
            if (isForwarded || request.hasTarget()) return target;
            Claim _ = request.state(CLAIM, Claim::new);
        } else if (isForwarded) throw new Refusal("TRYAGAIN the token of ONCE has moved: nothing was done");
        return partitions.several(target);
    }

    /// True while a request runs only to write its claim.
    public static boolean isClaiming(Request request) {
        Claim claim = request.find(CLAIM);
        return claim != null && claim.step == Step.WRITING;
    }

    /// Learns that the claim of a request is committed.
    public static void claimed(Request request) {
        request.state(CLAIM, Claim::new).step = Step.WRITTEN;
    }

    /// True once after [#claimed]: the request then needs its own target.
    public static boolean takeClaimed(Request request) {
        Claim claim = request.find(CLAIM);
        if (claim == null || claim.step != Step.WRITTEN) return false;
        claim.step = Step.DONE;
        return true;
    }
}
