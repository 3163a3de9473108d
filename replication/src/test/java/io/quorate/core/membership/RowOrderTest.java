package io.quorate.core.membership;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.quorate.core.identity.NodeId;
import io.quorate.core.membership.Row.Opinion;
import io.quorate.core.rule.Rules;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

/// The order of incarnations and of rows, and the rows that the next heartbeat passes on.
class RowOrderTest {
    private static final NodeId ONE = new NodeId(1);
    private static final NodeId TWO = new NodeId(2);

    private static Row row(NodeId observer, long start, long version) {
        return new Row(observer, new Incarnation(start, 0), version, List.of());
    }

    @Test
    void anIncarnationIsOrderedByStartAndThenByRefutations() {
        assertThat(new Incarnation(2, 0)).isGreaterThan(new Incarnation(1, 9));
        assertThat(new Incarnation(1, 1)).isGreaterThan(new Incarnation(1, 0));
        assertThat(new Incarnation(1, 1).isAfter(new Incarnation(1, 1))).isFalse();
        assertThat(new Incarnation(1, 1).refuted()).isEqualTo(new Incarnation(1, 2));
        assertThat(new Incarnation(0, 0)).isEqualTo(Incarnation.UNKNOWN);
        assertThatIllegalArgumentException().isThrownBy(() -> new Incarnation(-1, 0));
        assertThatIllegalArgumentException().isThrownBy(() -> new Incarnation(0, -1));
    }

    @Test
    void aRowHasABoundedNumberOfOpinions() {
        var opinion = new Opinion(TWO, Incarnation.UNKNOWN, Sight.HEARD);
        List<Opinion> most = Collections.nCopies(128, opinion);
        assertThat(new Row(ONE, Incarnation.UNKNOWN, 0, most).opinions()).hasSize(128);
        List<Opinion> more = Collections.nCopies(129, opinion);
        assertThatIllegalArgumentException()
                .isThrownBy(() -> new Row(ONE, Incarnation.UNKNOWN, 0, more))
                .withMessage("129 opinions (must be at most 128)");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> new Row(ONE, Incarnation.UNKNOWN, -1, most))
                .withMessage("version -1 (must not be negative)");
    }

    @Test
    void aRowSaysWhomItsObserverHearsItself() {
        var row = new Row(
                new NodeId(3),
                Incarnation.UNKNOWN,
                0,
                List.of(
                        new Opinion(ONE, Incarnation.UNKNOWN, Sight.RELAYED),
                        new Opinion(TWO, Incarnation.UNKNOWN, Sight.HEARD)));
        assertThat(row.hears(ONE)).isFalse();
        assertThat(row.hears(TWO)).isTrue();
        assertThat(row.hears(new NodeId(4))).isFalse();
    }

    @Test
    void twoNewRowsArePassedOnTogether() {
        var gossip = new Gossip(Rules.ALL);
        gossip.accept(row(ONE, 1, 1));
        gossip.accept(row(TWO, 1, 1));
        assertThat(gossip.next()).containsExactly(row(ONE, 1, 1), row(TWO, 1, 1));
    }
}
