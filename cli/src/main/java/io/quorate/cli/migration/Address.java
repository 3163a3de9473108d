package io.quorate.cli.migration;

import io.quorate.server.tls.ClientTls;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalInt;

/// Parses the address of a server, `redis://[[user]:password@]host[:port][/database]`, or a part of that.
/// With `rediss://` the server speaks TLS, and the public authorities are trusted.
///
/// [java.net.URI] is not used, because it rejects host names with an underscore, which Docker Compose creates.
final class Address {
    private static final int PORT = 6379;
    private static final int PORT_MAX = 65_535;
    private static final String SCHEME_END = "://";
    private static final String FORM = "redis://[:password@]host:port[/db]";

    private Address() {}

    /// @throws IllegalArgumentException with the reason, if the address is invalid
    static Server parse(String address) {
        int schemeEnd = address.indexOf(SCHEME_END);
        String scheme =
                schemeEnd < 0 ? "redis" : address.substring(0, schemeEnd).toLowerCase(Locale.ROOT);
        boolean isTls = scheme.equals("rediss") || scheme.equals("valkeys");
        if (!isTls && !scheme.equals("redis") && !scheme.equals("valkey")) {
            throw new IllegalArgumentException("must be " + FORM + ", not " + scheme + SCHEME_END + "...");
        }
        String rest = schemeEnd < 0 ? address : address.substring(schemeEnd + SCHEME_END.length());
        // A password may contain any character, a host never an @.
        int loginEnd = rest.lastIndexOf('@');
        String[] login = rest.substring(0, Math.max(0, loginEnd)).split(":", 2);
        boolean hasPassword = login.length == 2;
        if (!hasPassword && !login[0].isEmpty()) {
            throw new IllegalArgumentException("a password needs a colon before it: redis://:password@host");
        }
        String place = rest.substring(loginEnd + 1);
        if (place.indexOf('?') >= 0 || place.indexOf('#') >= 0) {
            throw new IllegalArgumentException("must be " + FORM + ", with nothing after it");
        }
        int hostEnd = place.indexOf('/');
        String hostAndPort = hostEnd < 0 ? place : place.substring(0, hostEnd);
        String host = host(hostAndPort);
        String port = hostAndPort.substring(host.length());
        return new Server(
                host.startsWith("[") ? host.substring(1, host.length() - 1) : host,
                port(port),
                database(hostEnd < 0 ? "" : place.substring(hostEnd + 1)),
                decoded(login[0]),
                hasPassword ? decoded(login[1]) : "",
                isTls ? Optional.of(ClientTls.context(null, null, null, "")) : Optional.empty());
    }

    /// The host with its brackets, if it has any.
    private static String host(String hostAndPort) {
        int bracket = hostAndPort.indexOf(']');
        int colon = hostAndPort.indexOf(':');
        boolean hasBrackets = hostAndPort.startsWith("[") && bracket > 1;
        if (!hasBrackets && colon != hostAndPort.lastIndexOf(':')) {
            throw new IllegalArgumentException(
                    "an IPv6 address needs brackets: redis://[::1]:6379, not '" + hostAndPort + "'");
        }
        String host = hasBrackets
                ? hostAndPort.substring(0, bracket + 1)
                : colon < 0 ? hostAndPort : hostAndPort.substring(0, colon);
        if (host.isEmpty()) throw new IllegalArgumentException("has no host: must be " + FORM);
        if (host.chars().anyMatch(Character::isWhitespace)) {
            throw new IllegalArgumentException("a host must not contain spaces: '" + host + "'");
        }
        return host;
    }

    /// @param port the port with its colon, or empty
    private static int port(String port) {
        if (port.isEmpty()) return PORT;
        int number = port.matches(":[0-9]{1,5}") ? Integer.parseInt(port.substring(1)) : 0;
        if (number >= 1 && number <= PORT_MAX) return number;
        throw new IllegalArgumentException("a port must be a number from 1 to 65535, not '" + port.substring(1) + "'");
    }

    private static OptionalInt database(String number) {
        if (number.isEmpty()) return OptionalInt.empty();
        if (number.matches("[0-9]{1,9}")) return OptionalInt.of(Integer.parseInt(number));
        throw new IllegalArgumentException("a database must be a number, not '" + number + "'");
    }

    /// Decodes `%XX` in a name or a password.
    ///
    /// @return the bytes in UTF-8, one character for each, as the client sends them
    private static String decoded(String text) {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        var decoded = new ByteArrayOutputStream();
        for (int i = 0; i < bytes.length; i++) {
            if (bytes[i] != '%') {
                decoded.write(bytes[i]);
                continue;
            }
            int high = i + 2 < bytes.length ? Character.digit(bytes[i + 1], 16) : -1;
            int low = i + 2 < bytes.length ? Character.digit(bytes[i + 2], 16) : -1;
            if (high < 0 || low < 0) {
                throw new IllegalArgumentException(
                        "a % in a name or a password must be written as %25, and an @ as %40");
            }
            decoded.write(high << 4 | low);
            i += 2;
        }
        return decoded.toString(StandardCharsets.ISO_8859_1);
    }
}
