package io.quorate.cli.migration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.cli.migration.Importer.Way;
import io.quorate.cli.migration.Redises.Kind;
import io.quorate.core.Soak;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/// Status 0 of an import means that all keys of the whole source were equal while it stood still, and that no
/// key of a client was replaced or deleted without `--overwrite`.
@Tag("slow")
@Tag("faults")
class VerdictTest {
    @RegisterExtension
    static final EmptyNode NODE = new EmptyNode("1MiB");

    @TempDir
    private Path folder;

    private int port;
    private Importer importer;

    @BeforeEach
    void findNode() throws IOException {
        port = NODE.port();
        importer = new Importer(folder, port);
    }

    private String here(String line) throws IOException {
        return Redises.ask(port, line);
    }

    private void expect(Outcome outcome, Way way, Redises source, boolean isOverwriting) throws Exception {
        assertThat(importer.run(way, way == Way.FILE ? source.save() : source.address(), isOverwriting))
                .as(importer::said)
                .isEqualTo(outcome);
    }

    private static String all(String command, int count, String value) {
        return IntStream.range(0, count).mapToObj(i -> " key" + i + value).collect(Collectors.joining("", command, ""));
    }

    static LongStream seeds() {
        long first = Soak.seed();
        return LongStream.range(first, first + Soak.count(4, 200));
    }

    @ParameterizedTest(name = "-Dseed={0}")
    @MethodSource("seeds")
    void generatedMovesKeepThePromise(long seed) throws Exception {
        new Move(seed, port, folder).run();
    }

    @Test
    void theRunAfterAnInterruptedScanLeavesNoStaleKey() throws Exception {
        try (var source = new Redises(Kind.SINGLE, folder)) {
            source.write(all("MSET", 4_000, " old"));
            source.relay().after(130_000, () -> {
                throw new IOException("cut");
            });
            expect(Outcome.FAILED, Way.SCAN, source, false);
            assertThat(Long.parseLong(here("DBSIZE"))).isBetween(1L, 3_999L);
            source.write(all("MSET", 4_000, " new"));
            expect(Outcome.WHOLE, Way.SCAN, source, false);
            assertThat(here(all("MGET", 4_000, ""))).doesNotContain("old", "null");
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"SCAN", "FILE"})
    void aSecondRunUndoesNothingThatClientsDid(Way way) throws Exception {
        try (var source = new Redises(Kind.SINGLE, folder)) {
            source.write("MSET balance 100 session 1");
            expect(Outcome.WHOLE, Way.SCAN, source, false);
            here("INCRBY balance 50");
            here("DEL session");
            expect(Outcome.FAILED, way, source, false);
            var stranger = new Importer(Files.createDirectory(folder.resolve("other")), port);
            assertThat(stranger.run(way, way == Way.FILE ? source.save() : source.address(), false))
                    .isEqualTo(Outcome.FAILED);
            assertThat(here("MGET balance session")).isEqualTo("[150, null]");
            here("DEL balance");
            expect(Outcome.FAILED, way, source, false);
            assertThat(here("DBSIZE")).isEqualTo("0");
            expect(Outcome.WHOLE, way, source, true);
            assertThat(here("MGET balance session")).isEqualTo("[100, 1]");
        }
    }

    @Test
    void theStreamReplacesNoKeyOfAClient() throws Exception {
        try (var source = new Redises(Kind.SINGLE, folder)) {
            source.write("SET balance 100");
            importer.whileFollowing(() -> {
                here("SET balance 150");
                source.write("SET balance 90");
            });
            expect(Outcome.FAILED, Way.FOLLOW, source, false);
            assertThat(here("GET balance")).isEqualTo("150");
            expect(Outcome.WHOLE, Way.FOLLOW, source, true);
            assertThat(here("GET balance")).isEqualTo("90");
        }
    }

