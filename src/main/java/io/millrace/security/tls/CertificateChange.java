package io.millrace.security.tls;

import io.millrace.security.keys.Identity;
import io.millrace.security.keys.UnusableKeysException;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Collection;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import javax.security.auth.x500.X500Principal;

/**
 * Checks whether a certificate may replace another at runtime, according to its validity, {@code ssl.allow.dn.changes}
 * and {@code ssl.allow.san.changes}. This keeps a misplaced file from locking out all clients. Stateless.
 */
final class CertificateChange {
    /** The extended key usages serverAuth and anyExtendedKeyUsage. */
    private static final Set<String> SERVER_USAGES = Set.of("1.3.6.1.5.5.7.3.1", "2.5.29.37.0");

    private CertificateChange() {}

    static void check(LoadedKeys current, LoadedKeys changed, TlsSettings settings, Instant now)
            throws UnusableKeysException {
        X509Certificate before = current.identities().get(0).certificate();
        X509Certificate after = changed.identities().get(0).certificate();
        Optional<String> defect = defect(changed.identities().get(0), changed.trustedCertificates(), now);
        if (defect.isPresent()
                && defect(current.identities().get(0), current.trustedCertificates(), now)
                        .isEmpty()) {
            throw new UnusableKeysException(
                    "clients would reject the certificate of " + Identity.subject(after) + ", which " + defect.get());
        }
        if (!settings.allowDnChanges()
                && !isSameName(before.getSubjectX500Principal(), after.getSubjectX500Principal())) {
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

    /** Returns why clients reject a server's certificate even if they trust its CA. A test handshake does not show it. */
    static Optional<String> defect(Identity identity, List<X509Certificate> authorities, Instant now) {
        X509Certificate certificate = identity.certificate();
        for (X509Certificate checked : identity.path(authorities)) {
            Optional<String> invalid = Identity.validityDefect(checked, now);
            if (invalid.isPresent()) {
                return checked.equals(certificate)
                        ? invalid
                        : invalid.map(why -> "depends on the CA " + Identity.subject(checked) + ", which " + why);
            }
        }
        try {
            return Optional.ofNullable(certificate.getExtendedKeyUsage())
                    .filter(usages -> usages.stream().noneMatch(SERVER_USAGES::contains))
                    .map(usages -> "lacks the extended key usage serverAuth");
        } catch (CertificateParsingException damaged) {
            return Optional.of("has an invalid extended key usage (" + damaged.getMessage() + ")");
        }
    }

    /** {@code equals} depends on the ASN.1 string types, which a CA may change. The RFC 1779 format decodes them all. */
    private static boolean isSameName(X500Principal before, X500Principal after) {
        return before.equals(after)
                || before.getName(X500Principal.RFC1779).equalsIgnoreCase(after.getName(X500Principal.RFC1779));
    }

    /** The JDK returns an otherName as DER bytes. Host names are case-insensitive. */
    private static String text(Object part) {
        return part instanceof byte[] der
                ? HexFormat.of().formatHex(der)
                : String.valueOf(part).toLowerCase(Locale.ROOT);
    }

    private static Set<List<String>> names(X509Certificate certificate) throws UnusableKeysException {
        try {
            Collection<List<?>> names = certificate.getSubjectAlternativeNames();
            return names == null
                    ? Set.of()
                    : names.stream()
                            .map(name ->
                                    name.stream().map(CertificateChange::text).toList())
                            .collect(Collectors.toSet());
        } catch (CertificateParsingException damaged) {
            throw new UnusableKeysException(
                    "the subject alternative names of the certificate cannot be parsed", damaged);
        }
    }
}
