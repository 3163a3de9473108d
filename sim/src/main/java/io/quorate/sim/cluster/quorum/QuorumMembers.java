package io.quorate.sim.cluster.quorum;

import io.quorate.core.merge.Cell;
import io.quorate.core.quorum.CellRow;
import io.quorate.core.store.RowKey;
import io.quorate.sim.run.Chance;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/// Members of a set in a table with `conflict=crdt`. Each is added once and removed at most once.
///
/// A member whose removal was acknowledged never comes back, and one that was not removed stays.
public final class QuorumMembers implements QuorumWork {
    private static final byte[] KEY = "set".getBytes(StandardCharsets.UTF_8);

    private enum Fate {
        /// The last operation has no answer, or may have changed nothing.
        UNKNOWN,
        PRESENT,
        ABSENT
    }

    private static final class Member {
        final RowKey row;
        Fate fate = Fate.UNKNOWN;

        Member(RowKey row) {
            this.row = row;
        }
    }

    private final QuorumTable table;
    private final Chance chance;
    /// Members that were added, and that nobody has begun to remove.
    private final List<Member> removable = new ArrayList<>();

    private final List<Member> all = new ArrayList<>();

    public QuorumMembers(QuorumTable table, Chance chance) {
        this.table = table;
        this.chance = chance;
    }

    @Override
    public void act(int client, At at, Runnable done) {
        if (removable.isEmpty() || chance.oneIn(2)) add(at, done);
        else remove(at, removable.remove(chance.below(removable.size())), done);
    }

    private void add(At at, Runnable done) {
        byte[] name = ("m" + all.size()).getBytes(StandardCharsets.UTF_8);
        var member = new Member(CellRow.of(KEY, 1, name));
        all.add(member);
        table.write(
                at,
                cells -> {
                    at.edits().put(cells, member.row, new byte[0], 0);
                    return true;
                },
                _ -> {
                    member.fate = Fate.PRESENT;
                    removable.add(member);
                },
                done);
    }

    /// Removes a member, after a read that brings this replica up to date.
    private void remove(At at, Member member, Runnable done) {
        table.read(at, member.row, _ -> {}, () -> {
            member.fate = Fate.UNKNOWN;
            table.write(
                    at,
                    cells -> at.edits().remove(cells, member.row),
                    isRemoved -> member.fate = isRemoved ? Fate.ABSENT : Fate.PRESENT,
                    done);
        });
    }

    @Override
    public void check(SortedMap<RowKey, Cell> rows) {
        for (Member member : all) {
            boolean isPresent = Optional.ofNullable(rows.get(member.row))
                    .filter(cell -> !cell.isRemoved())
                    .isPresent();
            boolean isWrong = isPresent ? member.fate == Fate.ABSENT : member.fate == Fate.PRESENT;
            if (isWrong && !table.mayHaveLost()) {
                table.run().violate("Q1, Q4: a member is " + (isPresent ? "back" : "lost"));
                return;
            }
        }
    }
}
