package io.quorate.sim.cluster.check;

import io.quorate.core.command.Errors;
import io.quorate.core.command.Reply;
import io.quorate.sim.run.Chance;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Predicate;

/// The changes of a set whose members are each added once and removed at most once, and the check of its reads.
///
/// A read must show every change that was acknowledged before it began, and none that was refused.
public final class SetHistory {
    private static final long NEVER = Long.MAX_VALUE;

    /// A change that is about to be sent.
    ///
    /// @param outcome takes the reply; need not be called if none comes
    public record Edit(String member, boolean isAddition, Consumer<Reply> outcome) {}

    /// The fate of a member. Moments are counted in acknowledgements.
    private static final class Fate {
        long addedAt = NEVER;
        long removedAt = NEVER;
        boolean isRefused;
        boolean isSeen;
        boolean mayBeRemoved;
    }

    private final String prefix;
    private final Consumer<String> violate;
    private final Map<String, Fate> fates = new LinkedHashMap<>();
    private long now;

    /// @param prefix the beginning of all members
    public SetHistory(String prefix, Consumer<String> violate) {
        this.prefix = prefix;
        this.violate = violate;
    }

    /// An addition or, less often, a removal.
    public Edit next(Chance chance) {
        List<String> present = chance.oneIn(3) ? present() : List.of();
        return present.isEmpty() ? add() : remove(chance.oneOf(present));
    }

    /// The addition of a new member.
    public Edit add() {
        String member = prefix + fates.size();
        var fate = new Fate();
        fates.put(member, fate);
        return new Edit(member, true, reply -> {
            if (!(reply instanceof Reply.Error)) fate.addedAt = ++now;
            else fate.isRefused = !Errors.isUncertain(reply);
            if (fate.isRefused && fate.isSeen) violate.accept(member + " was read, and is now refused");
        });
    }

    /// The removal of a member that is [present][#present].
    Edit remove(String member) {
        Fate fate = Objects.requireNonNull(fates.get(member));
        fate.mayBeRemoved = true;
        return new Edit(member, false, reply -> {
            if (!(reply instanceof Reply.Error)) fate.removedAt = ++now;
            else fate.mayBeRemoved = Errors.isUncertain(reply);
        });
    }

    /// The members that are certainly in the set.
    public List<String> present() {
        return members(fate -> fate.addedAt != NEVER && !fate.mayBeRemoved);
    }

    /// The members that were certainly removed.
    public List<String> removed() {
        return members(fate -> fate.removedAt != NEVER);
    }

    private List<String> members(Predicate<Fate> which) {
        return fates.entrySet().stream()
                .filter(each -> which.test(each.getValue()))
                .map(Map.Entry::getKey)
                .toList();
    }

    /// Begins a read.
    ///
    /// @param reader names the read in a violation
    /// @return takes the members that the read has found
    public Consumer<Collection<String>> read(String reader) {
        long began = now;
        return found -> {
            Set<String> left = new TreeSet<>(found);
            if (left.size() < found.size()) violate.accept(reader + " has a member twice: " + found);
            fates.forEach((member, fate) -> {
                boolean isFound = left.remove(member);
                fate.isSeen |= isFound;
                if (isFound && fate.isRefused) violate.accept(reader + " has " + member + ", which was refused");
                if (isFound && fate.removedAt <= began) violate.accept(reader + " has the removed " + member);
                if (!isFound && fate.addedAt <= began && !fate.mayBeRemoved) {
                    violate.accept(reader + " lacks the acknowledged " + member);
                }
            });
            if (!left.isEmpty()) violate.accept(reader + " has " + left + ", which nobody has added");
        };
    }
}
