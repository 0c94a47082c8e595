package io.millrace.security.own;

import io.millrace.security.keys.CertificateAuthority;
import io.millrace.security.keys.Identity;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/**
 * A broker's certificate, which it issues in memory and replaces long before it expires. It depends only on the CA, the names and
 * the period, so a restart keeps it without storing it, and a browser's exception for it lasts. Used by one thread at a time.
 */
public final class RenewingCertificate {
    /** Some browsers reject certificates with a longer lifetime. */
    private static final Duration LIFETIME = Duration.ofDays(820);

    private static final Duration PERIOD = LIFETIME.dividedBy(2);

    private final CertificateAuthority authority;
    private final List<String> names;
    private Instant start;
    private Identity current;

    /** @param names the host names and addresses at which clients reach the broker, in any order */
    public RenewingCertificate(CertificateAuthority authority, List<String> names, Instant now) {
        this.authority = authority;
        this.names = names.stream().sorted().toList();
        this.start = periodStart(now);
        this.current = issue();
    }

    /** Returns the certificate to present. Each period of half its lifetime has another. */
    public Identity at(Instant now) {
        if (!periodStart(now).equals(start)) {
            start = periodStart(now);
            current = issue();
        }
        return current;
    }

    public X509Certificate issuer() {
        return authority.certificate();
    }

    private Instant periodStart(Instant now) {
        Instant first = issuer().getNotBefore().toInstant();
        return first.plus(
                PERIOD.multipliedBy(Math.floorDiv(Duration.between(first, now).toSeconds(), PERIOD.toSeconds())));
    }

    private Identity issue() {
        return authority.issueRepeatably("millrace", names, start, LIFETIME);
    }
}
