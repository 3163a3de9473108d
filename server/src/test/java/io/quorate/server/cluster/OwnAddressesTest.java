package io.quorate.server.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.core.control.metadata.Addresses;
import io.quorate.core.control.metadata.Addresses.Endpoint;
import io.quorate.server.config.Configuration;
import io.quorate.server.config.ConfigurationException;
import io.quorate.server.config.Ports;
import io.quorate.server.config.Sources;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OwnAddressesTest {
    private static final int PORT = 6_379;

    private static OwnAddresses of(String... assignments) {
        Configuration configuration = Configuration.defaults();
        for (String assignment : assignments) configuration = Sources.set(configuration, assignment);
        return OwnAddresses.of(new Ports(configuration, PORT, Ports.NONE));
    }

    @Test
    void portsLieAboveThatOfPlainClientsUnlessTheyAreGiven() {
        assertThat(of().own())
                .isEqualTo(new Addresses(
                        new Endpoint("127.0.0.1", 16_379),
                        new Endpoint("127.0.0.1", 6_379),
                        new Endpoint("127.0.0.1", 7_379)));
        assertThat(of("peer-port=1", "direct-port=2").own())
                .isEqualTo(new Addresses(
                        new Endpoint("127.0.0.1", 1), new Endpoint("127.0.0.1", 6_379), new Endpoint("127.0.0.1", 2)));
    }

    @Test
    void anEntryWithoutAPortHasThisNodesPeerPort() {
        assertThat(of("join=10.0.0.1, 10.0.0.2:99,fe80::1,[fe80::2]:98").list())
                .isEqualTo(List.of(
                        new Endpoint("10.0.0.1", 16_379),
                        new Endpoint("10.0.0.2", 99),
                        new Endpoint("fe80::1", 16_379),
                        new Endpoint("fe80::2", 98)));
    }

    @Test
    void aNodeIsReachedWhereItSaysElseAtItsEntryElseWhereItListens() {
        assertThat(of("join=localhost,10.0.0.2", "advertise=node1.example")
                        .own()
                        .peer())
                .isEqualTo(new Endpoint("node1.example", 16_379));
        assertThat(of("join=localhost,10.0.0.2").own().peer()).isEqualTo(new Endpoint("localhost", 16_379));
        assertThat(of("join=localhost:1,10.0.0.2").own().peer()).isEqualTo(new Endpoint("127.0.0.1", 16_379));
    }

    @Test
    void ofSeveralEntriesOnThisMachineItIsTheOneWhereItListens() {
        String all = "join=127.0.0.1,127.0.0.2,127.0.0.3";
        assertThat(of(all, "host=127.0.0.2").own().peer()).isEqualTo(new Endpoint("127.0.0.2", 16_379));
        assertThatThrownBy(() -> of(all, "host=0.0.0.0"))
                .hasMessage("join: 127.0.0.1:16379 and 127.0.0.2:16379 are both addresses of this machine (set host or"
                        + " advertise to the one of this node)");
    }

    @Test
    void aNodeThatJoinsOthersOnItsMachineKeepsItsOwnAddress() {
        for (String join : List.of("join=127.0.0.2", "join=127.0.0.2,127.0.0.3"))
            assertThat(of(join, "host=127.0.0.4").own().peer()).isEqualTo(new Endpoint("127.0.0.4", 16_379));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "join=a,,b | join: '' (must be address or address:port, with IPv6 addresses in brackets)",
                "join=a:b | join: 'a:b' (must be address or address:port, with IPv6 addresses in brackets)",
                "join=a:70000 | join: 'a:70000' (must be address or address:port, with IPv6 addresses in brackets)",
                "host=0.0.0.0 | advertise: not set, and host 0.0.0.0 means all addresses of this machine:"
                        + " set the one that the other nodes use",
            })
    void whatCannotBeIsRefusedInWords(String assignment, String words) {
        assertThatThrownBy(() -> of(assignment))
                .isInstanceOf(ConfigurationException.class)
                .hasMessage(words);
    }

    @Test
    void aPortAboveAllPortsIsRefused() {
        assertThatThrownBy(() -> OwnAddresses.of(new Ports(Configuration.defaults(), 60_000, Ports.NONE)))
                .hasMessage(
                        "peer-port: 0 (means port + 10000, which is 70000, above the highest port, 65535; set a port)");
    }
}
