package io.quorate.cli.dev;

import java.io.IOException;
import java.net.BindException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/// An address of the console that outlives any node: passes each connection to the admin port of a node that runs.
///
/// The admin port takes one request for each connection, and checks it as if it had come directly.
record ConsolePort(ServerSocket server, Supplier<List<Integer>> adminPorts) {

    /// @param wanted a port on loopback; any free one is taken if this one is in use
    /// @param adminPorts gives those of the running nodes, the best first
    static ConsolePort open(int wanted, Supplier<List<Integer>> adminPorts) throws IOException {
        ServerSocket server;
        try {
            server = new ServerSocket(wanted, 0, InetAddress.getLoopbackAddress());
        } catch (BindException _) {
            server = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
        }
        var port = new ConsolePort(server, adminPorts);
        Thread.ofPlatform().daemon().name("console").start(port::accept);
        return port;
    }

    /// The address for a browser.
    String address() {
        return "http://127.0.0.1:" + server.getLocalPort() + "/";
    }

    private void accept() {
        try {
            while (true) {
                Socket browser = server.accept();
                Thread.ofVirtual().name("console").start(() -> serve(browser));
            }
        } catch (IOException failure) {
            System.err.println("quorate dev: " + address() + " no longer serves: " + failure.getMessage());
        }
    }

    private void serve(Socket browser) {
        try (browser) {
            // A browser connects before it has a request, and the best node may be another by then.
            browser.setSoTimeout((int) TimeUnit.MINUTES.toMillis(1));
            int first = browser.getInputStream().read();
            if (first < 0) return;
            for (int port : adminPorts.get()) {
                try (var node = new Socket(InetAddress.getLoopbackAddress(), port)) {
                    node.setTcpNoDelay(true);
                    node.setSoTimeout(browser.getSoTimeout());
                    node.getOutputStream().write(first);
                    Thread.ofVirtual().name("console").start(() -> passOn(browser, node));
                    node.getInputStream().transferTo(browser.getOutputStream());
                    return;
                } catch (ConnectException _) {
                    // The node is starting, or has just ended.
                }
            }
        } catch (IOException _) {
            // The browser or the node has closed the connection. The page asks again.
        }
    }

    /// Copies the request.
    private static void passOn(Socket browser, Socket node) {
        try {
            browser.getInputStream().transferTo(node.getOutputStream());
            node.shutdownOutput();
        } catch (IOException _) {
            // The other thread closes both.
        }
    }
}
