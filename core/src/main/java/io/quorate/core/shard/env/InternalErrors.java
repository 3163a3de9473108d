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
        return guard(command, part, () -> {});
    }

    /// As above.
    ///
    /// @param undo runs first if the exception is unexpected
    @SuppressWarnings("ReferenceEquality") // an exception is itself
    public <T extends @Nullable Object> T guard(Command command, Supplier<T> part, Runnable undo) {
        try {
            return part.get();
        } catch (Refusal | NotResidentException | TooLargeException | CutShort | Invariant.Broken passed) {
            throw passed;
        } catch (RuntimeException | StackOverflowError unexpected) {
            if (unexpected == passing) throw unexpected;
            undo.run();
            env.report(new Event.RequestFailed(command.name(), unexpected));
            throw new Refusal("ERR internal error in '" + command.name() + "': the node's log says more");
        }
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

    /// Runs the work that follows a request's run, guarded if the request has written nothing.
    ///
    /// @param appended offset of what the request has written; 0 if nothing
    /// @return the reply, or an error in its place
    public Reply unlessAppended(long appended, Command command, Runnable part, Reply reply) {
        if (appended > 0) {
            part.run();
            return reply;
        }
        try {
            return guard(command, () -> {
                part.run();
                return reply;
            });
        } catch (Refusal refused) {
            return refused.reply();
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
