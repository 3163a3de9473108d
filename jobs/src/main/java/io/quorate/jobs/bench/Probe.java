package io.quorate.jobs.bench;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.util.SplittableRandom;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.LongStream;

/// A client of the store that times its requests: `HGET` of random keys, with a millisecond between them. It is a
/// process of its own, so that the pauses of Spark's garbage collector do not count.
final class Probe implements AutoCloseable {
    private static final long PAUSE_NANOS = 1_000_000;
    /// Requests before the first window, so that the probe and the node's path for them are compiled.
    private static final int WARM_UP_REQUESTS = 30_000;

    private final Process process;
    private final BufferedReader figures;

    /// @param keyCount the keys are the prefix and a number below this
    Probe(int port, String prefix, long keyCount) throws IOException {
        process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-Xmx128m",
                        "-XX:+UseSerialGC",
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        System.getProperty("java.class.path"),
                        Probe.class.getName(),
                        Integer.toString(port),
                        prefix,
                        Long.toString(keyCount))
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        figures = process.inputReader(US_ASCII);
    }

    /// The p99 of the requests during some work, in microseconds.
    long p99Micros(Runnable work) throws IOException {
        endWindow();
        work.run();
        return endWindow();
    }

    private long endWindow() throws IOException {
        process.getOutputStream().write(0);
        process.getOutputStream().flush();
        String line = figures.readLine();
        if (line == null) throw new IOException("the probe has ended");
        return Long.parseLong(line);
    }

    @Override
    public void close() {
        process.destroyForcibly();
    }

    /// The probe's process. Each byte of its input ends a window, whose p99 it prints. It ends with its connection.
    @SuppressWarnings("SystemOut") // the pipe to the benchmark
    public static void main(String[] arguments) throws IOException {
        long keyCount = Long.parseLong(arguments[2]);
        var random = new SplittableRandom(1);
        try (var socket = new Socket(InetAddress.getLoopbackAddress(), Integer.parseInt(arguments[0]))) {
            socket.setTcpNoDelay(true);
            var replies = new BufferedReader(new InputStreamReader(socket.getInputStream(), US_ASCII));
            LongStream.Builder window = LongStream.builder();
            for (long count = 0; ; count++) {
                byte[] request =
                        ("HGET " + arguments[1] + random.nextLong(keyCount) + " status\r\n").getBytes(US_ASCII);
                long start = System.nanoTime();
                socket.getOutputStream().write(request);
                String head = replies.readLine();
                if (head == null) return;
                if (!head.startsWith("$") || head.equals("$-1")) throw new IOException("unexpected reply: " + head);
                replies.readLine();
                window.add(System.nanoTime() - start);
                if (count < WARM_UP_REQUESTS) continue;
                if (System.in.available() > 0 && System.in.read() >= 0) {
                    long[] nanos = window.build().sorted().toArray();
                    System.out.println(nanos[(int) (nanos.length * 99L / 100)] / 1000);
                    window = LongStream.builder();
                }
                LockSupport.parkNanos(PAUSE_NANOS);
            }
        }
    }
}
