package io.quorate.core.shard.env;

import io.quorate.core.command.Command;
import io.quorate.core.command.CutShort;
import io.quorate.core.command.Refusal;
import io.quorate.core.command.Reply;
import io.quorate.core.rule.Invariant;
import io.quorate.core.store.NotResidentException;
import io.quorate.core.store.TooLargeException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The boundary of a request: an unexpected exception becomes an error reply, and the shard goes on.
///
/// Only for work that has appended nothing yet. A later failure may have left the log, the store or a replica
/// half changed, and stops the shard. Running out of memory stops the shard, too, since it is no fault of one
/// request.
public final class InternalErrors {
    private final ShardEnv env;
    /// An exception that has left a request outside its guards. It also passes the guards of the requests from
    /// which that request was started.
    private @Nullable Throwable passing;

    public InternalErrors(ShardEnv env) {
        this.env = env;
    }

    /// Runs a part of a request.
    ///
    /// @throws Refusal also in place of an unexpected exception, which is reported
    public <T extends @Nullable Object> T guard(Command command, Supplier<T> part) {
        try {
            return part.get();
        } catch (RuntimeException | StackOverflowError thrown) {
            throw refusalFor(command, thrown);
        }
    }

    /// The refusal in place of an exception from a part of a request. An unexpected one is reported. The parts that
    /// every request passes catch by themselves, because [#guard] calls too many different ones to be inlined.
    ///
    /// @param thrown a [RuntimeException] or a [StackOverflowError]; thrown again if it has to pass
    public Refusal refusalFor(Command command, Throwable thrown) {
        if (thrown instanceof Refusal refusal) return refusal;
        if (!isUnexpected(thrown)) {
            if (thrown instanceof RuntimeException passed) throw passed;
            throw (Error) thrown;
        }
        env.report(new Event.RequestFailed(command.name(), thrown));
        return new Refusal("ERR internal error in '" + command.name() + "': the node's log says more");
    }

    /// False for the exceptions by which runs end, and for those that stop the shard.
    @SuppressWarnings("ReferenceEquality") // an exception is itself
    public boolean isUnexpected(Throwable thrown) {
        return switch (thrown) {
            case Refusal _, NotResidentException _, TooLargeException _, CutShort _, Invariant.Broken _ -> false;
            default -> thrown != passing;
        };
    }

    /// Makes the reply of a request that was completed after its run. If that fails, the request may have taken
    /// effect.
    public Reply lateReply(Command command, Supplier<Reply> made) {
        try {
            return made.get();
        } catch (RuntimeException | StackOverflowError unexpected) {
            env.report(new Event.RequestFailed(command.name(), unexpected));
            return Reply.error("UNCERTAIN internal error in '" + command.name()
                    + "' after it was carried out: it may have taken effect; the node's log says more");
        }
    }

    /// Runs a whole request. An exception that leaves it stops the shard, even if another request has started
    /// this one.
    public void passOn(Runnable request) {
        try {
            request.run();
        } catch (RuntimeException | StackOverflowError broken) {
            pass(broken);
            throw broken;
        }
    }

    /// Lets an exception that leaves a request pass the guards of the requests from which that one was started.
    public void pass(Throwable broken) {
        passing = broken;
    }
}
