package io.quorate.cli.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The release that all tests share, built as a user builds it: in a fresh copy of the checkout.
///
/// @param folder holds everything, and is deleted when the tests end
record Release(Path folder) {
    static final Path ROOT =
            Path.of(System.getProperty("quorate.root", "..")).toAbsolutePath().normalize();

    private static final Set<String> NOT_COPIED = Set.of(".git", "target", "node_modules");

    private static @Nullable Release built;

    static synchronized Release get() throws IOException, InterruptedException {
        if (built != null) return built;
        var release = new Release(Files.createTempDirectory("quorate-release"));
        Runtime.getRuntime().addShutdownHook(new Thread(release::delete));
        release.build();
        built = release;
        return release;
    }

    /// The unpacked tarball. Its path has a space, which the scripts must survive.
    Path home() {
        return folder.resolve("unpacked here");
    }

    /// The root of the image's files, made from the unpacked tarball.
    Path image() {
        return folder.resolve("image");
    }

    /// Maven's local repository for these tests.
    Path repository() {
        return folder.resolve("repository");
    }

    /// The tarball's command.
    Program quorate(String... words) {
        return Program.of(home().resolve("bin/quorate"))
                .and(List.of(words))
                .with(maven())
                .with("JAVA_HOME", "/nowhere")
                .with("QUORATE_JAVA_OPTS", Container.BRIEF);
    }

    /// The command of the copied checkout.
    Program inCheckout(String... words) {
        return Program.of(folder.resolve("checkout/quorate"))
                .and(List.of(words))
                .with(maven());
    }

    /// The environment in which Maven uses [#repository].
    Map<String, String> maven() {
        return Map.of(
                "JAVA_HOME",
                System.getProperty("java.home"),
                "MAVEN_OPTS",
                "-XX:TieredStopAtLevel=1 -XX:+UseParallelGC -Dmaven.repo.local=" + repository());
    }

    private void build() throws IOException, InterruptedException {
        // ImageTest runs the image as another user.
        Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwxr-xr-x"));
        copyCheckout(folder.resolve("checkout"));
        linkRepository();
        // As the Containerfile does in a checkout. It runs ./quorate package.
        Program.of(folder.resolve("checkout/deploy/stage-image"), folder.resolve("image of checkout"))
                .with(maven())
                .output();
        List<Path> tarballs = list(folder.resolve("checkout/dist/target")).stream()
                .filter(file -> file.toString().endsWith(".tar.gz"))
                .toList();
        assertThat(tarballs).hasSize(1);
        Program.of("tar", "-xzf", tarballs.getFirst(), "--strip-components=1", "-C", Files.createDirectory(home()))
                .output();
        Program.of(home().resolve("deploy/stage-image"), image()).output();
    }

    private static void copyCheckout(Path copy) throws IOException {
        Files.walkFileTree(ROOT, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult preVisitDirectory(Path from, BasicFileAttributes attributes) throws IOException {
                if (NOT_COPIED.contains(String.valueOf(from.getFileName())) || from.equals(ROOT.resolve("data"))) {
                    return FileVisitResult.SKIP_SUBTREE;
                }
                Files.createDirectories(copy.resolve(ROOT.relativize(from)));
                return FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFile(Path from, BasicFileAttributes attributes) throws IOException {
                Files.copy(from, copy.resolve(ROOT.relativize(from)), StandardCopyOption.COPY_ATTRIBUTES);
                return FileVisitResult.CONTINUE;
            }
        });
    }

    /// Links to all that the build's own repository has but `io/quorate`: nothing is downloaded again, and nothing of
    /// Quorate is installed there.
    private void linkRepository() throws IOException {
        Path usual =
                Path.of(System.getProperty("localRepository", System.getProperty("user.home") + "/.m2/repository"));
        Files.createDirectories(repository().resolve("io"));
        for (Path parent : List.of(usual, usual.resolve("io"))) {
            for (Path group : list(parent)) {
                if (group.equals(usual.resolve("io")) || group.equals(usual.resolve("io/quorate"))) continue;
                Files.createSymbolicLink(repository().resolve(usual.relativize(group)), group);
            }
        }
    }

    static List<Path> list(Path parent) throws IOException {
        try (Stream<Path> files = Files.list(parent)) {
            return files.sorted().toList();
        }
    }

    private void delete() {
        // The walk follows no link.
        try (Stream<Path> files = Files.walk(folder)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) Files.delete(file);
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }
}
