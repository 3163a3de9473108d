package io.quorate.core.control.metadata;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.core.control.metadata.Addresses.Endpoint;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class AddressesTest {
    private static Description description(List<String> addresses) {
        return new Description("n1", addresses, "z", 1);
    }

    @Test
    void whatANodeSaysIsReadAgain() {
        var said = new Addresses(
                new Endpoint("10.0.0.1", 16_379), new Endpoint("node1.example", 6_379), new Endpoint("fe80::1", 7_379));
        assertThat(said.entries())
                .containsExactly("peer=10.0.0.1:16379", "plain=node1.example:6379", "direct=[fe80::1]:7379");
        assertThat(Addresses.of(description(said.entries()))).contains(said);
    }

    @Test
    void portsThatAreSwitchedOffAreKnownAsSuchAndOlderProgramsFindAllTheirEntries() {
        for (int open = 0; open < 16; open++) {
            List<Optional<Endpoint>> ports = new ArrayList<>();
            for (int port = 0; port < 4; port++) {
                ports.add((open >> port & 1) == 0 ? Optional.empty() : Optional.of(new Endpoint("h", 10 + port)));
            }
            if (ports.get(0).isEmpty() && ports.get(2).isEmpty()) continue;
            List<String> entries = Addresses.ofOpen(
                            new Endpoint("h", 1), ports.get(0), ports.get(1), ports.get(2), ports.get(3))
                    .entries();
            Addresses read = Addresses.of(description(entries)).orElseThrow();
            assertThat(List.of(
                            read.forClients(false),
                            read.forClusterClients(false),
                            read.forClients(true),
                            read.forClusterClients(true)))
                    .isEqualTo(ports);
            assertThat(String.join(" ", entries)).matches("peer=h:1 plain=h:1\\d direct=h:1\\d.*");
        }
    }

    @Test
    void entriesOfAnotherVersionAreOverlooked() {
        assertThat(Addresses.of(
                        description(List.of("metrics=h:1", "direct=h:3", "plain=h:2", "peer=h:1", "somewhere"))))
                .contains(new Addresses(new Endpoint("h", 1), new Endpoint("h", 2), new Endpoint("h", 3)));
    }

    @Test
    void aNodeThatSaysTooLittleOrNonsenseHasNoAddresses() {
        assertThat(Addresses.of(description(List.of("peer=h:1", "plain=h:2")))).isEmpty();
        assertThat(Addresses.of(description(List.of("peer=h:x", "plain=h:2", "direct=h:3"))))
                .isEmpty();
        assertThat(Addresses.of(description(List.of("peer=h:70000", "plain=h:2", "direct=h:3"))))
                .isEmpty();
        assertThat(Addresses.of(description(List.of("peer=:1", "plain=h:2", "direct=h:3"))))
                .isEmpty();
    }

    @Test
    void anEndpointHasAHostAndAPort() {
        assertThatThrownBy(() -> new Endpoint("", 1)).hasMessageContaining("address ''");
        assertThatThrownBy(() -> new Endpoint("h", 0)).hasMessageContaining("port 0");
    }
}
