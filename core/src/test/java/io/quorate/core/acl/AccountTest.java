package io.quorate.core.acl;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.quorate.core.shard.Prefixes;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Rules, and the way in which they are printed.
class AccountTest {
    private static final String HASH_OF_ABC = "ba7816bf8f01cfea414140de5dae2223b00361a396177a9cb410ff61f20015ad";

    static List<byte[]> words(String line) {
        return Stream.of(line.split(" ", -1))
                .map(word -> word.getBytes(ISO_8859_1))
                .toList();
    }

    static Account user(String rules) {
        return Account.named("u", false).apply(words(rules), false, Prefixes.NAMES);
    }

    private static String described(Account account) {
        return new String(account.describe(), ISO_8859_1);
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
        allkeys allchannels allcommands          ; ~* &* +@all
        +GET -set +@Read +get                    ; resetchannels -@all -set +@read +get
        +config|get +config|set -config          ; resetchannels -@all -config
        +config -config|set +select|0            ; resetchannels -@all +config -config|set +select|0
        +get +@all -debug -module|load -failover ; resetchannels +@all -debug -module|load -failover
        %R~a %W~b ~c %w~a %RW~d                  ; ~a %W~b ~c ~d resetchannels -@all
        ~a resetkeys &x &y &x                    ; resetchannels &x &y -@all
        %T~a %TR~b %wt~c %RT~c ~a                ; %T~a %RT~b %T~c ~a resetchannels -@all
        (+get ~a) (&* +publish)                  ; resetchannels -@all (~a resetchannels -@all +get) (&* -@all +publish)
        (+get) clearselectors                    ; resetchannels -@all
        on nopass ~* &* +@all (+get) reset       ; resetchannels -@all
        """)
    void rulesArePrintedAsRedisPrintsThem(String rules, String printed) {
        assertThat(described(user(rules))).isEqualTo("user u off sanitize-payload " + printed);
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', quoteCharacter = '`', textBlock = """
        on +nosuch       ; 1 ; Unknown command or category name in ACL
        +@nosuch         ; 0 ; Unknown command or category name in ACL
        +config|nosuch   ; 0 ; Unknown command or category name in ACL
        -select|0        ; 0 ; Unknown command or category name in ACL
        +config|get|port ; 0 ; Allowing first-arg of a subcommand is not supported
        +get|            ; 0 ; Syntax error
        %~a              ; 0 ; Syntax error
        %RR~a            ; 0 ; Syntax error
        %T~              ; 0 ; Syntax error
        %T~ledger:*      ; 0 ; The name of a table has no ':'
        on (+get on)     ; 1 ; Syntax error
        (~"a)            ; 0 ; Syntax error
        on (+get ~a      ; 1 ; Unmatched parenthesis in acl selector
        ~* %T~a          ; 1 ; Adding a pattern after the * pattern (or the 'allkeys' flag)
        &* &a            ; 1 ; Adding a pattern after the * pattern (or the 'allchannels' flag)
        on #abc          ; 1 ; The password hash must be exactly 64 characters
        """)
    void aWrongRuleIsNamedWithItsReason(String rules, int index, String reason) {
        RuleException wrong = catchThrowableOfType(RuleException.class, () -> user(rules));
        assertThat(wrong.index()).isEqualTo(index);
        assertThat(wrong.reason()).startsWith(reason);
    }

    @ParameterizedTest
    @ValueSource(strings = {"<secret", "#secret", "!secret", "(+get >secret)", "(>secret", "(\">secret\")"})
    void noErrorRepeatsAPassword(String rules) {
        assertThatThrownBy(() -> user(rules)).hasMessageContaining("(redacted)").hasMessageNotContaining("secret");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "on >a >b skip-sanitize-payload %R~x &y +@read -get +select|1 (%WT~t +set)",
                "%R~* %W~* ~other",
                "~first %RW~*",
                "(\"~a\\\"b\" '~c\\'' \"&d)\" +get)",
                "~\u00ff\u00c0 +select|\u00c0 ~"
            })
    void storedRulesLeadToTheSameAccount(String rules) {
        Account account = user(rules);
        String line = account.rules().stream().map(Words::text).collect(Collectors.joining(" "));
        assertThat(Account.restore("u", account.rules())).isEqualTo(account);
        assertThat(Account.named("u", true).apply(words(line), true, Prefixes.NAMES))
                .isEqualTo(account);
    }

    @Test
    void storedRulesMayNameCommandsOfANewerRelease() {
        assertThat(described(Account.restore("u", words("+@all -newer -@newest"))))
                .endsWith("+@all -newer -@newest");
    }

    @Test
    void passwordsAreKeptAsHashes() {
        Account account = user("on >abc >other #" + HASH_OF_ABC + " <other");
        assertThat(account.passwordHashes()).containsExactly(HASH_OF_ABC);
        assertThat(account.hasPassword("abc".getBytes(UTF_8))).isTrue();
        assertThat(account.hasPassword("other".getBytes(UTF_8))).isFalse();
        assertThat(user(">abc nopass").hasPassword(new byte[0])).isTrue();
        assertThat(user("nopass >abc").hasPassword(new byte[0])).isFalse();
        assertThat(user("nopass resetpass").hasPassword(new byte[0])).isFalse();
    }

    @Test
    void onlyAUserWhoIsOnLogsIn() {
        byte[] password = "abc".getBytes(UTF_8);
        assertThat(Accounts.OPEN.with(user("on >abc")).authenticate("u", password))
                .isPresent();
        assertThat(Accounts.OPEN.with(user("off >abc")).authenticate("u", password))
                .isEmpty();
        assertThat(Accounts.OPEN.authenticate("u", password)).isEmpty();
        assertThat(Accounts.OPEN.authenticate(Account.NODE.name(), password)).isEmpty();
    }

    @Test
    void newSelectorsAndResetUsersGetTheChannelsOfTheSetting() {
        assertThat(described(user("&a").apply(words("reset (+get)"), true, Prefixes.NAMES)))
                .endsWith("&* -@all (&* -@all +get)");
    }

    @Test
    void aNameIsOneWordOfText() {
        assertThat(Account.nameOf("zo\u00eb".getBytes(UTF_8))).isEqualTo("zo\u00eb");
        for (byte[] wrong : List.of(new byte[0], new byte[] {'a', ' '}, new byte[] {0}, new byte[] {-1})) {
            assertThatThrownBy(() -> Account.nameOf(wrong)).hasMessageStartingWith("ERR Usernames");
        }
    }
}
