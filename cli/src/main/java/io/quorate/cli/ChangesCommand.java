package io.quorate.cli;

import io.quorate.cli.status.ClientPort;
import io.quorate.cli.status.Connection;
import io.quorate.cli.terminal.BaseCommand;
import io.quorate.cli.terminal.StandardOutput;
import io.quorate.server.authority.WholeFile;
import io.quorate.server.client.RespClient;
import java.io.IOException;
import java.io.PrintWriter;
import java.net.ConnectException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `quorate changes`: follows the change feed of a table.
@Command(
        name = "changes",
        description = {
            "Prints the changes of a table as JSON lines, and waits for more. TABLE ALTER name changes=24h turns its feed on.",
            "With --cursor-file a later run goes on where this one has ended. The file is written after each page of lines, so after a kill the last page may be printed again."
        })
final class ChangesCommand extends BaseCommand {
    private static final int BLOCK_MILLIS = 5_000;

    /// Longer than a wait for events, and than a node takes to name a partition that stalls.
    private static final int ANSWER_MILLIS = 20_000;

    /// Time for which a feed that has answered before may fail.
    private static final Duration PATIENCE = Duration.ofMinutes(1);

    private static final Duration PAUSE = Duration.ofMillis(500);
    private static final int FILE_BYTES_MAX = 1_024;

    @CommandLine.Mixin
    private AskedNode node;

    @Parameters(paramLabel = "TABLE", description = "The table, such as default.")
    private String table = "";

    @Option(
            names = "--from",
            paramLabel = "PLACE",
            description = "oldest, now or a cursor, unless the file has one (default: oldest).")
    private String from = "OLDEST";

    @Option(names = "--cursor-file", paramLabel = "FILE", description = "Keeps the cursor behind the printed lines.")
    private @Nullable Path cursorFile;

    @Option(names = "--match", paramLabel = "PATTERN", description = "Only the keys that match, as for SCAN.")
    private String pattern = "*";

    @Option(names = "--no-wait", description = "Ends behind the changes that are made by now.")
    private boolean ends;

    private final Connection connection = new Connection(this::connect);

    /// When the feed last answered, or the node first refused it for the time being; empty before that.
    private OptionalLong answeredNanos = OptionalLong.empty();

    @Override
    public Integer call() throws IOException, InterruptedException {
        try (connection) {
            follow(start(), out());
            return 0;
        } catch (ConnectException nobody) {
            throw AskedNode.unreachable(node.port().toString(), nobody);
        }
    }

    /// An editor may have added a byte order mark and a line break, or saved the file as UTF-16.
    private String start() throws IOException {
        if (cursorFile == null || Files.notExists(cursorFile)) return from;
        String text = Files.isRegularFile(cursorFile) && Files.size(cursorFile) <= FILE_BYTES_MAX
                ? Files.readString(cursorFile, StandardCharsets.ISO_8859_1)
                        .replaceAll("[\\s\\x00\\xbb\\xbf\\xef\\xfe\\xff]", "")
                : "?";
        if (text.matches("\\p{XDigit}*")) return text.isEmpty() ? from : text;
        throw new IOException("--cursor-file: " + cursorFile
                + " has no cursor (name a new file, or one that this command has written)");
    }

    private void follow(String start, PrintWriter out) throws IOException, InterruptedException {
        String end = ends ? String.valueOf(changes("NOW").getFirst()) : "";
        String cursor = start;
        String saved = "";
        while (true) {
            List<?> page =
                    ends ? changes(cursor, "UNTIL", end) : changes(cursor, "BLOCK", Integer.toString(BLOCK_MILLIS));
            print((List<?>) page.getLast(), out);
            cursor = String.valueOf(page.getFirst());
            if (cursorFile != null && !cursor.equals(saved)) WholeFile.write(cursorFile, cursor + "\n");
            if (ends && cursor.equals(saved)) return;
            saved = cursor;
        }
    }

    /// Returns only if all lines are written, so that the cursor may pass them.
    private void print(List<?> events, PrintWriter out) throws IOException, InterruptedException {
        for (int i = 0; i < events.size(); i++) {
            boolean movesCursor = cursorFile != null && i == events.size() - 1;
            out.print(EventLines.of((List<?>) Objects.requireNonNull(events.get(i))));
            // The last byte follows the reader, so its write fails if the reader has left lines in the pipe.
            if (movesCursor && !out.checkError()) StandardOutput.awaitReader();
            out.print('\n');
            if (out.checkError())
                throw new IOException(StandardOutput.FAILURE
                        + (cursorFile == null ? "" : "; the next run begins with the last page again"));
            if (movesCursor) StandardOutput.sync();
        }
    }

    /// Repeats the request while a node restarts, or a partition has no leader.
    private List<?> changes(String cursor, String... more) throws IOException, InterruptedException {
        String[] request = Stream.concat(Stream.of("CHANGES", table, cursor, "MATCH", pattern), Stream.of(more))
                .map(ClientPort::bytes)
                .toArray(String[]::new);
        while (true) {
            try {
                List<?> page =
                        (List<?>) Objects.requireNonNull(connection.client().call(request));
                answeredNanos = OptionalLong.of(System.nanoTime());
                return page;
            } catch (IOException failure) {
                connection.close();
                String why = String.valueOf(failure.getMessage());
                boolean isRefused = failure instanceof RespClient.RefusedException;
                boolean mayPass = !isRefused || why.matches("(TRYAGAIN|CLUSTERDOWN|OVERLOADED|LOADING|BUSY) .*");
                if (!mayPass) throw new IOException(why.replaceFirst("^ERR ", ""), failure);
                if (isRefused && answeredNanos.isEmpty()) answeredNanos = OptionalLong.of(System.nanoTime());
                if (answeredNanos.isEmpty() || System.nanoTime() - answeredNanos.getAsLong() > PATIENCE.toNanos())
                    throw failure;
                Thread.sleep(PAUSE);
            }
        }
    }

    private RespClient connect() throws IOException {
        return node.port().connect(ANSWER_MILLIS);
    }
}
