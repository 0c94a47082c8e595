package io.millrace.security.own;

import io.millrace.common.IpAddress;
import io.millrace.security.keys.CertificateAuthority;
import io.millrace.security.keys.Identity;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A broker's certificate, which it issues in memory and replaces long before it expires. It depends only on the CA, the names and
 * the period, so a restart keeps it without storing it, and a browser's exception for it lasts. Used by one thread at a time,
 * but any thread may ask for the issuer.
 */
public final class RenewingCertificate {
    /** Some browsers reject certificates with a longer lifetime. */
    private static final Duration LIFETIME = Duration.ofDays(820);

    private static final Duration PERIOD = LIFETIME.dividedBy(2);
    private static final Pattern CERTIFIABLE = Pattern.compile("[A-Za-z0-9._-]+|[0-9a-fA-F:.]+");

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

    /**
     * Returns a certificate for each host name alone, to present in place of the one from {@link #at}. A browser checks all names
     * of a certificate against {@link #issuerForBrowsers}, so one with every name would fail once the broker gains another.
     */
    public Map<String, Identity> byHostName(Identity loaded) {
        if (!loaded.certificate().equals(current.certificate())) {
            return Map.of(); // A keystore has been configured since.
        }
        return names.stream()
                .filter(name -> IpAddress.of(name).isEmpty())
                .map(name -> name.toLowerCase(Locale.ROOT))
                .distinct()
                .collect(Collectors.toMap(
                        name -> name, name -> authority.issueRepeatably("millrace", List.of(name), start, LIFETIME)));
    }

    /** Returns the issuer, limited to this broker's names and to the other brokers' hosts. */
    public X509Certificate issuerForBrowsers(List<String> otherHosts) {
        return authority.certificateLimitedTo(
                Stream.concat(names.stream(), otherHosts.stream().filter(RenewingCertificate::isCertifiable))
                        .map(name -> name.toLowerCase(Locale.ROOT))
                        .distinct()
                        .sorted()
                        .toList());
    }

    /** Returns whether a host has only the characters that a certificate allows. */
    public static boolean isCertifiable(String host) {
        return CERTIFIABLE.matcher(host).matches();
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
