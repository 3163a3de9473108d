package io.quorate.cli.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.cli.cluster.S3Server;
import io.quorate.cli.status.AdminPort;
import io.quorate.server.QuorateCluster;
import io.quorate.server.client.RespClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The tarball, unpacked outside the checkout: manual, cluster, console, client, connector and jobs.
@Tag("release")
class TarballTest {
    /// A link to another file.
    private static final Pattern LINK = Pattern.compile("\\]\\((?!https?:)([^)#\\s]+)");

    private final Release release = Release.get();

    @TempDir
    private Path folder;

    TarballTest() throws IOException, InterruptedException {}

    @Test
    void theManualIsWhole() throws IOException {
        Path home = release.home();
        List<String> broken = new ArrayList<>();
        try (Stream<Path> files = Files.walk(home)) {
            for (Path page :
                    files.filter(file -> file.toString().endsWith(".md")).toList()) {
                // Pages about the code also link to its sources.
                if (page.startsWith(home.resolve("docs/internals")) || page.startsWith(home.resolve("runtime")))
                    continue;
                LINK.matcher(Files.readString(page))
                        .results()
                        .filter(link -> !Files.exists(page.resolveSibling(link.group(1))))
                        .forEach(link -> broken.add(home.relativize(page) + ": " + link.group(1)));
            }
        }

        assertThat(broken).isEmpty();
        assertThat(home.resolve("README.md")).content().contains("## Manual", "docs/reference/commands.md");
    }

    @Test
    void theStartUpCacheHasNoCodeForTheBuildersProcessor() throws Exception {
        String said = release.quorate("start", "--help")
                .with("QUORATE_JAVA_OPTS", "-XX:AOTMode=on -Xlog:aot+codecache+init=info:file=" + folder + "/aot.log")
                .output();
        assertThat(said).contains("Usage");
        assertThat(folder.resolve("aot.log")).content().contains("AOT Code Cache is empty");
    }

    @Test
    void theBillOfMaterialsListsEachLibraryOnce() throws IOException {
        List<String> listed =
                Prometheus.json(Files.readString(release.home().resolve("bom.cdx.json")))
                        .getConfigList("components")
                        .stream()
                        .map(component -> component.getString("bom-ref"))
                        .toList();

        assertThat(listed).doesNotHaveDuplicates();
        assertThat(String.join(" ", listed)).contains("/rocksdbjni@", "/lettuce-core@", "/apache-maven@");
    }

    @Test
    void aScenarioRunsFromAJarThatNodesDoNotLoad() throws Exception {
        assertThat(release.quorate("scenario", "lost-reply").output()).contains("Passed: ");
        assertThat(release.home().resolve("lib"))
                .isDirectoryNotContaining(
                        "glob:**/{quorate-tools,quorate-sim,quorate-bench,quorate-verify,quorate-doctor,jmh}-*");
    }

    @Test
    void aJobWithoutSparkNamesBothWaysToGetIt() throws Exception {
        assertThat(batch("sql", "SELECT 1").refusal())
                .contains("SPARK_HOME", "batch fetch-spark")
                .hasLineCount(1);

        Files.createFile(Files.createDirectory(folder.resolve("jars")).resolve("spark-sql_2.12-3.5.1.jar"));
        assertThat(batch("sql", "SELECT 1").with("SPARK_HOME", folder).refusal())
                .contains("spark-sql_2.12-3.5.1.jar", "Spark 4.1, 4.2 or 4.3", "batch fetch-spark")
                .hasLineCount(1);
    }

    @Test
    void theOlderSparkIsRefusedOnAJavaThatItCannotUse() throws Exception {
        Files.createFile(Files.createDirectory(folder.resolve("jars")).resolve("spark-sql_2.13-4.1.3.jar"));

        assertThat(batch("sql", "SELECT 1")
                        .with("SPARK_HOME", folder)
                        .with("JAVA_HOME", System.getProperty("java.home"))
                        .refusal())
                .contains("needs Java 17 or 21", "batch fetch-spark")
                .hasLineCount(1);
    }

