package io.quorate.server.guard;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.HexFormat;

/// The other end of a connection.
///
/// @param address with its port, as `CLIENT LIST` prints it
/// @param network the unit of limits: an IPv4 address, or the first 64 bits of an IPv6 address, since one machine may
///     use all addresses behind these
public record Origin(String address, String network, boolean isLoopback) {
    private static final int IPV6_NETWORK_BYTES = 8;

    public static Origin of(SocketAddress peer) {
        if (!(peer instanceof InetSocketAddress inet)) return new Origin(String.valueOf(peer), "", false);
        InetAddress host = inet.getAddress();
        String text = host.getHostAddress();
        if (text.indexOf(':') < 0) return new Origin(text + ":" + inet.getPort(), text, host.isLoopbackAddress());
        String network = HexFormat.of().formatHex(host.getAddress(), 0, IPV6_NETWORK_BYTES);
        return new Origin("[" + text + "]:" + inet.getPort(), network, host.isLoopbackAddress());
    }
}
