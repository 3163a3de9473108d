package io.quorate.server.tls;

import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/// The time in which a certificate is valid, in words.
final class Validity {
    /// An alarm begins at most so long before a certificate expires.
    private static final Duration WARNING_MAX = Duration.ofDays(30);
    /// A short-lived certificate gets its alarm in the last third of its life, when it is usually renewed.
    private static final int WARNING_PARTS = 3;

    /// Names come from strangers too, and go into the log.
    private static final int NAME_CHARS_MAX = 128;

    private Validity() {}

    static Instant end(X509Certificate certificate) {
        return certificate.getNotAfter().toInstant();
    }

    /// Why a certificate is not valid; empty if it is.
    ///
    /// @param role such as `the certificate`
    static Optional<String> fault(String role, X509Certificate certificate, Instant now) {
        Instant begin = certificate.getNotBefore().toInstant();
        String named = role + " " + name(certificate);
        if (now.isBefore(begin)) return Optional.of("not yet valid: " + named + " is valid from " + begin);
        if (now.isAfter(end(certificate))) {
            return Optional.of("expired: " + named + " was valid until " + end(certificate));
        }
        return Optional.empty();
    }

    /// As [#fault], and also for a certificate that expires soon.
    static Optional<String> alarm(String role, X509Certificate certificate, Instant now) {
        Duration life = Duration.between(certificate.getNotBefore().toInstant(), end(certificate));
        Duration left = Duration.between(now, end(certificate));
        boolean isSoon = left.compareTo(WARNING_MAX) <= 0 && left.compareTo(life.dividedBy(WARNING_PARTS)) <= 0;
        Optional<String> fault = fault(role, certificate, now);
        if (fault.isPresent() || !isSoon) return fault;
        return Optional.of(role + " " + name(certificate) + " expires at " + end(certificate) + ", in "
                + (left.toDays() == 0 ? "less than a day" : left.toDays() == 1 ? "1 day" : left.toDays() + " days"));
    }

    static String name(X509Certificate certificate) {
        return quoted(certificate.getSubjectX500Principal().getName());
    }

    static String quoted(String name) {
        return "'" + printable(name, NAME_CHARS_MAX) + "'";
    }

    /// A stranger's text as part of one line.
    static String printable(String text, int charsMax) {
        String cut = text.length() > charsMax ? text.substring(0, charsMax) + "..." : text;
        return cut.replaceAll("[\\p{C}\\p{Zl}\\p{Zp}]", "?");
    }
}
