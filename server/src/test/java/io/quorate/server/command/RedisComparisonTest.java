package io.quorate.server.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.command.RespConnection;
import io.quorate.server.BesideRedis;
import io.quorate.server.RunningNode;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A real Redis and a node must reply with the same bytes to the same requests.
@Tag("slow")
class RedisComparisonTest extends BesideRedis {
    private static void assertSame(String requests) throws IOException {
        String bytes = requests.replace(" | ", "\r\n") + "\r\nQUIT\r\n";
        String expected = RunningNode.talk(redis.port(), bytes);
        assertThat(steady(node.talk(bytes))).as(requests).isEqualTo(steady(expected));
    }

    /// Redis learns `avg_ttl` a moment later, and `subexpiry` exists since 7.4.
    private static String steady(String reply) {
        return reply.replaceAll("avg_ttl=\\d+(,subexpiry=0)?", "avg_ttl=")
                .replaceAll("[=$]\\d+(\r\n(?:txt:)?# Keyspace)", "$1");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "PING",
                "ping hello",
                "PING a b",
                "ECHO x",
                "ECHO",
                "SELECT 0",
                "SELECT x",
                "SELECT 16",
                "SELECT -1",
                "SELECT 99999999999",
                "SELECT 3 | SET k v | SELECT 0 | DBSIZE | GET k | SELECT 3 | DBSIZE | INFO keyspace",
                "SELECT 3 | MOVE k 4 | MOVE k 4 | DBSIZE | SELECT 4 | GET k | MOVE k 4 | MOVE k 16 | MOVE k x",
                "SELECT 5 | SET k v EX 1000 | COPY k k DB 6 | COPY k k | COPY k k DB 16 | INFO keyspace | FLUSHDB",
                "MULTI | SELECT 6 | GET k | SELECT 16 | DBSIZE | EXEC | GET k | RESET | GET k | FLUSHALL",
                "CONFIG GET databases",
                "AUTH x",
                "AUTH a b c",
                "AUTH default anything",
                "HELLO x",
                "HELLO 1",
                "HELLO 4",
                "HELLO 3 foo",
                "HELLO 3 AUTH a",
                "HELLO 3 SETNAME",
                "HELLO 2 SETNAME 'a b'",
                "RESET",
                "NOSUCH",
                "nosuch a 'b c' d",
                "CLIENT",
                "CLIENT nosuch",
                "CLIENT GETNAME",
                "CLIENT SETNAME me | CLIENT GETNAME",
                "CLIENT SETNAME 'a b'",
                "CLIENT SETNAME me | CLIENT SETNAME '' | CLIENT GETNAME",
                "CLIENT GETREDIR",
                "CLIENT TRACKINGINFO",
                "CLIENT TRACKING on OPTIN | CLIENT CACHING yes | CLIENT TRACKINGINFO | PING | CLIENT TRACKINGINFO",
                "CLIENT TRACKING on OPTOUT | CLIENT CACHING no | CLIENT GETREDIR | CLIENT TRACKINGINFO",
                "CONFIG GET tracking-table-max-keys",
                "CLIENT KILL nobody",
                "CLIENT KILL ID 99999",
                "CLIENT KILL ID x",
                "CLIENT KILL a b c",
                "CLIENT KILL TYPE nosuch",
                "CLIENT KILL TYPE replica",
                "CLIENT KILL TYPE SLAVE | CLIENT KILL TYPE master | CLIENT KILL TYPE pubsub",
                "CLIENT KILL TYPE",
                "CLIENT KILL ID x TYPE",
                "CLIENT KILL ID 0",
                "CLIENT KILL ID 99999 TYPE normal SKIPME no",
                "CLIENT KILL USER nosuch",
                "CLIENT KILL USER nosuch SKIPME",
                "CLIENT KILL SKIPME maybe",
                "CLIENT KILL ADDR 1.2.3.4:5 SKIPME no",
                "CLIENT KILL LADDR 1.2.3.4:5 SKIPME no",
                "CLIENT KILL ADDR 1.2.3.4:5 ADDR 1.2.3.4:6",
                "CLIENT KILL TYPE normal TYPE pubsub SKIPME no | PING",
                "CLIENT LIST TYPE replica",
                "CLIENT LIST TYPE pubsub",
                "CLIENT LIST TYPE",
                "CLIENT LIST ID 99999 99998",
                "CLIENT LIST ID",
                "CLIENT LIST TYPE nosuch",
                "CLIENT LIST ID x",
                "CLIENT LIST foo",
                "CLIENT NO-EVICT on",
                "CLIENT NO-EVICT maybe",
                "CLIENT PAUSE x",
                "CLIENT PAUSE -1",
                "CLIENT PAUSE 1 foo",
                "CLIENT UNPAUSE",
                "CLIENT UNBLOCK x",
                "CLIENT UNBLOCK 99999",
                "CLIENT UNBLOCK 99999 foo",
                "CLIENT REPLY maybe",
                "MULTI | CLIENT REPLY maybe | PING | EXEC | PING",
                "CLIENT REPLY OFF | PING | CLIENT REPLY ON | PING",
                "CLIENT REPLY SKIP | PING | ECHO b",
                "CLIENT REPLY SKIP | CLIENT REPLY SKIP | PING | ECHO b",
                "CLIENT MAINT_NOTIFICATIONS on",
                "CONFIG",
                "CONFIG nosuch",
                "CONFIG GET",
                "CONFIG GET save",
                "CONFIG GET nosuch*",
                "CONFIG GET maxmemory-polic[xy]",
                "CONFIG GET databas?x",
                "CONFIG SET maxclients",
                "CONFIG SET nosuch 1",
                "CONFIG SET nosuch 1 maxmemory 1",
                "CONFIG SET maxmemory 1 maxmemory 1",
                "CONFIG SET daemonize yes",
                "CONFIG SET save ''",
                "CONFIG SET tcp-keepalive 0 | CONFIG GET tcp-keepalive | CONFIG SET tcp-keepalive 300",
                "CONFIG SET list-compress-depth 1 | CONFIG GET list-compress-depth | CONFIG SET list-compress-depth 0",
                "CONFIG GET notify-keyspace-events",
                "CONFIG GET set-max-intset-entries",
                "CONFIG RESETSTAT",
                "COMMAND nosuch",
                "COMMAND INFO nosuch",
                "COMMAND DOCS nosuch",
                "COMMAND GETKEYS get k",
                "COMMAND GETKEYS mset a 1 b 2",
                "COMMAND GETKEYS get a b",
                "COMMAND GETKEYS nosuch a",
                "COMMAND GETKEYS ping a",
                "COMMAND GETKEYS eval x 0",
                "COMMAND GETKEYS fcall_ro x -1",
                "COMMAND GETKEYSANDFLAGS rename a b",
                "COMMAND GETKEYSANDFLAGS set a b",
                "COMMAND GETKEYSANDFLAGS set a b xx get",
                "COMMAND GETKEYSANDFLAGS bitfield a get u8 0",
                "COMMAND GETKEYSANDFLAGS bitfield a get u8 0 set u8 0 1",
                "COMMAND GETKEYSANDFLAGS zinter 2 a b",
                "COMMAND GETKEYSANDFLAGS zunionstore d 2 a b weights 1 2",
                "COMMAND GETKEYSANDFLAGS sort a by b_* get c_* store d store e",
                "COMMAND GETKEYS zinter 3 a b",
                "COMMAND GETKEYS zinter -1 a b",
                "COMMAND GETKEYS zunionstore d 9223372036854775807 a b",
                "COMMAND GETKEYS lmpop 1 a left count 2",
                "COMMAND GETKEYS object encoding a",
                "COMMAND GETKEYS object nosuch a",
                "COMMAND LIST FILTERBY foo bar",
                "COMMAND LIST FILTERBY MODULE x",
                "COMMAND LIST FILTERBY PATTERN mse*nx",
                "SLOWLOG",
                "SLOWLOG nosuch",
                "SLOWLOG RESET | SLOWLOG GET",
                "SLOWLOG GET x",
                "SLOWLOG GET -2",
                "SLOWLOG LEN x",
                "LATENCY LATEST",
                "LATENCY nosuch",
                "LATENCY GRAPH nosuch",
                "LATENCY GRAPH",
                "LATENCY DOCTOR x",
                "LATENCY HISTORY nosuch",
                "LATENCY RESET nosuch",
                "CONFIG GET latency-monitor-threshold",
                "CONFIG REWRITE",
                "CONFIG REWRITE x",
                "LATENCY HISTOGRAM nosuch",
                "WAIT 0 0",
                "WAIT 1 10",
                "WAIT x 0",
                "WAIT 1 -1",
                "WAIT 1",
                "SHUTDOWN foo",
                "SHUTDOWN SAVE NOSAVE",
                "BGSAVE foo",
                "TIME x",
                "MULTI | PING | ECHO a | EXEC",
                "MULTI | CLIENT GETNAME | SELECT 0 | EXEC",
                "MULTI | RESET | EXEC",
                "MULTI | NOSUCH | EXEC",
                "MULTI | WAIT 1 0 | EXEC",
                "MULTI | SET a b | SAVE | EXEC",
                "MULTI | SET a b | SHUTDOWN | EXEC",
                "MULTI | SET a b | CLIENT nosuch | EXEC",
                "MULTI | SET a b | OBJECT nosuch a | EXEC",
                "MULTI | SET a b | GET | EXEC",
                "MULTI | SET a b | MULTI | WATCH a | EXEC",
                "MULTI | EXEC a | PING | EXEC",
                "LATENCY RESET",
                "LATENCY HISTORY command",
                "PING | QUIT | PING",
            })
    void theSameIsAnsweredInBothVersionsOfTheProtocol(String requests) throws IOException {
        assertSame(requests);
        String inThree = "HELLO 3 | " + requests;
        String bytes = inThree.replace(" | ", "\r\n") + "\r\nQUIT\r\n";
        String expected = RunningNode.talk(redis.port(), bytes);
        assertThat(steady(withoutGreeting(node.talk(bytes)))).as(inThree).isEqualTo(steady(withoutGreeting(expected)));
    }

    /// Redis 7.4 gives no reply to a wrong password if an earlier reply has not left yet, so nothing is sent ahead.
    @ParameterizedTest
    @ValueSource(strings = {"AUTH a b", "HELLO 3 AUTH a b"})
    void wrongPasswordsAreRefusedAlike(String request) throws IOException {
        try (var theirs = new RespConnection(redis.port());
                var ours = new RespConnection(node.port())) {
            for (String protocol : List.of("2", "3")) {
                theirs.run("HELLO", protocol);
                ours.run("HELLO", protocol);
                assertThat(ours.run(request.split(" "))).isEqualTo(theirs.run(request.split(" ")));
            }
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "CLIENT SETINFO lib-name x | CLIENT SETINFO lib-ver 1 | CLIENT SETINFO foo x",
                "CLIENT SETINFO lib-name 'a b' | CLIENT SETINFO lib-name",
                "CLIENT NO-TOUCH on | CLIENT NO-TOUCH maybe",
                "CLIENT KILL MAXAGE 99999 | CLIENT KILL MAXAGE x | CLIENT KILL MAXAGE 0",
                "COMMAND GETKEYS get | COMMAND GETKEYS ping | COMMAND GETKEYSANDFLAGS sinterstore a b",
                "COMMAND GETKEYSANDFLAGS hexpire h 1 FIELDS 1 a",
                "HSET h a 1 b 2 | HEXPIRE h 1000 FIELDS 1 a | HTTL h FIELDS 2 b c | HPERSIST h FIELDS 2 a b | DEL h",
                "ZADD z 0.1 a | ZRANK z a WITHSCORE | ZREVRANK z b WITHSCORE | ZSCAN z 0 | DEL z",
                "MULTI | XREAD BLOCK 0 STREAMS s + | EXEC",
                "EVAL 'return redis.call(\"wait\", 1, 0)' 0",
                "EVAL 'return redis.call(\"blpop\", KEYS[1], 0)' 1 l",
                "EVAL 'return redis.call(\"xread\", \"block\", 0, \"streams\", KEYS[1], \"$\")' 1 s",
                "EVAL 'return type(os.clock())' 0",
                "EVAL 'return redis.call(\"echo\", 0.1)' 0 | EVAL 'return redis.call(\"echo\", 1e15)' 0",
                "EVAL 'redis.setresp(3) return {double = 0.1}' 0",
                "EVAL 'return redis.log(9, \"y\")' 0",
                "XGROUP HELP | XINFO HELP",
            })
    void whatIsNewerThanRedis70IsAnsweredAlike(String requests) throws IOException {
        redis.requireFollowedVersion();
        theSameIsAnsweredInBothVersionsOfTheProtocol(requests);
    }

    /// Versions and connection IDs differ; the rest of the reply begins after the (empty) list of modules.
    private static String withoutGreeting(String reply) {
        String end = "modules\r\n*0\r\n";
        String rest = reply.substring(reply.indexOf(end) + end.length());
        return rest.replaceFirst("^\\$7\r\nquorate\r\n\\$\\d+\r\n[^\r]*\r\n", "");
    }
}
