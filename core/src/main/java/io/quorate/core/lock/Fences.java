package io.quorate.core.lock;

import io.quorate.core.command.Errors;
import io.quorate.core.command.Guards.Fence;
import io.quorate.core.command.Refusal;
import io.quorate.core.rule.Rule;
import io.quorate.core.store.KeptRows;
import io.quorate.core.store.Transaction;
import java.util.Optional;

/// The check behind `FENCED`. It reads the lock in the transaction that writes, so nothing comes between the two.
public final class Fences {
    private Fences() {}

    /// Lets only the newest token of a lock pass, whether its lease has ended or not.
    ///
    /// @throws Refusal for any other token
    public static void check(Transaction transaction, int database, Fence fence) {
        Optional<LockRow> lock = LockRow.read(transaction, KeptRows.lock(database, fence.lock()));
        if (lock.isEmpty()) throw refusal(fence, "has no token: it was never taken, or has been free for an hour");
        long newest = lock.get().token();
        if (fence.token() > newest) throw refusal(fence, "has not given out the token " + fence.token());
        if (fence.token() < newest && transaction.rules().hold(Rule.OLD_TOKEN_IS_FENCED)) {
            throw refusal(fence, "has given out a newer token than " + fence.token());
        }
    }

    private static Refusal refusal(Fence fence, String why) {
        return new Refusal("FENCED nothing was done: lock '" + Errors.quoted(fence.lock()) + "' " + why);
    }
}
