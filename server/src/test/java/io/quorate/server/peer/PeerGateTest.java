package io.quorate.server.peer;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.acl.Accounts;
import io.quorate.core.control.bootstrap.Introduction;
import io.quorate.core.control.metadata.Description;
import io.quorate.core.control.metadata.Newcomer;
import io.quorate.core.identity.FeatureLevel;
import io.quorate.core.identity.NodeId;
import io.quorate.core.identity.ProcessId;
import io.quorate.server.guard.Audit;
import io.quorate.server.guard.Origin;
import io.quorate.server.peer.PeerConnection.Role;
import io.quorate.server.users.UserFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Who gets in at the peer port of node 1, whose cluster has the members 1 and 2. No port is opened.
class PeerGateTest {
    private static final String ACCEPTED = "accepted";
    private static final NodeId FIRST = new NodeId(1);
    private static final NodeId SECOND = new NodeId(2);

    @TempDir
    private Path folder;

    private record End(PeerGate gate, Hello hello) {}

    /// @param written `requirepass`, or `!cluster-secret`, `!cluster-secret+former`, `!cluster-secret?` if optional
    private End end(long node, String written, boolean isOlder) throws IOException {
        String[] parts = (written.replaceAll("[!?]", "") + "+").split("\\+", -1);
        PeerSecrets secrets = written.startsWith("!")
                ? new PeerSecrets(parts[0], parts[1], written.endsWith("?"))
                : PeerSecrets.of(written);
        Optional<Path> data =
                isOlder ? Optional.empty() : Optional.of(Files.createDirectories(folder.resolve("n" + node)));
        var gate =
                new PeerGate(new PeerConfig("", 0, secrets, PeerTls.off(), PeerLimits.DEFAULT, Audit.OFF, false, data));
        var newcomer =
                new Newcomer(new ProcessId(new NodeId(node), 1), new Description("n" + node, List.of("here"), "", 1));
        var introduction = new Introduction(
                newcomer,
                List.of(),
                node <= 2 ? new Introduction.State.Settled(7) : new Introduction.State.Empty(Optional.empty()));
        return new End(
                gate,
                new Hello(
                        node,
                        new byte[Hello.NONCE_BYTES],
                        secrets.isRequired(),
                        introduction,
                        Hello.Use.ALL,
                        secrets.hasAny(),
                        false,
                        !isOlder,
                        Optional.empty()));
    }

    private End end(long node, String written) throws IOException {
        return end(node, written, false);
    }

    /// @param users lines without their first word, separated by semicolons
    private static JoinRule rule(String users, boolean isCurrent) {
        byte[] text = ("user " + users.replace("; ", "\nuser ")).getBytes(UTF_8);
        return new JoinRule(Accounts.of(UserFile.parse("test", text)), isCurrent);
    }

    private End member(String written, String users) throws IOException {
        End first = end(1, written);
        first.gate().members(Set.of(FIRST, SECOND));
        first.gate().follow(rule(users, true));
        return first;
    }

    /// The refusal of either end, or [#ACCEPTED].
    private static String handshake(End dialler, End acceptor) {
        byte[] first = dialler.hello().encode();
        byte[] second = acceptor.hello().encode();
        var dialling = new Transcript(Role.DIALLER, dialler.hello(), acceptor.hello(), first, second);
        var accepting = new Transcript(Role.ACCEPTOR, acceptor.hello(), dialler.hello(), first, second);
        return refusal(dialler.gate().prove(dialling), acceptor, accepting)
                .or(() -> refusal(acceptor.gate().prove(accepting), dialler, dialling))
                .orElse(ACCEPTED);
    }

    private static Optional<String> refusal(byte[] proof, End end, Transcript transcript) {
        try {
            var credential = end.gate().check(proof, transcript, new Origin("here:1", "here", true));
            return end.gate().objection(transcript.other(), credential).map(PeerRefusal::text);
        } catch (PeerRefusedException wrong) {
            return Optional.of(wrong.refusal().text());
        }
    }

