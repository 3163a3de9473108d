package io.quorate.core.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.control.bootstrap.Founding;
import io.quorate.core.control.metadata.Change;
import io.quorate.core.control.metadata.Description;
import io.quorate.core.control.metadata.Members;
import io.quorate.core.control.metadata.Newcomer;
import io.quorate.core.identity.NodeId;
import io.quorate.core.identity.ProcessId;
import io.quorate.core.membership.Membership;
import io.quorate.core.partition.Partitioning;
import io.quorate.core.table.Preset;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class AdmissionsTest {
    private static final long SECOND = 1_000_000_000;

    private final Admissions admissions = new Admissions();

    private static Newcomer newcomer(int number) {
        return new Newcomer(new ProcessId(new NodeId(number), 1), new Description("n" + number, List.of("a"), "", 1));
    }

    private static Members members(int count) {
        List<Newcomer> founders = IntStream.rangeClosed(1, count)
                .mapToObj(AdmissionsTest::newcomer)
                .toList();
        return Founding.metadata(Founding.formed(1, new Partitioning(1), founders, Preset.STRONG.table("default")))
                .members();
    }

    @Test
    void aNodeBeyondTheLimitIsTurnedAwayButOneIsStillRebuilt() {
        var joined = new Change.Joined(newcomer(500));
        Members full = members(Membership.MEMBERS_MAX);

        assertThat(admissions.hasRoomFor(joined, members(Membership.MEMBERS_MAX - 1), 0))
                .isTrue();
        assertThat(admissions.hasRoomFor(new Change.Reborn(newcomer(500), new NodeId(1)), full, 0))
                .isTrue();
        assertThat(admissions.alarms(SECOND)).isEmpty();

        assertThat(admissions.hasRoomFor(joined, full, 0)).isFalse();
        assertThat(admissions.alarms(SECOND)).singleElement().asString().contains("n500", "at most 128");
        assertThat(admissions.alarms(60 * SECOND)).isEmpty();
    }
}
