package io.millrace.security.own;

import io.millrace.security.keys.CertificateAuthority;
import io.millrace.security.keys.Identity;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/** A broker's certificate, which it issues in memory and replaces long before it expires. Used by one thread at a time. */
public final class RenewingCertificate {
    /** Some browsers reject certificates with a longer lifetime. */
    private static final Duration LIFETIME = Duration.ofDays(820);

    private final CertificateAuthority authority;
    private final List<String> names;
    private Identity current;

    /** @param names the host names and addresses at which clients reach the broker */
    public RenewingCertificate(CertificateAuthority authority, List<String> names, Instant now) {
        this.authority = authority;
        this.names = List.copyOf(names);
        this.current = issue(now);
    }

    /** Returns the certificate to present. It is a new one after half of the lifetime, or if the clock was set back. */
    public Identity at(Instant now) {
        Instant start = current.certificate().getNotBefore().toInstant();
        if (now.isBefore(start) || now.isAfter(start.plus(LIFETIME.dividedBy(2)))) {
            current = issue(now);
        }
        return current;
    }

    private Identity issue(Instant now) {
        return authority.issue("millrace", names, now, LIFETIME);
    }
}
