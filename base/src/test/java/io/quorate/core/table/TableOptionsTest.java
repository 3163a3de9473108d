package io.quorate.core.table;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TableOptionsTest {
    private static List<String> words(String line) {
        return line.isEmpty() ? List.of() : List.of(line.split(" "));
    }

    private static Table created(String line) {
        return TableOptions.created("t", words(line));
    }

    @Test
    void whatIsNotSaidIsSafe() {
        assertThat(created("")).isEqualTo(Preset.STRONG.table("t"));
        assertThat(created("AS strong")).isEqualTo(Preset.STRONG.table("t"));
    }

    @Test
    void anOptionStandsAboveItsPreset() {
        Table table = created("as FAST ack=all durability=FSYNC");
        assertThat(TableOptions.of(table))
                .containsExactly(
                        "replication=log",
                        "n=3",
                        "zones=any",
                        "ack=all",
                        "read=eventual",
                        "reads=confirmed",
                        "durability=fsync");
    }

    @Test
    void whereTheLeaderAcknowledgesAloneReadsAreEventualUnlessSaidOtherwise() {
        assertThat(created("ack=leader").read()).isEqualTo(ReadLevel.EVENTUAL);
    }

    @Test
    void causalReadsGoWithAnyAck() {
        assertThat(created("read=causal")).isEqualTo(created("AS causal")).isEqualTo(Preset.CAUSAL.table("t"));
        assertThat(created("AS causal ack=leader").read()).isEqualTo(ReadLevel.CAUSAL);
    }

    @Test
    void whatIsDoneAnywayMayBeSaid() {
        assertThat(created("replication=log partition=hash salt=1")).isEqualTo(Preset.STRONG.table("t"));
    }

    @Test
    void theOptionsOfATableMakeTheSameTable() {
        Table table = created("n=5 zones=spread ack=all read=eventual reads=lease durability=buffered");
        assertThat(TableOptions.created("t", TableOptions.of(table))).isEqualTo(table);
    }

    @ParameterizedTest
    @CsvSource({
        "replication=quorum, r=2 w=2 conflict=siblings",
        "replication=quorum n=5 conflict=crdt, r=3 w=3 conflict=crdt",
        "replication=quorum r=1 w=3 conflict=lww, r=1 w=3 conflict=lww",
        "AS available, r=1 w=1 conflict=siblings",
    })
    void withoutLeadersAMajorityAnswersUnlessSaidOtherwise(String line, String options) {
        Table table = created(line);
        assertThat(String.join(" ", TableOptions.of(table))).contains(options);
        assertThat(TableOptions.created("t", TableOptions.of(table))).isEqualTo(table);
    }

    @Test
    void aMajorityStaysOneWhenTheNumberOfReplicasChanges() {
        Table table = created("replication=quorum r=2 w=1");
        assertThat(TableOptions.of(TableOptions.altered(table, words("n=5")))).contains("r=3", "w=1");
    }

    @Test
    void aTableMayLieInOnePartition() {
        Table table = created("partition=one n=5");
        assertThat(table.placement()).isEqualTo(new PlacementClass(5, Zones.ANY, Division.ONE));
        assertThat(TableOptions.of(table)).contains("partition=one");
        assertThat(TableOptions.created("t", TableOptions.of(table))).isEqualTo(table);
        assertThat(TableOptions.altered(table, words("partition=hash"))).isEqualTo(created("n=5"));
    }

    @Test
    void theDefaultTableHasLeaders() {
        assertThatThrownBy(() -> TableOptions.created("default", words("replication=quorum")))
                .hasMessageContaining("table default must have leaders");
    }

    @Test
    void alteringLeavesWhatIsNotNamed() {
        Table before = created("ack=all reads=lease");
        Table after = TableOptions.altered(before, words("durability=buffered"));
        assertThat(after).isEqualTo(created("ack=all reads=lease durability=buffered"));
    }

    @Test
    void alteringDoesNotLowerTheLevelOfReadsUnasked() {
        assertThatThrownBy(() -> TableOptions.altered(created(""), words("ack=leader")))
                .hasMessageContaining("read=linearizable could not be kept with ack=leader");
        assertThatThrownBy(() -> TableOptions.altered(created(""), List.of()))
                .hasMessageContaining("name at least one option");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "replication=raft | replication=raft (must be log or quorum)",
                "buckets=4 | buckets=4 needs partition=range",
                "partition=range split-bytes=12 | must be a size from 1kib to 1tib",
                "partition=two | partition=two (must be one of hash, one, range)",
                "replication=quorum partition=one | partition=one needs a leader",
                "salt=65 | must be 1 to 64",
                "r=2 | 'r' is an option of replication=quorum",
                "replication=quorum ack=all | 'ack' is an option of replication=log",
                "replication=quorum r=4 | r=4 (must be 1 to n=3)",
                "replication=quorum w=0 | w=0 (must be 1 to n)",
                "replication=quorum conflict=first | conflict=first (must be one of lww, siblings, crdt)",
                "replication=quorum sloppy=yes | sloppy=yes is not built yet",
                "AS quick | AS quick (must be strong, causal, available, fast or cache)",
                "AS | must be followed by a preset",
                "n=0 | n=0 (must be 1 to 9)",
                "n=10 | n=10 (must be 1 to 9)",
                "zones=two | zones=two (must be one of any, spread)",
                "ack=both | ack=both (must be one of majority, leader, all)",
                "reads=quick | reads=quick (must be one of confirmed, lease)",
                "durability=none | durability=none (must be one of fsync, buffered)",
                "ack=leader read=linearizable | could not be kept with ack=leader",
                "ack=all ack=all | option 'ack' is given twice",
                "ack | 'ack' (must be option=value, as in ack=all)",
                "=all | '=all' (must be option=value, as in ack=all)",
                "ttl=5 | option 'ttl' (must be replication, n,"
            })
    void whatCannotBeKeptIsRefusedAndTheWayOutIsNamed(String line, String refusal) {
        assertThatThrownBy(() -> created(line))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining(refusal);
    }
}