    @Test
    void theStreamReplacesNoWriteToALargeKey() throws Exception {
        try (var source = new Redises(Kind.SINGLE, folder)) {
            fillLargeHash(source);
            importer.whileFollowing(() -> {
                source.write("HSET hash balance 100");
                await("HGET hash balance", "100");
                here("HSET hash balance 150");
                source.write("HSET hash balance 90");
            });
            expect(Outcome.FAILED, Way.FOLLOW, source, false);
            assertThat(here("HGET hash balance")).isEqualTo("150");
            expect(Outcome.WHOLE, Way.FOLLOW, source, true);
        }
    }

    private static void fillLargeHash(Redises source) throws IOException {
        source.write("CONFIG SET rdbcompression no"); // so that the hash comes in pieces
        for (int i = 0; i < 8; i++) source.write("HSET hash " + i + " " + "v".repeat(400_000));
    }

    private void await(String request, String reply) {
        MoveInTest.await(() -> here(request).equals(reply));
    }

    @Test
    void aLargeValueReplacesNoWriteWhileItArrives() throws Exception {
        try (var source = new Redises(Kind.SINGLE, folder);
                var target = new Relay(port)) {
            fillLargeHash(source);
            importer = new Importer(folder, target.port());
            target.once("DBSIZE", "1"::equals, () -> here("HSET hash 0 a 1 a 2 a 3 a 4 a 5 a 6 a 7 a"));
            expect(Outcome.FAILED, Way.SCAN, source, false);
            assertThat(here("HVALS hash") + here("DBSIZE")).isEqualTo("[a, a, a, a, a, a, a, a]1");
        }
    }

    @ParameterizedTest
    @EnumSource(Way.class)
    void aWriteWhoseReplyIsLostUndoesNoDeletion(Way way) throws Exception {
        try (var source = new Redises(Kind.SINGLE, folder);
                var target = new Relay(port)) {
            importer = new Importer(folder, target.port());
            target.once("EXISTS session", "1"::equals, () -> {
                here("DEL session");
                throw new IOException("cut");
            });
            if (way == Way.FOLLOW) importer.whileFollowing(() -> source.write("MSET session 1 other 1"));
            else source.write("MSET session 1 other 1");
            expect(Outcome.FAILED, way, source, false);
            assertThat(here("MGET session other")).as(importer::said).isEqualTo("[null, 1]");
        }
    }

    @Test
    void aLibraryThatAClientLoadsAfterTheCheckStays() throws Exception {
        String code = "#!lua\tname=shared\nredis.register_function('f',function()return(%d)end)";
        try (var source = new Redises(Kind.SINGLE, folder);
                var target = new Relay(port)) {
            assertThat(source.write("FUNCTION LOAD " + code.formatted(1))).isEqualTo("shared");
            importer = new Importer(folder, target.port());
            here("CONFIG RESETSTAT");
            target.once(
                    "INFO commandstats",
                    calls -> calls.contains("cmdstat_function"),
                    () -> here("FUNCTION LOAD " + code.formatted(2)));
            expect(Outcome.FAILED, Way.SCAN, source, false);
            assertThat(here("FCALL f 0")).isEqualTo("2");
        } finally {
            here("FUNCTION FLUSH");
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"SCAN", "FOLLOW"})
    void aTableWithoutConditionalWritesNeedsOverwrite(Way way) throws Exception {
        here("TABLE CREATE hot salt=2");
        try (var source = new Redises(Kind.SINGLE, folder)) {
            if (way == Way.FOLLOW) importer.whileFollowing(() -> source.write("INCR hot:count"));
            else source.write("INCR hot:count");
            expect(Outcome.FAILED, way, source, false);
            assertThat(importer.said()).contains("table hot has salt", "--overwrite");
            assertThat(here("GET hot:count")).isEqualTo("null");
            expect(Outcome.WHOLE, way, source, true);
        } finally {
            here("TABLE DROP hot FORCE");
        }
    }

