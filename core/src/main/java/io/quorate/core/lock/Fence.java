package io.quorate.core.lock;

import io.quorate.core.command.Errors;
import io.quorate.core.command.Refusal;
import io.quorate.core.rule.Rule;
import io.quorate.core.store.KeptRows;
import io.quorate.core.store.Transaction;
import java.util.Optional;

/// A fencing token that has to be the newest one of a lock. The lock is read in the transaction that writes, so nothing
/// comes between the two.
public record Fence(byte[] lock, long token) {

    /// Lets only the newest token of a lock pass, whether its lease has ended or not.
    ///
    /// @throws Refusal for any other token
    public void check(Transaction transaction, int database) {
        Optional<LockRow> row = LockRow.read(transaction, KeptRows.lock(database, lock));
        if (row.isEmpty()) throw refusal("has no token: it was never taken, or has been free for an hour");
        long newest = row.get().token();
        if (token > newest) throw refusal("has not given out the token " + token);
        if (token < newest && transaction.rules().hold(Rule.OLD_TOKEN_IS_FENCED)) {
            throw refusal("has given out a newer token than " + token);
        }
    }

    private Refusal refusal(String why) {
        return new Refusal("FENCED nothing was done: lock '" + Errors.quoted(lock) + "' " + why);
    }
}
