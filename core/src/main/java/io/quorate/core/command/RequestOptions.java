package io.quorate.core.command;

import io.quorate.core.table.ReadLevel;
import java.util.Optional;

/// The options that the modifiers in front of a command set.
///
/// @param level consistency level of this one operation; empty if none is given
/// @param count replicas that this one operation waits for, if its table has no leaders; empty if none is given
/// @param wantsReceipt whether the reply includes a receipt
/// @param database the database of the command's keys
/// @param guards the conditions under which it is carried out
/// @param after the session token of `AFTER`, not checked yet; empty if none is given
public record RequestOptions(
        Optional<ReadLevel> level,
        Optional<Count> count,
        boolean wantsReceipt,
        int database,
        Guards guards,
        Optional<byte[]> after) {
    /// The options of a command without modifiers, in database 0.
    public static final RequestOptions USUAL =
            new RequestOptions(Optional.empty(), Optional.empty(), false, 0, Guards.NONE, Optional.empty());

    /// The same options in another database.
    public RequestOptions in(int number) {
        return number == database ? this : new RequestOptions(level, count, wantsReceipt, number, guards, after);
    }

    /// True if one partition has to carry the whole request out: a receipt and the guards are about one.
    public boolean needOnePartition() {
        return wantsReceipt || !guards.isEmpty();
    }
}
