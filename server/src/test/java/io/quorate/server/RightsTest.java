package io.quorate.server;

import static io.quorate.core.Waiting.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.core.command.Command;
import java.io.IOException;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The rights of the user `u` at a single node, which has the tables `ledger` and `other`.
class RightsTest {
    private static final String NO_KEY = "-NOPERM No permissions to access a key";

    private static RunningNode node;

    private LineClient admin;
    private LineClient user;

    @BeforeAll
    static void start(@TempDir Path folder) throws StartException, IOException {
        node = RunningNode.start(folder, "durability=buffered");
        assertThat(node.talk("TABLE CREATE ledger\r\nTABLE CREATE other\r\nQUIT\r\n"))
                .isEqualTo("+OK\r\n".repeat(3));
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    @BeforeEach
    void logIn() throws IOException {
        admin = new LineClient(node.port());
        user = new LineClient(node.port());
        grant("-@all");
        assertThat(user.ask("AUTH u any", 1)).isEqualTo("+OK");
    }

    @AfterEach
    void disconnect() throws IOException {
        admin.close();
        user.close();
    }

    private void grant(String rules) throws IOException {
        assertThat(admin.ask("ACL SETUSER u reset on nopass " + rules, 1)).isEqualTo("+OK");
    }

    /// The replies to some requests of the user `default`, in one line.
    private static String asDefault(String requests) throws IOException {
        return node.talk(requests + "\r\nQUIT\r\n").replace("\r\n", " ");
    }

    private static Stream<Command> allCommands() {
        return node.node().commands().listed().stream()
                .flatMap(each -> Stream.concat(Stream.of(each), each.subcommands().stream()));
    }

    @Test
    void rulesCanNameEveryCommand() {
        assertThat(allCommands())
                .filteredOn(Command::isListed)
                .allSatisfy(each -> grant("+" + each.name() + " -" + each.name()))
                .allSatisfy(each -> {
                    if (each.name().contains("|")) return;
                    // Only a command without subcommands can be allowed with any first argument.
                    assertThat(admin.ask("ACL SETUSER u +" + each.name() + "|nosuch", 1))
                            .as(each.name())
                            .startsWith(each.subcommands().isEmpty() ? "+OK" : "-ERR");
                });
    }

    @Test
    void noCommandWithKeysHasChannelsOrAReach() {
        assertThat(allCommands())
                .filteredOn(each -> each.reach().isPresent() || each.is(Command.Flag.PUBSUB))
                .isNotEmpty()
                .allSatisfy(each -> assertThat(each.keys()).as(each.name()).isEmpty());
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', quoteCharacter = '`', textBlock = """
        +@read -get ~*                  ; GET a                                   ; run the 'get' command
        +client -client|kill            ; CLIENT ID                               ;
        +client -client|kill            ; CLIENT KILL ID 1                        ; run the 'client|kill' command
        +select|1                       ; SELECT 1                                ;
        +select|1                       ; SELECT 2                                ; run the 'select' command
        +select|1 -@connection          ; SELECT 1                                ; run the 'select' command
        +@all %W~a                      ; SET a 1                                 ;
        +@all %W~a                      ; STRLEN a                                ;
        +@all %W~a                      ; SET a 1 GET                             ; access the 'a' key
        +@all %W~a                      ; SET a 1 IFEQ guess                      ; access the 'a' key
        +@all %R~a                      ; BITFIELD a GET u8 0                     ;
        +@all %R~a                      ; BITFIELD a GET u8 0 SET u8 0 1          ; access the 'a' key
        +@all %R~a %W~b                 ; COPY a b                                ;
        +@all %R~a %W~b                 ; ZUNIONSTORE b 2 a c                     ; access the 'c' key
        +@all ~a                        ; SORT a STORE a STORE b                  ; access the 'b' key
        +@all ~a                        ; GEORADIUS a 0 0 1 m STORE a STORE b     ; access the 'b' key
        +@all ~[^b]*                    ; XREADGROUP COUNT 1 GROUP STREAMS c STREAMS b > ; access the 'b' key
        +mget ~a (+mget ~b)             ; MGET a b                                ; access the 'b' key
        +get ~a (+set ~b)               ; SET b 1                                 ;
        +@all &news.*                   ; PUBLISH news.a 1                        ;
        +@all &news.*                   ; SUBSCRIBE news.a sport                  ; access the 'sport' channel
        +@all &news.*                   ; PSUBSCRIBE news.a*                      ; access the 'news.a*' channel
        +set ~a                         ; ONCE t WITHRECEIPT SET a 1              ;
        +set ~a                         ; SESSION                                 ;
        -@all                           ; SESSION                                 ; run the 'session' command
        +get ~a                         ; AT eventual SET a 1                     ; run the 'set' command
        +get ~a                         ; AFTER t GET b                           ; access the 'b' key
        +@all -once ~a                  ; ONCE t SET a 1                          ; run the 'once' command
        +@all -at ~a                    ; AT eventual GET a                       ; run the 'at' command
        +set ~a                         ; FENCED b 1 SET a 1                      ; access the 'b' key
        +set ~a %R~b                    ; FENCED b 1 SET a 1                      ;
        +@write ~a                      ; LOCK b 1                                ; access the 'b' key
        +@all ~a*                       ; LOCKS ab*                               ;
        +@all ~a*                       ; LOCKS                                   ; access the keys of '*'
        +@all ~a*                       ; KEYS ab*                                ;
        +@all ~a*                       ; KEYS *                                  ; access the keys of '*'
        +@all %W~a*                     ; KEYS a*                                 ; access the keys of 'a*'
        +@read %T~ledger                ; SCAN 0 COUNT 5 MATCH ledger:*           ;
        +@all ~a*                       ; SCAN 0 MATCH a* MATCH b*                ; access the keys of 'b*'
        +@all ~a*                       ; SCAN 0 TYPE MATCH COUNT a*              ; access the keys of '*'
        +@all -@dangerous ~*            ; FLUSHALL                                ; run the 'flushall' command
        +@all %R~* ~a*                  ; FLUSHALL                                ; access the keys of '*'
        +@all %T~default                ; FLUSHDB                                 ; access the keys of '*'
        +@all %W~*                      ; FLUSHDB                                 ;
        +@all ~a*                       ; SWAPDB 0 1                              ; access the keys of '*'
        +@all %R~*                      ; TRANSACTIONS                            ;
        +@all %R~*                      ; TRANSACTIONS SETTLE 1 ABORT             ; access the keys of '*'
        +@all ~a*                       ; FUNCTION LOAD code                      ;
        +@all ~a*                       ; FUNCTION LOAD REPLACE code              ; access the keys of '*'
        +@all ~a*                       ; FUNCTION FLUSH                          ; access the keys of '*'
        +get ~a* (+slowlog %R~*)        ; SLOWLOG GET                             ;
        +@all ~a*                       ; BACKUP folder                           ; access the keys of '*'
        +@all %T~led*                   ; SET ledger:1 1                          ;
        +@all %T~led*                   ; SET ledge:1 1                           ; access the 'ledge:1' key
        +@all %RT~ledger                ; SET ledger:1 1                          ; access the 'ledger:1' key
        +@all %T~default                ; MGET a b:1 ledger:1                     ; access the 'ledger:1' key
        +@read %RT~ledger               ; BULK PLAN TABLE ledger                  ;
        +@read %R~ledger:*              ; BULK PLAN TABLE ledger                  ;
        +@read %RT~ledger               ; BULK PLAN MATCH ledger:1*               ;
        +@read %RT~ledger               ; BULK PLAN MATCH ledger*                 ; access the keys of 'ledger*'
        +@read %RT~ledger               ; BULK PLAN TABLE ledger TABLE other      ; access the keys of 'other'
        +@read %WT~ledger               ; BULK PLAN TABLE ledger                  ; access the keys of 'ledger'
        +@read %RT~led*                 ; BULK PLAN TABLE ledge                   ; access the keys of 'ledge'
        +@read ~a?*                     ; BULK PLAN MATCH a*                      ; access the keys of 'a*'
        +@all ~ledger:1*                ; LOST ledger                             ; access the keys of 'ledger'
        +@all ~ledger:1*                ; DISCARDED ledger                        ; access the keys of 'ledger'
        +@all ~ledger:1*                ; LATENESS ledger                         ; access the keys of 'ledger'
        +@read ~ledger:1*               ; WATERMARK ledger                        ;
        +@read ~ledger:1*               ; WATERMARK default                       ; access the keys of 'default'
        +@read %T~ledger                ; TABLE DESCRIBE other                    ; access the keys of 'other'
        +@all %T~new                    ; TABLE CREATE new                        ;
        +@all %RT~ledger                ; TABLE DROP ledger FORCE                 ; access the keys of 'ledger'
        +@read +@write ~*               ; TABLE ALTER ledger n=1                  ; run the 'table|alter' command
        """)
    void aRequestIsHeldToTheRules(String rules, String request, String missing) throws IOException {
        grant(rules);
        if (missing == null) {
            assertThat(admin.ask("ACL DRYRUN u " + request, 1)).isEqualTo("+OK");
            return;
        }
        assertThat(admin.ask("ACL DRYRUN u " + request, 2)).endsWith("User u has no permissions to " + missing);
        assertThat(user.ask(request, 1)).startsWith("-NOPERM ");
    }

    @Test
    void aTokenOfAnotherUsersPlanReadsNothing() throws IOException {
        String token = Stream.of(asDefault("BULK PLAN TABLE other").split(" ", -1))
                .filter(word -> word.startsWith("AQ"))
                .findFirst()
                .orElseThrow();
        grant("+@all %T~ledger");
        assertThat(user.ask("BULK READ " + token + " 0", 1))
                .isEqualTo("-NOPERM No permissions to access the keys of 'other'");
        grant("+@all %T~other");
        assertThat(user.ask("BULK READ " + token + " 0", 1)).isEqualTo("*3");
    }

    @Test
    void sortFormsKeysOnlyForAUserWhoReadsAll() throws IOException {
        grant("+sort ~none* (+get ~*)");
        assertThat(user.ask("SORT none BY nosort", 1)).isEqualTo("*0");
        assertThat(user.ask("SORT none BY none*", 1)).startsWith("-ERR BY option of SORT denied");
        assertThat(user.ask("SORT none GET none*", 1)).startsWith("-ERR GET option of SORT denied");
        grant("+sort %R~*");
        assertThat(user.ask("SORT none BY a* GET b*", 1)).isEqualTo("*0");
    }

    @Test
    void aTransactionIsCheckedWhenItIsQueuedAndWhenItRuns() throws IOException {
        grant("+@all ~t1 ~t2");
        assertThat(user.ask("MULTI\r\nSET t3 1\r\nEXEC", 3)).startsWith("+OK " + NO_KEY + " -EXECABORT");
        assertThat(user.ask("MULTI\r\nSET t1 1\r\nSET t2 1", 3)).isEqualTo("+OK +QUEUED +QUEUED");
        grant("+@all ~t1");
        assertThat(user.ask("EXEC", 3))
                .startsWith("*2 +OK -NOPERM ACLs rules changed")
                .endsWith("specified keys");
        assertThat(admin.ask("EXISTS t1 t2 t3", 1)).isEqualTo(":1");
        grant("+multi +ping");
        assertThat(user.ask("MULTI\r\nEXEC\r\nPING", 3))
                .contains("because of: NOPERM User u")
                .endsWith("+PONG");
    }

    @Test
    void scriptsAndFunctionsHaveTheRightsOfTheirCaller() throws IOException {
        grant("+@scripting +get ~s1");
        assertThat(user.ask("EVAL \"return redis.call('get', 's2')\" 0", 1))
                .startsWith("-ERR ACL failure in script: No permissions to access a key");
        String checks = "local c = redis.acl_check_cmd return {c('get', 's1'), c('get', 's2'), c('publish')}";
        assertThat(user.ask("EVAL \"" + checks + "\" 0", 4)).isEqualTo("*3 :1 $-1 $-1");
        String library = "#!lua name=l\\nredis.register_function('f', function() return redis.call('del', 's1') end)";
        assertThat(admin.ask("FUNCTION LOAD \"" + library + "\"", 2)).isEqualTo("$1 l");
        assertThat(user.ask("FCALL f 1 s1", 1)).contains("User u has no permissions to run the 'del' command");
        assertThat(asDefault("ACL LOG 1")).contains("count :1", "context $3 lua $6 object $3 del");
    }

    @Test
    void aTokenRepeatsNoReplyThatTheUserMayNotRead() throws IOException {
        String script = "ONCE first EVAL \"return redis.call('getdel', 'hidden')\" 1 o1";
        assertThat(admin.ask("SET hidden value\r\n" + script, 3)).isEqualTo("+OK $5 value");
        grant("+@all ~o1");
        assertThat(user.ask(script, 1)).startsWith("-NOPERM nothing was done: the token 'first'");
        assertThat(user.ask("ONCE first SET o1 guess", 1)).endsWith("has come from another user before");
        String transaction = "MULTI\r\nINCR o1\r\n";
        assertThat(user.ask((transaction + "ONCE second EXEC\r\n").repeat(2) + transaction, 10))
                .isEqualTo("+OK +QUEUED *1 :1 ".repeat(2) + "+OK +QUEUED");
        grant("+@all");
        assertThat(user.ask("ONCE second EXEC", 1)).startsWith("-NOPERM ACLs rules changed");
    }

    @Test
    void aSubscriberIsDisconnectedWhenItLosesOneOfItsChannels() throws IOException {
        grant("+@all &a &b*");
        user.ask("SUBSCRIBE a\r\nPSUBSCRIBE b*", 12);
        grant("&a (&b*)");
        assertThat(admin.ask("PUBLISH b1 kept", 1)).isEqualTo(":1");
        assertThat(user.read(9)).endsWith("kept");
        grant("+@all &a &b1");
        assertThat(admin.ask("PUBLISH a lost", 1)).isEqualTo(":0");
        assertThatThrownBy(() -> user.read(1)).isInstanceOf(IOException.class);
    }

    @ParameterizedTest
    @CsvSource({"+@all -@dangerous ~*", "+@all ~mine", "+@all %W~*"})
    void aMonitorIsDisconnectedWhenItLosesTheCommandOrKeys(String rules) throws IOException {
        grant("+monitor %R~*");
        assertThat(user.ask("MONITOR", 1)).isEqualTo("+OK");
        grant("+@admin ~*");
        admin.ask("PING", 1);
        assertThat(user.read(1)).endsWith("\"PING\"");
        grant(rules);
        admin.ask("PING", 1);
        assertThatThrownBy(() -> user.read(1)).isInstanceOf(IOException.class);
    }

    @Test
    void trackingNamesOnlyKeysOfTheUser() throws IOException {
        grant("+@all ~mine");
        user.ask("HELLO 3\r\nCLIENT TRACKING ON BCAST", "+OK");
        admin.ask("MSET foreign 1 mine 1", 1);
        assertThat(user.read(6)).isEqualTo(">2 $10 invalidate *1 $4 mine");
        grant("+@all ~foreign");
        assertThat(user.read(4)).isEqualTo(">2 $10 invalidate _");
    }

    @Test
    void theArgumentsOfARunningFunctionAreShownOnlyToReadersOfAllKeys() throws IOException {
        grant("+@all ~mine");
        admin.ask(
                "FUNCTION LOAD \"#!lua name=spin\\nredis.register_function('spin', function() while true do end end)\"",
                2);
        admin.send("FCALL spin 1 foreign");
        String seen = await().until(
                        () -> node.talk("AUTH u any\r\nFUNCTION STATS\r\nQUIT\r\n"), stats -> stats.contains("spin"));
        String whole = asDefault("FUNCTION STATS\r\nFUNCTION KILL");
        admin.read(1);

        assertThat(seen).contains("FCALL").doesNotContain("foreign");
        assertThat(whole).contains("foreign");
    }

    @Test
    void refusalsAreLoggedAndCounted() throws IOException {
        grant("+get +publish");
        asDefault("ACL LOG RESET\r\nCONFIG RESETSTAT");
        user.ask("GET a\r\nPING\r\nGET a\r\nPUBLISH c 1\r\nAUTH nobody wrong", 5);
        assertThat(asDefault("ACL LOG"))
                .startsWith("*4 ")
                .containsSubsequence("auth", "nobody", "channel", ":2 $6 reason $3 key", "user=u", "command", "ping");
        assertThat(asDefault("INFO stats"))
                .contains("denied_auth:1", "denied_cmd:1", "denied_key:2", "denied_channel:1");
        asDefault("CONFIG SET acllog-max-len 1");
        user.ask("GET b", 1);
        assertThat(asDefault("ACL LOG\r\nCONFIG SET acllog-max-len 128")).startsWith("*1 ");
    }

    @Test
    void usersAreListedAndDescribed() throws IOException {
        grant("+acl|whoami %RT~ledger (&c +publish)");
        assertThat(user.ask("ACL WHOAMI", 2)).isEqualTo("$1 u");
        assertThat(admin.ask("ACL USERS", 5)).isEqualTo("*2 $7 default $1 u");
        assertThat(asDefault("ACL LIST")).contains("user default on nopass sanitize-payload ~* &* +@all");
        assertThat(asDefault("ACL GETUSER u"))
                .containsSubsequence("-@all +acl|whoami", "%RT~ledger", "selectors", "&c");
        assertThat(asDefault("ACL CAT blocking")).contains(" blpop ", " lock ").doesNotContain(" get ");
        assertThat(admin.ask("ACL GENPASS 9", 2)).matches("\\$3 [0-9a-f]{3}");
        assertThat(admin.ask("ACL SETUSER u +get +nosuch", 1))
                .startsWith("-ERR Error in ACL SETUSER modifier '+nosuch'");
        assertThat(user.ask("GET ledger:1", 1)).startsWith("-NOPERM User u has no permissions to run");
        assertThat(admin.ask("ACL DELUSER u default", 1)).isEqualTo("-ERR The 'default' user cannot be removed");
        assertThat(admin.ask("ACL DELUSER u u nobody", 1)).isEqualTo(":1");
    }
}
