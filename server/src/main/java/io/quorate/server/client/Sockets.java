package io.quorate.server.client;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;

/// Opens the blocking connections of tools.
public final class Sockets {
    /// Longest wait for an address while its name has further ones. One lost packet is sent again within that time.
    private static final int NEXT_ADDRESS_MILLIS = 2_000;

    private Sockets() {}

    /// Connects to a server.
    ///
    /// @param server if unresolved, each address of its name is tried in turn
    /// @param millis longest wait for the connection, and for each read
    /// @throws IOException the failure at the last address
    public static Socket open(InetSocketAddress server, int millis) throws IOException {
        InetAddress[] all = server.isUnresolved()
                ? InetAddress.getAllByName(server.getHostString())
                : new InetAddress[] {server.getAddress()};
        for (int i = 0; ; i++) {
            boolean isLast = i == all.length - 1;
            var socket = new Socket();
            try {
                socket.setTcpNoDelay(true);
                socket.setSoTimeout(millis);
                socket.connect(
                        new InetSocketAddress(all[i], server.getPort()),
                        isLast ? millis : Math.min(millis, NEXT_ADDRESS_MILLIS));
                return socket;
            } catch (IOException failure) {
                socket.close();
                if (isLast) throw failure;
            }
        }
    }

    /// TLS over a socket; the server's certificate must name the host of `server`. Closing the socket below never waits
    /// for the server.
    public static Socket secure(Socket plain, InetSocketAddress server, SSLContext tls) throws IOException {
        var secured =
                (SSLSocket) tls.getSocketFactory().createSocket(plain, server.getHostString(), server.getPort(), true);
        SSLParameters parameters = secured.getSSLParameters();
        parameters.setEndpointIdentificationAlgorithm("HTTPS");
        secured.setSSLParameters(parameters);
        secured.startHandshake();
        return secured;
    }
}
