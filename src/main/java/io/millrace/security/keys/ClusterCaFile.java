package io.millrace.security.keys;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The CAs of a cluster, in file order. The first signs broker certificates, and all are trusted. A CA is therefore
 * rotated in three steps, and all brokers trust each other throughout. Immutable.
 *
 * <pre>
 *   old ──added──► old, new ──moved to the front──► new, old ──old one removed──► new
 * </pre>
 */
public record ClusterCaFile(List<CertificateAuthority> authorities) {
    private static final String NAME = "Millrace cluster ";
    private static final Duration LIFETIME = Duration.ofDays(20 * 365);

    public ClusterCaFile {
        authorities = List.copyOf(authorities);
    }

    /** A description of the step that {@link #rotate} took, and the resulting file. */
    public record RotationStep(String description, ClusterCaFile file) {}

    /** Creates a file with one new CA. */
    public static ClusterCaFile create(Instant now) {
        return new ClusterCaFile(List.of(newAuthority(now)));
    }

    private static CertificateAuthority newAuthority(Instant now) {
        return CertificateAuthority.create(NAME + now, now, LIFETIME);
    }

    /** Performs the next step of a CA rotation. */
    public RotationStep rotate(Instant now) {
        if (authorities.size() == 1) {
            return new RotationStep(
                    "step 1 of 3: a new CA is trusted, but does not sign certificates yet",
                    new ClusterCaFile(List.of(authorities.get(0), newAuthority(now))));
        }
        List<CertificateAuthority> newestFirst = new ArrayList<>(authorities);
        newestFirst.sort(Comparator.comparing((CertificateAuthority authority) ->
                        authority.certificate().getNotBefore())
                .reversed());
        return newestFirst.get(0).equals(authorities.get(0))
                ? new RotationStep("step 3 of 3: the old CA is removed", new ClusterCaFile(newestFirst.subList(0, 1)))
                : new RotationStep(
                        "step 2 of 3: the new CA signs certificates, and the old CA is still trusted",
                        new ClusterCaFile(newestFirst));
    }

    /** Returns the file as PEM. It contains private keys, so only its owner may be able to read it. */
    public String secretPem() {
        return authorities.stream().map(CertificateAuthority::secretPem).collect(Collectors.joining());
    }
}
