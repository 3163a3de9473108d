package io.quorate.bench.cluster;

import io.quorate.bench.peer.ServerCommand;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;

/// A Maven project of the checkout that the benchmark builds itself, because the product does not need it.
///
/// @param folder folder of the project, whose build fills `target/lib` with jars
record MavenProject(Path folder) {
    /// Builds a project, which takes some seconds; the first build also fetches the dependencies.
    ///
    /// @param launcher path of the script `quorate`
    /// @param path path of the project in the checkout
    /// @throws IOException if the build fails, or the launcher is not in a checkout
    static MavenProject build(String launcher, String path) throws IOException, InterruptedException {
        Path folder = Path.of(launcher).toAbsolutePath().resolveSibling(path);
        if (!Files.isDirectory(folder)) throw new IOException(path + " must be built, which needs a checkout");
        if (!ServerCommand.succeeds(new ProcessBuilder(launcher, "mvn", "-q", "-f", path, "package")))
            throw new IOException(path + " cannot be built; for the reason run ./quorate mvn -f " + path + " package");
        return new MavenProject(folder);
    }

    /// The class path of all jars.
    String classPath() {
        return lib() + "/*";
    }

    /// The jar with a prefix; its full name has the version.
    Path jar(String beginning) throws IOException {
        try (DirectoryStream<Path> jars = Files.newDirectoryStream(lib(), beginning + "*.jar")) {
            for (Path jar : jars) return jar;
        }
        throw new IOException("no jar begins with " + beginning + " in " + lib());
    }

    private Path lib() {
        return folder.resolve("target/lib");
    }
}
