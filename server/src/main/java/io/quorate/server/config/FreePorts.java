package io.quorate.server.config;

import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.concurrent.ThreadLocalRandom;

/// Loopback ports for nodes that must know each other's ports before they start. Any thread may call.
///
/// Such a port is closed until its node starts, and again while the node is stopped. So that nobody takes it meanwhile,
/// the ports lie below those that the system gives out for port 0, and a process goes through all of them in turn.
public final class FreePorts {
    /// Above the ports of `quorate dev`; the last one is below the node ports of Kubernetes.
    private static final int FIRST = 22_000;

    private static final int COUNT = 8_000;

    /// Distance of the last port from the first. It begins at random, so that processes seldom meet.
    private static int last = ThreadLocalRandom.current().nextInt(COUNT);

    private FreePorts() {}

    /// A port on which nothing listens now.
    public static synchronized int next() throws IOException {
        for (int tried = 0; tried < COUNT; tried++) {
            last = (last + 1) % COUNT;
            try (var probe = new ServerSocket(FIRST + last, 1, InetAddress.getLoopbackAddress())) {
                return probe.getLocalPort();
            } catch (BindException _) {
                // The port is taken.
            }
        }
        throw new IOException("no free port from " + FIRST + " to " + (FIRST + COUNT - 1));
    }
}
