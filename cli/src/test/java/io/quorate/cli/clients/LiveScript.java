package io.quorate.cli.clients;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.Writer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/// A library for another language, in a process that reads one call in each line.
///
/// When the process ends or prints anything but a reply, all waiting calls and all later ones fail.
final class LiveScript implements LiveClient {
    /// Not all libraries have a timeout. A library that is silent for longer than this has lost the request.
    private static final int ANSWER_SECONDS_MAX = 120;

    private static final int COMPLAINTS_MAX = 20;

    /// The library's exception, as text.
    static final class Failed extends Exception {
        Failed(String message) {
            super(message);
        }
    }

    private final String name;
    private final Process process;
    private final Writer in;

    // Guarded by `calls`.
    private final Map<String, CompletableFuture<String>> calls = new HashMap<>();
    private final Deque<String> complaints = new ArrayDeque<>();
    private long lastNumber;
    private @Nullable String end;

    /// Calls wait until the library is connected.
    LiveScript(String script, Settings settings) throws IOException {
        List<String> arguments = new ArrayList<>(List.of(
                "follow",
                settings.isCluster() ? "cluster" : "plain",
                "2",
                settings.isAdvised() ? "advised" : "default"));
        for (int port : settings.ports()) arguments.add(Integer.toString(port));
        name = script;
        process = Scripts.start(
                script, arguments, settings.login().map(Login::environment).orElse(Map.of()));
        in = process.outputWriter();
        Thread.ofPlatform().daemon().name(script).start(() -> read(process.inputReader()));
        Thread.ofPlatform().daemon().name(script + " errors").start(() -> readErrors(process.errorReader()));
    }

    private void read(BufferedReader out) {
        String why = "has closed its output";
        try (out) {
            for (String line; (line = out.readLine()) != null; ) {
                String[] words = line.split(" ", 2);
                CompletableFuture<String> call;
                synchronized (calls) {
                    call = calls.remove(words[0]);
                }
                if (call == null || words.length < 2) {
                    why = "said what is no answer: " + line;
                    break;
                }
                call.complete(words[1]);
            }
        } catch (IOException broken) {
            why = "cannot be read: " + broken;
        }
        process.destroyForcibly();
        synchronized (calls) {
            end = why;
            for (CompletableFuture<String> call : calls.values()) call.complete("failed " + name + ' ' + why);
            calls.clear();
        }
    }

    private void readErrors(BufferedReader errors) {
        try (errors) {
            for (String line; (line = errors.readLine()) != null; ) {
                synchronized (calls) {
                    complaints.add(line);
                    if (complaints.size() > COMPLAINTS_MAX) complaints.removeFirst();
                }
            }
        } catch (IOException gone) {
            // Keep what was read before the process ended.
        }
    }

    @Override
    public @Nullable String ask(String call, String... words) throws Exception {
        var answer = new CompletableFuture<String>();
        String request = call + ' ' + String.join(" ", words);
        String number;
        synchronized (calls) {
            if (end != null) throw new Failed(name + ' ' + end);
            number = Long.toString(++lastNumber);
            calls.put(number, answer);
        }
        synchronized (in) {
            in.write(number + ' ' + request + '\n');
            in.flush();
        }
        String said;
        try {
            said = answer.get(ANSWER_SECONDS_MAX, TimeUnit.SECONDS);
        } catch (TimeoutException late) {
            throw new Failed(name + " has not answered " + request + " in " + ANSWER_SECONDS_MAX + " s");
        }
        if (said.equals("is-not")) return null;
        if (said.startsWith("is ")) return said.substring("is ".length());
        throw new Failed(said.substring("failed ".length()));
    }

    @Override
    public int leader(int slot) throws Exception {
        String port = ask("LEADER", Integer.toString(slot));
        return port == null ? 0 : Integer.parseInt(port);
    }

    @Override
    public List<String> complaints() {
        synchronized (calls) {
            List<String> all = new ArrayList<>(complaints);
            if (end != null) all.add(name + ' ' + end);
            return all;
        }
    }

    @Override
    public void close() {
        process.destroyForcibly();
    }
}
