package io.quorate.client;

import io.netty.handler.ssl.NotSslRecordException;
import java.security.cert.CertPathBuilderException;
import java.security.cert.CertPathValidatorException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateNotYetValidException;
import java.util.Optional;
import javax.net.ssl.SSLException;

/// The causes of failed handshakes that another attempt does not mend.
final class TlsFailures {
    private TlsFailures() {}

    /// One line for the user; empty for any other failure.
    static Optional<String> lasting(Throwable failure) {
        Throwable root = Connection.rootOf(failure);
        String detail = Connection.reasonOf(failure);
        if (root instanceof NotSslRecordException) return Optional.of("tls is set, but this port does not speak TLS");
        if (root instanceof CertificateExpiredException) return ofNode("has expired (" + detail + ")");
        if (root instanceof CertificateNotYetValidException) return ofNode("is not valid yet (" + detail + ")");
        if (root instanceof CertPathBuilderException || has(failure, CertPathValidatorException.class)) {
            return ofNode("is not signed by an authority that this client trusts (" + detail + ")");
        }
        if (root instanceof CertificateException) return ofNode("is not accepted (" + detail + ")");
        if (root instanceof SSLException && detail.contains("fatal alert")) {
            boolean isOurs = detail.contains("certificate") || detail.contains("unknown_ca");
            String what = isOurs ? "a client certificate from its authority" : "another kind of TLS";
            return detail.contains("internal_error")
                    ? Optional.empty()
                    : Optional.of("the node asks for " + what + " (" + detail + ")");
        }
        return Optional.empty();
    }

    private static Optional<String> ofNode(String fault) {
        return Optional.of("the node's certificate " + fault);
    }

    private static boolean has(Throwable failure, Class<? extends Throwable> kind) {
        return kind.isInstance(failure) || (failure.getCause() != null && has(failure.getCause(), kind));
    }
}
