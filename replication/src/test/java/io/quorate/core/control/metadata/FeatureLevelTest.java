package io.quorate.core.control.metadata;

import static io.quorate.core.control.metadata.Samples.apply;
import static io.quorate.core.control.metadata.Samples.node;
import static io.quorate.core.control.metadata.Samples.process;
import static io.quorate.core.control.metadata.Samples.refusal;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.control.bootstrap.Founding;
import io.quorate.core.identity.FeatureLevel;
import io.quorate.core.identity.ProcessId;
import io.quorate.core.partition.Partitioning;
import io.quorate.core.table.Preset;
import io.quorate.core.wire.ByteSink;
import io.quorate.core.wire.ByteSource;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Clusters whose nodes run programs of different levels.
class FeatureLevelTest {
    private static final int NEW = FeatureLevel.CURRENT + 1;

    private static Newcomer newcomer(ProcessId process, int level) {
        Newcomer usual = Samples.newcomer(process, "");
        return new Newcomer(process, usual.description().at(level));
    }

    /// A cluster with nodes 1, 2 and so on, at these levels.
    private static Metadata cluster(int... levels) {
        List<Newcomer> founders = new ArrayList<>();
        for (int level : levels) founders.add(newcomer(process(founders.size() + 1), level));
        return apply(
                Metadata.EMPTY, Founding.formed(77, new Partitioning(1), founders, Preset.STRONG.table("default")));
    }

    private static Metadata upgraded(Metadata metadata, int number, int level) {
        long start = metadata.members().find(node(number)).orElseThrow().start() + 1;
        return apply(metadata, new Change.Started(newcomer(new ProcessId(node(number), start), level)));
    }

    @Test
    void aNodeThatSaysNoLevelHasTheFirst() {
        assertThat(Samples.newcomer(1).description().level()).isEqualTo(0);
        assertThat(newcomer(process(1), 7).description().level()).isEqualTo(7);
    }

    @Test
    void aClusterCanBeRaisedOnceTheLastNodeIsUpgraded() {
        Metadata mixed = upgraded(cluster(0, 0, 0), 1, NEW);
        mixed = upgraded(mixed, 2, NEW);
        assertThat(refusal(mixed, new Change.Raised(NEW)))
                .isEqualTo("a node knows only feature level 0: upgrade it first");
        Metadata all = upgraded(mixed, 3, NEW);
        Metadata raised = apply(all, new Change.Raised(NEW));
        assertThat(raised.level()).isEqualTo(NEW);
        assertThat(refusal(raised, new Change.Raised(NEW)))
                .isEqualTo("the cluster is at feature level " + NEW + " already");
    }

    @Test
    void aNodeThatWasRemovedHoldsNobodyUp() {
        Metadata without = apply(cluster(NEW, NEW, 0), new Change.Removed(node(3)));
        assertThat(apply(without, new Change.Raised(NEW)).level()).isEqualTo(NEW);
    }

    @Test
    void aRaisedClusterRefusesOlderPrograms() {
        Metadata raised = apply(cluster(NEW, NEW), new Change.Raised(NEW));
        String reason = " knows feature level 1, but the cluster is at " + NEW + ": start it with a newer version";
        assertThat(refusal(raised, new Change.Joined(newcomer(process(3), 1)))).isEqualTo("node n3" + reason);
        assertThat(refusal(raised, new Change.Started(newcomer(new ProcessId(node(2), 2), 1))))
                .isEqualTo("node n2" + reason);
        assertThat(upgraded(raised, 2, NEW + 1).level()).isEqualTo(NEW);
    }

    @Test
    void theLevelIsPartOfTheMetadata() {
        Metadata first = upgraded(upgraded(cluster(0, 0), 1, NEW), 2, NEW);
        assertThat(decoded(encoded(first))).isEqualTo(first);
        Metadata raised = apply(first, new Change.Raised(NEW));
        assertThat(decoded(encoded(raised))).isEqualTo(raised);
    }

    @Test
    void onlyAnOutdatedClusterIsRaisedWithoutItsOlderMembers() {
        Metadata raised = apply(cluster(NEW, NEW, 0), new Change.RaisedByMajority());
        assertThat(raised.isCurrent()).isTrue();
        assertThat(raised.runsCurrent()).isTrue();
        assertThat(refusal(cluster(NEW, FeatureLevel.PREVIOUS), new Change.RaisedByMajority()))
                .isEqualTo("the cluster is at feature level " + FeatureLevel.PREVIOUS + " already");
    }

    private static byte[] encoded(Metadata metadata) {
        var sink = new ByteSink(64);
        metadata.encode(sink);
        return sink.toByteArray();
    }

    private static Metadata decoded(byte[] bytes) {
        return Metadata.decode(new ByteSource(bytes));
    }
}
