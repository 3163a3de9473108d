package io.quorate.server.authority;

import java.net.InetAddress;
import java.util.List;
import java.util.regex.Pattern;
import org.bouncycastle.asn1.DEROctetString;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;

/// The holder of a certificate.
///
/// @param name the common name, 1 to 64 characters
/// @param hosts names and IP addresses under which a node is reached; a name may begin with `*.`
public record Subject(String name, Purpose purpose, List<String> hosts) {
    /// The use of a certificate.
    public enum Purpose {
        /// Server and client: nodes connect to each other.
        NODE,
        /// Client only, so that it cannot pose as a node.
        CLIENT
    }

    private static final int NAME_CHARS_MAX = 64;
    private static final int HOST_CHARS_MAX = 253;
    /// The last label has a letter, so that a mistyped IP address is refused.
    private static final Pattern HOST_NAME =
            Pattern.compile("(\\*\\.)?([\\p{Alnum}-]{1,63}\\.)*(?=.*\\p{Alpha})[\\p{Alnum}-]{1,63}");
    /// The JDK also reads `7` and `10.1` as addresses.
    private static final Pattern ADDRESS = Pattern.compile("(\\d{1,3}\\.){3}\\d{1,3}|.*:.*");

    /// @throws IllegalArgumentException if the name or a host is invalid
    public Subject {
        if (name.isEmpty() || name.length() > NAME_CHARS_MAX) {
            throw new IllegalArgumentException("name '" + name + "' (must have 1 to 64 characters)");
        }
        hosts = hosts.stream().distinct().toList();
        for (String host : hosts) {
            if (isHost(host)) continue;
            throw new IllegalArgumentException(
                    "host '" + host + "' (must be an IP address, or a name of letters, digits, - and .; no port)");
        }
    }

    public static Subject node(String name, String... hosts) {
        return new Subject(name, Purpose.NODE, List.of(hosts));
    }

    public static Subject client(String name) {
        return new Subject(name, Purpose.CLIENT, List.of());
    }

    /// True if a certificate can name the text as a host.
    public static boolean isHost(String text) {
        if (text.length() > HOST_CHARS_MAX) return false;
        if (!ADDRESS.matcher(text).matches()) return HOST_NAME.matcher(text).matches();
        try {
            return InetAddress.ofLiteral(text).getAddress().length > 0;
        } catch (IllegalArgumentException _) {
            return false;
        }
    }

    /// The hosts as the value of the extension for alternative names.
    GeneralNames alternativeNames() {
        return new GeneralNames(hosts.stream().map(Subject::alternativeName).toArray(GeneralName[]::new));
    }

    private static GeneralName alternativeName(String host) {
        if (!ADDRESS.matcher(host).matches()) return new GeneralName(GeneralName.dNSName, host);
        return new GeneralName(
                GeneralName.iPAddress,
                new DEROctetString(InetAddress.ofLiteral(host).getAddress()));
    }
}
