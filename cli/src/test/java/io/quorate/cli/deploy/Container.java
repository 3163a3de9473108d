package io.quorate.cli.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.awaitility.core.ConditionTimeoutException;
import org.jspecify.annotations.Nullable;

/// Stands in for a container of the image. It runs a command line unchanged, but for two things: Quorate's absolute
/// paths begin at a folder of its own, and the wildcard address becomes its own loopback address.
final class Container implements AutoCloseable {
    /// Option for JVMs that run too briefly for the optimizing compiler to pay off.
    static final String BRIEF = "-XX:TieredStopAtLevel=1";

    private static final Pattern PATH = Pattern.compile("/(etc|opt|run|var/lib)/quorate\\b");
    private static final String ENTRY = "/opt/quorate/bin/container-entry";
    private static final int ANSWER_MILLIS = 10_000;

    private final Path root;
    private final Path image;
    private final String address;
    private final Map<String, String> environment = new TreeMap<>();
    private @Nullable Process process;

    /// @param root may hold the files of an earlier container
    /// @param hosts the file that stands in for DNS
    Container(Path root, String address, Path hosts) throws IOException, InterruptedException {
        this.root = root;
        this.address = address;
        image = Release.get().image().resolve("opt/quorate");
        write("/opt/quorate/conf/container.conf", Files.readString(image.resolve("conf/container.conf")));
        write(
                ENTRY,
                Files.readString(image.resolve("bin/container-entry")).replace("$(dirname -- \"$0\")", "$IMAGE_BIN"));
        assertThat(path(ENTRY).toFile().setExecutable(Files.isExecutable(image.resolve("bin/container-entry")), false))
                .isTrue();
        environment.put("IMAGE_BIN", image + "/bin");
        String[] authority = instructionText("ENV").split("=", 2);
        set(authority[0], authority[1]);
        environment.put("QUORATE_JAVA_OPTS", BRIEF + " -Djdk.net.hosts.file=" + hosts);
        environment.put("QUORATE_MEMORY", "512m");
    }

    /// The words of an instruction of the Containerfile in its JSON form, such as `CMD`.
    static List<String> instruction(String name) throws IOException {
        return ConfigFactory.parseString("words = " + instructionText(name)).getStringList("words");
    }

    /// The text behind the last instruction of a name.
    static String instructionText(String name) throws IOException {
        return Files.readAllLines(Release.ROOT.resolve("Containerfile")).stream()
                .filter(line -> line.startsWith(name + " "))
                .toList()
                .getLast()
                .substring(name.length() + 1);
    }

    String address() {
        return address;
    }

    /// The real place of one of the container's paths.
    Path path(String inside) {
        return root.resolve(inside.substring(1));
    }

    void write(String file, String text) throws IOException {
        Files.createDirectories(path(file).resolveSibling(""));
        Files.writeString(path(file), moved(text));
    }

    void set(String variable, String value) {
        environment.put(variable, moved(value));
    }

    /// A command inside the container, as with `kubectl exec`.
    Program exec(List<String> words) {
        return new Program(words.stream()
                        .map(word -> word.matches("(/opt/quorate/bin/)?quorate") ? image + "/bin/quorate" : moved(word))
                        .toList())
                .in(root)
                .with(environment);
    }

    /// The image's entry point with arguments.
    Program entry(List<String> arguments) throws IOException {
        var words = new ArrayList<>(instruction("ENTRYPOINT"));
        words.addAll(arguments);
        return exec(words);
    }

    void start(Program program) {
        process = program.start(root.resolve("log"));
    }

    /// The status of an HTTP request without a login.
    int get(int port, String path) throws IOException {
        var connection = (HttpURLConnection)
                URI.create("http://" + address + ":" + port + path).toURL().openConnection(Proxy.NO_PROXY);
        try {
            connection.setReadTimeout(ANSWER_MILLIS);
            return connection.getResponseCode();
        } finally {
            connection.disconnect();
        }
    }

    /// Waits until a check passes. A failure shows the log, and comes at once if the process has ended.
    void await(Await.Check check) throws IOException, InterruptedException {
        try {
            Await.until(() -> {
                if (process != null && process.isAlive()) check.run();
            });
            assertThat(process).matches(Process::isAlive, "runs");
        } catch (AssertionError | ConditionTimeoutException failure) {
            throw new AssertionError(failure + "; the container said:\n" + log(), failure);
        }
    }

    String log() throws IOException {
        return Files.readString(root.resolve("log"));
    }

    /// Sends SIGTERM, as an engine does.
    ///
    /// @return the exit status
    int stop() throws InterruptedException {
        if (process == null) throw new IllegalStateException("not started");
        process.destroy();
        return process.waitFor();
    }

    /// Kills the process.
    @Override
    public void close() {
        if (process != null) process.destroyForcibly().onExit().join();
    }

    private String moved(String text) {
        return PATH.matcher(text)
                .replaceAll(Matcher.quoteReplacement(root.toString()) + "$0")
                .replace("0.0.0.0", address);
    }
}