    private static void exchangeTickets(End first, End second) {
        second.gate().keep(FIRST, SECOND, first.gate().issue(SECOND).orElseThrow());
        first.gate().keep(SECOND, FIRST, second.gate().issue(FIRST).orElseThrow());
        first.gate().kept(SECOND);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        # member | the cluster's users                       | new node | outcome
        ''       | default on nopass +@all; a on >x          | ''       | accepted
        ''       | default on nopass +@all                   | x        | n3 has a password and n1 has none
        ''       | default off; a on >x +@all                | ''       | has users, and its nodes have no secret
        ''       | default on nopass +@all -@admin           | ''       | has users, and its nodes have no secret
        ''       | default on >new +@all                     | ''       | present password of user default
        ''       | default on >new +@all                     | new      | accepted
        old      | default on >old +@all                     | old      | accepted
        old      | default on >old +@all                     | ''       | n1 has a password and n3 has none
        old      | default on >new +@all                     | old      | present password of user default
        old      | default on >other >new +@all              | new      | accepted
        old      | default on >new +@all                     | wrong    | different password
        old      | default on >new +@read                    | new      | different password
        old      | default off >old +@all                    | old      | no password of an administrator
        old      | default on >old +@all -@dangerous         | old      | no password of an administrator
        old      | default on >old +@read; a on >x +@all     | !old     | no password of an administrator
        !s       | default off                               | !s       | accepted
        !s       | default on >p +@all                       | p        | different password
        !s       | default off; a on >s +@read               | !s       | also the password of a user
        !s+old   | default on >old +@read                    | old      | needs the present cluster-secret
        !s+old   | default on >old +@read                    | !s       | accepted
        !s?      | default off                               | ''       | needs the present cluster-secret
        """)
    void onlyASecretOrAnAdministratorsPasswordLetsANodeJoin(String own, String users, String other, String outcome)
            throws IOException {
        End first = member(own, users);
        End third = end(3, other);
        assertThat(handshake(third, first)).contains(outcome);
        assertThat(handshake(first, third).equals(ACCEPTED)).isEqualTo(outcome.equals(ACCEPTED));
    }

    @ParameterizedTest
    @CsvSource({"old, new", "new, old", "'', new", "new, ''", "!s+old, new", "!s?, new", "old, !old"})
    void membersWithTicketsAcceptEachOtherAfterARestartWithOtherPasswords(String first, String second)
            throws IOException {
        exchangeTickets(member("old", "default off"), end(2, "old"));
        assertThat(handshake(end(2, second), member(first, "default off"))).isEqualTo(ACCEPTED);
    }

    @Test
    void aTicketDoesNotReplaceAClusterSecretAndEndsWithItsMembership() throws IOException {
        exchangeTickets(member("", "default off"), end(2, ""));
        assertThat(handshake(end(2, "!other"), member("!s", "default off"))).contains("different password");
        End first = member("", "default off");
        first.gate().members(Set.of(FIRST));
        assertThat(handshake(end(2, ""), first)).contains("may not join");
    }

    @Test
    void aMemberNeedsItsTicketOnceItHasOneUnlessItGoesBackBeforeTheEndOfAnUpgrade() throws IOException {
        End first = member("old", "default on >new +@all");
        assertThat(handshake(end(2, "old"), first)).isEqualTo(ACCEPTED);
        exchangeTickets(first, end(2, "old"));
        Files.writeString(folder.resolve("n2/TICKETS"), "damaged");
        assertThat(handshake(end(2, "old"), first)).contains("has lost the file TICKETS");
        assertThat(handshake(end(2, "old", true), first)).isEqualTo(ACCEPTED);
        first.gate().level(FeatureLevel.CURRENT);
        assertThat(handshake(end(2, "old", true), first)).contains("has lost the file TICKETS");
        assertThat(handshake(end(2, "new"), first)).isEqualTo(ACCEPTED);
    }

    @Test
    void aMemberThatHasGivenUpItsFolderJoinsAgainWithItsTicket() throws IOException {
        End first = member("", "default off");
        exchangeTickets(first, end(2, ""));
        Files.move(folder.resolve("n2"), folder.resolve("n3"));
        assertThat(handshake(end(3, ""), first)).isEqualTo(ACCEPTED);
    }

    @Test
    void aStartingNodeTakesNoNewNodeByUsersThatMayBeOutdated() throws IOException {
        End first = end(1, "old");
        first.gate().follow(rule("default on >old +@all", false));
        assertThat(handshake(end(3, "old"), first)).contains("it is starting");
        first.gate().members(Set.of(FIRST, SECOND));
        assertThat(handshake(end(3, "old"), first)).contains("it is starting");
        assertThat(handshake(end(2, "old"), first)).isEqualTo(ACCEPTED);
    }

    @Test
    void aGuesserIsSlowedDownAndAMemberAtItsAddressIsNot() throws IOException {
        End first = member("p", "default on >p +@all");
        exchangeTickets(first, end(2, "p"));
        End guesser = end(3, "wrong");
        String outcome = "";
        for (int i = 0; i < 1_000 && !outcome.contains("too many"); i++) outcome = handshake(guesser, first);
        assertThat(outcome).contains("too many wrong passwords");
        assertThat(handshake(end(2, "p"), first)).isEqualTo(ACCEPTED);
    }

    @Test
    void aNetworkHasSomeGuessesAtOnceAndThenOneASecond() {
        var limit = new GuessLimit();
        for (int i = 0; i < GuessLimit.BURST; i++) {
            assertThat(limit.allows("a", 0)).isTrue();
            limit.failed("a", 0);
        }
        assertThat(limit.allows("a", GuessLimit.GUESS_NANOS - 1)).isFalse();
        assertThat(limit.allows("b", 0)).isTrue();
        assertThat(limit.allows("a", GuessLimit.GUESS_NANOS)).isTrue();
    }
}
