package io.millrace.security.keys;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The authorities of a cluster, in the order of their file: the first one signs the certificates of nodes, and all are trusted. So a
 * new one takes an old one's place in three steps, and at no moment is there a node that others do not believe. Immutable.
 *
 * <pre>
 *   old ──added──► old, new ──moved to the front──► new, old ──old one removed──► new
 * </pre>
 */
public record AuthorityFile(List<CertificateAuthority> authorities) {
    private static final String NAME = "Millrace cluster ";
    private static final Duration LIFETIME = Duration.ofDays(20 * 365);

    public AuthorityFile {
        authorities = List.copyOf(authorities);
    }

    /** What {@link #next} has done, and the file afterwards. */
    public record Step(String done, AuthorityFile file) {}

    /** With one new authority. */
    public static AuthorityFile create(Instant now) {
        return new AuthorityFile(List.of(newAuthority(now)));
    }

    private static CertificateAuthority newAuthority(Instant now) {
        return CertificateAuthority.create(NAME + now, now, LIFETIME);
    }

    /** Takes the next step to a new authority. */
    public Step next(Instant now) {
        if (authorities.size() == 1) {
            return new Step(
                    "step 1 of 3: a new CA is trusted, but does not sign certificates yet",
                    new AuthorityFile(List.of(authorities.get(0), newAuthority(now))));
        }
        List<CertificateAuthority> newestFirst = new ArrayList<>(authorities);
        newestFirst.sort(Comparator.comparing((CertificateAuthority authority) ->
                        authority.certificate().getNotBefore())
                .reversed());
        return newestFirst.get(0).equals(authorities.get(0))
                ? new Step("step 3 of 3: the old CA is removed", new AuthorityFile(newestFirst.subList(0, 1)))
                : new Step(
                        "step 2 of 3: the new CA signs certificates, and the old CA is still trusted",
                        new AuthorityFile(newestFirst));
    }

    /** A secret, for a file that only its owner may read. */
    public String secretPem() {
        return authorities.stream().map(CertificateAuthority::secretPem).collect(Collectors.joining());
    }
}
