package io.quorate.tools;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.Walls;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ToolsTest {
    @TestFactory
    Stream<DynamicTest> packagesUseWhatTheirSignsName() {
        return Walls.of("tools");
    }

    @ParameterizedTest
    @ValueSource(strings = {"chaos", "plan", "plan grow", "plan lose", "plan year", "plan size", "scenario", "verify"})
    void everyCommandHasHelp(String command) {
        assertThat(Run.of("--help").out()).contains("\n  " + command.split(" ", -1)[0]);
        assertThat(Run.of(command + " --help").out()).startsWith("Usage: quorate " + command);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            chaos --no-such-option | quorate chaos --help
            chaos --minutes 0 | --minutes: 0 (must be 1 to
            chaos --data-mib 50 | with --real-size
            plan | name grow, lose, year or size
            plan grow --nodes 0 | --nodes: '0' (must be a number from 1 to 4,096)
            plan grow --nodes 2.5 | must be a whole number
            plan grow --nodes 10 --to 10 | so many nodes already
            plan grow --nodes 2 --zones 3 | one for each of 3 zones
            plan grow --data NaN | --data: 'NaN' (must be a size
            plan grow --zones -1 | --zones: '-1'
            plan grow --regions eu,eu | different names
            plan grow --move-rate 0 | --move-rate: '0'
            plan grow n=12 | must be 1 to 9
            plan grow survive=region | needs members in three regions
            plan grow --port 1 --nodes 3 | give only one of them
            plan grow --tls | is for a running cluster
            plan lose n4 | the nodes are n1, n2, n3
            plan lose n=3 | name a node
            plan lose z1 --regions 2 --zones 2 | name one of r1/z1, r2/z1
            plan year --nodes 10001 | from 1 to 10,000
            plan year --rate flood=1 | with the kind all, machine
            plan year --rate disk=-1 | --rate: '-1'
            plan year --rate disk=1m --fleet 1 | lower --rate
            plan year --lasts rack=6h-1h | lower bound must come first
            plan year --nodes 100 --rate router=300000 | takes too long
            plan size --reads 1 --price 1 | name them with --regions
            plan year --years 1 | --years: '1'
            plan size | name the load
            plan size --reads many | --reads: 'many'
            scenario flood | one of cap, quorum-dial
            scenario cap --salt 4 | cap has no --salt (it takes --outage 6s)
            scenario lww-clock --clock-error 10 | must be a time
            scenario list --seed 2 | list runs nothing
            verify | --address
            verify --address localhost | must be HOST:PORT
            verify --address localhost:70000 | must be HOST:PORT
            verify --address localhost:1 --seconds 0 | --seconds: '0'
            verify --address localhost:1 --seconds 50000 | give --rate 20 at most
            verify --address localhost:1 --master m | needs --redis
            verify --address localhost:1 --report no/such/file | cannot be written
            """)
    void nonsenseIsOneLineAndStatus2(String command, String why) {
        Run wrong = Run.of(command);
        assertThat(wrong.err()).contains(why).hasLineCount(1);
        assertThat(wrong.status()).isEqualTo(2);
        assertThat(wrong.out()).isEmpty();
    }
}
