package io.quorate.core.shard.scatter;

import io.quorate.core.command.Command;
import io.quorate.core.command.Course;
import io.quorate.core.command.Reply;
import io.quorate.core.control.metadata.PartitionId;
import io.quorate.core.shard.partition.Partitions;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/// A listing that also asks one of its leaders whether there are newer tables than its plan knows. A node that was
/// unreachable may have missed the creation of a table, and would leave its keys out.
final class TablesCheck implements Course {
    static final Reply BEHIND = Reply.error("TRYAGAIN this node does not know the newest tables yet: nothing was done");

    private static final String PART = "tablesstage";

    private final Course plan;
    private final long knownStage;
    private boolean hasAsked;
    private boolean isAsking;

    /// @param knownStage `SlotMap#tablesStage` when the plan was made
    TablesCheck(Course plan, long knownStage) {
        this.plan = plan;
        this.knownStage = knownStage;
    }

    static Command command(Partitions partitions) {
        return Command.named(PART)
                .arity(1)
                .flags(Command.Flag.READONLY, Command.Flag.NOSCRIPT, Command.Flag.NO_MULTI)
                .internal()
                .does(_ -> Reply.integer(partitions.map().orElseThrow().tablesStage()));
    }

    @Override
    public Pace pace() {
        return plan.pace();
    }

    @Override
    public boolean needsOneMoment() {
        return plan.needsOneMoment();
    }

    @Override
    public Step next(List<Reply> replies) {
        if (isAsking && !(replies.getLast() instanceof Reply.Int(long stage) && stage <= knownStage))
            return new Step.Answer(replies.getLast() instanceof Reply.Error error ? error : BEHIND);
        Step step = plan.next(isAsking ? replies.subList(0, replies.size() - 1) : replies);
        isAsking = false;
        // The holds of a moment check the layout themselves.
        if (hasAsked || plan.needsOneMoment() || !(step instanceof Step.Ask(List<Part> parts))) return step;
        for (Part part : parts) {
            if (PartitionId.of(part.partition()).isLeaderless()) continue;
            hasAsked = true;
            isAsking = true;
            List<Part> all = new ArrayList<>(parts);
            all.add(new Part(part.partition(), new byte[][] {PART.getBytes(StandardCharsets.US_ASCII)}));
            return new Step.Ask(all);
        }
        return step;
    }
}
