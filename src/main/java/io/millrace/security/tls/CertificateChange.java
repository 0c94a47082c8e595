package io.millrace.security.tls;

import io.millrace.security.keys.Identity;
import io.millrace.security.keys.UnusableKeysException;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Checks whether a certificate may replace another at runtime, according to {@code ssl.allow.dn.changes} and {@code
 * ssl.allow.san.changes}. This keeps a misplaced file from locking out all clients. Stateless.
 */
final class CertificateChange {
    private CertificateChange() {}

    static void check(X509Certificate before, X509Certificate after, TlsSettings settings)
            throws UnusableKeysException {
        if (!settings.allowDnChanges() && !before.getSubjectX500Principal().equals(after.getSubjectX500Principal())) {
            throw new UnusableKeysException(
                    "the certificate subject " + Identity.subject(after) + " differs from the previous subject "
                            + Identity.subject(before) + "; set ssl.allow.dn.changes=true to allow this");
        }
        if (!settings.allowSanChanges() && !names(after).containsAll(names(before))) {
            throw new UnusableKeysException(
                    "the certificate lacks some subject alternative names of the previous certificate (" + names(before)
                            + "); set ssl.allow.san.changes=true to allow this");
        }
    }

    private static Set<List<String>> names(X509Certificate certificate) throws UnusableKeysException {
        try {
            Collection<List<?>> names = certificate.getSubjectAlternativeNames();
            return names == null
                    ? Set.of()
                    : names.stream()
                            .map(name -> name.stream().map(String::valueOf).toList())
                            .collect(Collectors.toSet());
        } catch (CertificateParsingException damaged) {
            throw new UnusableKeysException(
                    "the subject alternative names of the certificate cannot be parsed", damaged);
        }
    }
}