    @Test
    void aMissingRightToReadPagesIsNamed() throws Exception {
        here("HSET hash field value");
        here("ACL SETUSER reader on >secret ~* +@all -hscan");
        try (var target = new Target(Server.of("redis://reader:secret@127.0.0.1:" + port), 0)) {
            assertThatThrownBy(() -> Held.large(target, "hash", 0)).hasMessageContaining("NOPERM");
        } finally {
            here("ACL DELUSER reader");
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"SCAN", "FOLLOW"})
    void aSourceThatRestartsFromAnOlderDumpTakesNothingBack(Way way) throws Exception {
        try (var source = new Redises(Kind.SINGLE, folder)) {
            source.write(all("MSET", 100, " old"));
            source.save();
            source.write("MSET newer 1 key0 new");
            importer.beforeComparison(() -> source.write("SET key0 new"));
            expect(Outcome.CHANGING, way, source, false);
            source.restart();
            expect(Outcome.FAILED, way, source, false);
            assertThat(here("MGET newer key0")).isEqualTo("[1, new]");
            expect(Outcome.WHOLE, way, source, true);
            assertThat(here("MGET newer key0")).isEqualTo("[null, old]");
        }
    }

    @Test
    void aScanOfOneAddressReadsTheWholeCluster() throws Exception {
        try (var source = new Redises(Kind.CLUSTER, folder)) {
            for (int i = 0; i < 30; i++) source.write("SET key" + i + " v");
            source.allow(Redises.RIGHTS + " -cluster");
            expect(Outcome.FAILED, Way.SCAN, source, false);
            source.allow(Redises.RIGHTS);
            expect(Outcome.WHOLE, Way.SCAN, source, false);
            assertThat(here("DBSIZE")).isEqualTo("30");
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"SCAN", "FILE"})
    void aValueThatIsRefusedCostsNoKey(Way way) throws Exception {
        try (var source = new Redises(Kind.SINGLE, folder)) {
            byte[] incompressible = new byte[1 << 20];
            new SplittableRandom(1).nextBytes(incompressible);
            source.write("HSET hash small 1 large a" + HexFormat.of().formatHex(incompressible));
            source.write("SET other 1");
            here("HSET hash own 1");
            for (boolean isOverwriting : List.of(false, true)) {
                expect(Outcome.WITHOUT_REFUSED, way, source, isOverwriting);
                assertThat(here("HGETALL hash") + here("DBSIZE")).isEqualTo("[own, 1]2");
            }
        }
    }

    @Test
    void snapshotsExpiryAndOtherDatabasesAreNoChange() throws Exception {
        try (var source = new Redises(Kind.SINGLE, folder)) {
            source.write("SET key 1");
            source.write("SET brief 1 PX 100");
            source.write("HSETEX hash PX 100 FIELDS 1 brief 1");
            importer.beforeComparison(source::save);
            expect(Outcome.WHOLE, Way.SCAN, source, false);
            importer.choose("0");
            importer.beforeComparison(() -> source.write("COPY key key DB 3"));
            expect(Outcome.WHOLE, Way.SCAN, source, false);
            importer.beforeComparison(() -> source.write("SET key 2"));
            expect(Outcome.CHANGING, Way.SCAN, source, false);
            assertThat(here("GET key")).as("a comparison repairs nothing").isEqualTo("1");
        }
    }

    @Test
    void largeCollectionsAreCopiedAndComparedInPages() throws Exception {
        try (var source = new Redises(Kind.SINGLE, folder)) {
            for (int i = 1; i <= 20; i++) {
                String element = i + "v".repeat(500_000);
                source.write("HSET hash " + i + " " + element);
                source.write("XADD stream " + i + "-0 field " + element);
            }
            source.write("HPEXPIREAT hash " + Contents.DEADLINE + " FIELDS 1 1");
            source.write("XGROUP CREATE stream group 0");
            source.write("XREADGROUP GROUP group reader COUNT 2 STREAMS stream >");
            expect(Outcome.WHOLE, Way.SCAN, source, false);
            source.write("XACK stream group 1-0");
            expect(Outcome.WHOLE, Way.SCAN, source, false);
            assertThat(Contents.of(port)).isEqualTo(source.contents());
        }
    }
}