    @Test
    void aDownloadWithAWrongChecksumLeavesNoSpark() throws Exception {
        String version = Files.readString(release.home().resolve("batch/spark.pom"))
                .replaceFirst("(?s).*<spark.version>(.*)</spark.version>.*", "$1");
        Path damaged = Files.createDirectories(folder.resolve("mirror/org/apache/spark/spark-sql_2.13/" + version));
        String pom = "spark-sql_2.13-" + version + ".pom";
        Files.writeString(damaged.resolve(pom), "<project/>");
        Files.writeString(damaged.resolve(pom + ".sha1"), "0".repeat(40));
        // The plugin comes from the usual repository, and Spark from the mirror.
        Path repository = release.folder().resolve("repository-without-spark");
        Files.createDirectories(repository.resolve("org/apache"));
        for (String parent : List.of("", "org", "org/apache")) {
            for (Path group : Release.list(release.repository().resolve(parent))) {
                Path link = repository.resolve(parent).resolve(String.valueOf(group.getFileName()));
                if (!Files.exists(link) && !link.endsWith("org/apache/spark")) Files.createSymbolicLink(link, group);
            }
        }
        Path settings = Files.writeString(folder.resolve("settings.xml"), """
            <settings>
              <mirrors><mirror><id>central</id><mirrorOf>*</mirrorOf><url>%s</url></mirror></mirrors>
            </settings>
            """.formatted(
                        folder.resolve("mirror").toUri()));

        String refusal = batch("fetch-spark")
                .with("MAVEN_ARGS", "--settings " + settings + " -Dmaven.repo.local=" + repository)
                .refusal();

        assertThat(refusal).contains("Checksum validation failed", "settings.xml", "SPARK_HOME");
        assertThat(folder.resolve("cache/quorate")).isEmptyDirectory();
    }

    @Test
    void theClientWritesAndJobsReadOnAFetchedSparkAndOnTheUsersOwn() throws Exception {
        Path fetched = Path.of(batch("fetch-spark").output());
        Path program = Files.writeString(folder.resolve("Load.java"), """
            void main(String[] address) {
                try (var client = io.quorate.client.QuorateClient.connect(address[0])) {
                    client.tables().create("orders", "n=1").orThrow();
                    for (int i = 1; i <= 100; i++) client.write("HSET", "orders:" + i, "total", i).orThrow();
                }
            }
            """);

        try (var cluster = QuorateCluster.start(1, Files.createDirectory(folder.resolve("data")))) {
            String address = "127.0.0.1:" + cluster.port(0);
            Path java = Path.of(System.getProperty("java.home"), "bin", "java");
            Program.of(java, Container.BRIEF, "-cp", release.home() + "/client/*", program, address)
                    .output();
            batch("sql", "SELECT sum(total) AS sum FROM orders", "--address", address, "--output", "sum.parquet")
                    .output();
        }

        Path own = Files.move(fetched, folder.resolve("my spark"));
        assertThat(batch("sql", "SELECT * FROM 'sum.parquet'")
                        .with("SPARK_HOME", own)
                        .output())
                .containsPattern("5,?050");
    }

    @Test
    void aClusterShowsItsConsoleAndComesBackFromS3() throws Exception {
        String place = "s3://" + S3Server.BUCKET + "/tarball";
        try (var s3 = S3Server.start(folder.resolve("s3"))) {
            inDev(s3, "first", List.of(), client -> {
                client.call("SET", "k", "v");
                assertThat(client.ask("BACKUP", place)).isEqualTo("OK");
            });
            inDev(
                    s3,
                    "second",
                    List.of("--restore", place),
                    client -> assertThat(client.ask("GET", "k")).isEqualTo("v"));
            assertThat(release.quorate("restore", place, "single")
                            .in(folder)
                            .with(s3.environment())
                            .output())
                    .startsWith("restored 1 keys");
        }
    }

    private interface Visit {
        void with(RespClient client) throws IOException;
    }

    /// Runs a cluster of one node, and checks its console.
    private void inDev(S3Server s3, String name, List<String> options, Visit visit) throws Exception {
        Path log = folder.resolve(name + ".log");
        Process dev = release.quorate("dev", "--nodes=1", "--data", name)
                .and(options)
                .in(folder)
                .with(s3.environment())
                .start(log);
        try {
            Await.until(() -> assertThat(log).content().contains("Ctrl-C"));
            String said = Files.readString(log);
            var console = new AdminPort(
                    "127.0.0.1",
                    Integer.parseInt(said.replaceFirst("(?s).*Console: http://127.0.0.1:(\\d+)/.*", "$1")));
            assertThat(console.get("/").body()).contains("<title>Quorate");
            assertThat(console.get("/console/uplot.js").isOk()).isTrue();
            Await.until(() -> assertThat(console.get("/api/v1/overview").body()).contains("\"hears-majority\":true"));
            try (var client =
                    new RespClient(Integer.parseInt(said.replaceFirst("(?s).*?redis-cli -p (\\d+).*", "$1")))) {
                visit.with(client);
            }
        } finally {
            dev.destroy();
            dev.waitFor();
        }
    }

    private Program batch(String... words) {
        return release.quorate("batch").and(List.of(words)).in(folder).with("XDG_CACHE_HOME", folder.resolve("cache"));
    }
}
