package io.millrace.security.tls;

import java.security.cert.CertificateException;

/** Thrown if a certificate is not signed by a trusted CA. */
public final class UnknownAuthorityException extends CertificateException {
    private static final long serialVersionUID = 1L;

    UnknownAuthorityException(String message, Throwable cause) {
        super(message, cause);
    }
}
