package io.quorate.server.tls;

import io.netty.buffer.ByteBuf;
import io.netty.handler.ssl.NotSslRecordException;
import io.netty.handler.ssl.SslHandshakeTimeoutException;
import java.nio.channels.ClosedChannelException;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.SSLException;

/// The cause of a failed handshake, as one line that begins with the kind of failure.
public final class TlsFailure {
    static final String PLAIN_TEXT = "plain text: the peer does not speak TLS";
    static final String TOO_SLOW = "time-out: no handshake within " + Credentials.HANDSHAKE_TIME_MAX.toSeconds() + " s";
    static final String CLOSED =
            "closed: the peer left during the handshake; it may not accept this side's certificate";

    /// The type of a record of the handshake, and the first byte of each version of TLS (RFC 8446, section 5.1).
    private static final int HANDSHAKE = 22;

    private static final int MAJOR_VERSION = 3;
    private static final int CAUSES_MAX = 16;
    private static final int LINE_CHARS_MAX = 500;
    private static final Pattern ALERT = Pattern.compile("Received fatal alert: (\\w+)");

    private TlsFailure() {}

    /// True if the first bytes of a connection, as far as they have arrived, are those of TLS.
    public static boolean beginsHandshake(ByteBuf bytes) {
        int at = bytes.readerIndex();
        return bytes.isReadable()
                && bytes.getByte(at) == HANDSHAKE
                && (bytes.readableBytes() == 1 || bytes.getByte(at + 1) == MAJOR_VERSION);
    }

    /// True if TLS has caused an exception.
    public static boolean isTls(Throwable thrown) {
        return causes(thrown).stream().anyMatch(SSLException.class::isInstance);
    }

    /// The line for an exception of a handshake.
    public static String of(Throwable thrown) {
        return Validity.printable(why(causes(thrown)), LINE_CHARS_MAX);
    }

    private static List<Throwable> causes(Throwable thrown) {
        List<Throwable> causes = new ArrayList<>();
        for (Throwable next = thrown; next != null && causes.size() < CAUSES_MAX; next = next.getCause()) {
            causes.add(next);
        }
        return causes;
    }

    private static String why(List<Throwable> causes) {
        for (Throwable cause : causes) if (cause instanceof Trust.Refused) return String.valueOf(cause.getMessage());
        for (Throwable cause : causes) {
            String said = String.valueOf(cause.getMessage());
            Matcher alert = ALERT.matcher(said);
            if (alert.find()) return ofAlert(alert.group(1));
            if (cause instanceof SslHandshakeTimeoutException) return TOO_SLOW;
            if (cause instanceof ClosedChannelException || said.contains("Remote host terminated")) return CLOSED;
            // The message of this exception has all bytes that were received, and so may have a password.
            if (cause instanceof NotSslRecordException || said.contains("nrecognized SSL message")) return PLAIN_TEXT;
            if (said.contains("Empty client certificate chain")) {
                return "no client certificate: the peer showed none, or has none from a trusted authority";
            }
            if (said.contains("protocol") && said.matches(".*(not enabled|not accepted|not supported).*")) {
                return "no common version of TLS (see tls-protocols): " + said;
            }
        }
        Throwable last = causes.getLast();
        return "handshake failed: " + (last.getMessage() == null ? last.toString() : last.getMessage());
    }

    /// The line for an alert with the given number (RFC 8446, section 6).
    static String ofAlert(int number) {
        return ofAlert(
                switch (number) {
                    case 42 -> "bad_certificate";
                    case 45 -> "certificate_expired";
                    case 46 -> "certificate_unknown";
                    case 48 -> "unknown_ca";
                    case 51 -> "decrypt_error";
                    case 70 -> "protocol_version";
                    default -> "alert " + number;
                });
    }

    private static String ofAlert(String name) {
        String why = switch (name) {
            case "certificate_expired" -> "expired: the peer says so of this side's certificate";
            case "unknown_ca" -> "foreign authority: the peer does not trust the issuer of this side's certificate";
            case "certificate_required" -> "no client certificate: the peer asks for one";
            case "bad_certificate", "certificate_unknown", "unsupported_certificate", "decrypt_error" ->
                "certificate refused by the peer: it may be for the wrong host, from a foreign authority, or out of"
                        + " date";
            case "protocol_version" -> "no common version of TLS (see tls-protocols)";
            default -> "the peer ended the handshake";
        };
        return why + " (" + name + ")";
    }
}
