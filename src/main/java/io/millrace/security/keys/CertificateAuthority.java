package io.millrace.security.keys;

import io.millrace.common.Secret;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.security.interfaces.EdECKey;
import java.security.spec.ECGenParameterSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/**
 * A CA that signs certificates. Anyone who holds its key can impersonate any identity to those who trust it. Immutable.
 *
 * @param identity the CA's key and certificate
 */
public record CertificateAuthority(Identity identity) {
    /** Certificates are backdated by this much to tolerate clock skew. */
    private static final Duration BACKDATE = Duration.ofHours(24);

    /** Creates a CA with a new key. */
    public static CertificateAuthority create(String name, Instant now, Duration lifetime) {
        KeyPair keys = generateKeyPair();
        X509Certificate certificate = CertificateSigner.selfSignedCa(name, keys, validity(now, lifetime));
        return new CertificateAuthority(new Identity(keys.getPrivate(), List.of(certificate)));
    }

    /**
     * Reads the CAs from PEM text, each with its key and certificate, in the order of the keys.
     *
     * @param origin identifies the text in error messages
     */
    public static List<CertificateAuthority> read(String origin, String pem) throws UnusableKeysException {
        List<CertificateAuthority> authorities = new ArrayList<>();
        for (Identity identity : PemText.of(origin, pem).identities(Secret.NONE)) {
            if (identity.certificate().getBasicConstraints() < 0) {
                throw new UnusableKeysException("The certificate of " + Identity.subject(identity.certificate())
                        + " in " + origin + " is not a CA certificate, so it cannot sign other certificates.");
            }
            if (!canSignWith(identity.key())) {
                throw new UnusableKeysException("The CA in " + origin + " must have an RSA, ECDSA or Ed25519 key.");
            }
            authorities.add(new CertificateAuthority(identity));
        }
        if (authorities.isEmpty()) {
            throw new UnusableKeysException(origin + " contains no CA private key.");
        }
        return authorities;
    }

    /**
     * Issues a key and certificate for a server or client.
     *
     * @param name the common name, which is the only attribute of the subject
     * @param addresses a server's host names and IP addresses; empty for a client
     */
    public Identity issue(String name, List<String> addresses, Instant now, Duration lifetime) {
        return issue(name, addresses, UUID.randomUUID().toString(), now, lifetime);
    }

    /** Like {@link #issue}, but returns the same key and certificate whenever the CA and the arguments are the same. */
    public Identity issueRepeatably(String name, List<String> addresses, Instant start, Duration lifetime) {
        return issue(name, addresses, "", start, lifetime);
    }

    private Identity issue(String name, List<String> addresses, String nonce, Instant start, Duration lifetime) {
        String purpose = String.join(
                "\n", "millrace certificate", name, addresses.toString(), start.toString(), lifetime.toString(), nonce);
        KeyPair keys = DeterministicKeys.derive(identity.key(), purpose);
        X509Certificate issued =
                CertificateSigner.endEntity(name, addresses, keys.getPublic(), validity(start, lifetime), identity);
        return new Identity(keys.getPrivate(), List.of(issued));
    }

    private static CertificateSigner.Validity validity(Instant start, Duration lifetime) {
        return new CertificateSigner.Validity(start.minus(BACKDATE), start.plus(lifetime));
    }

    /** Returns the certificate that peers must trust. */
    public X509Certificate certificate() {
        return identity.certificate();
    }

    /**
     * Returns a certificate that peers can trust in place of {@link #certificate}. They then accept only servers whose
     * certificates have no other names than these.
     *
     * @param names at least one lowercase host name and one IP address
     */
    public X509Certificate certificateLimitedTo(List<String> names) {
        return CertificateSigner.constrainedCa(identity, names);
    }

    /** Returns the certificate and private key as PEM, for a file that only its owner can read. */
    public String secretPem() {
        return Identity.pem(certificate()) + identity.keyPem();
    }

    private static KeyPair generateKeyPair() {
        try {
            KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
            generator.initialize(new ECGenParameterSpec("secp256r1"), new SecureRandom());
            return generator.generateKeyPair();
        } catch (GeneralSecurityException impossible) {
            throw new IllegalStateException("this JDK does not support elliptic curve keys", impossible);
        }
    }

    /** Identifies the CA without revealing its key. */
    @Override
    public String toString() {
        return "CertificateAuthority[" + Identity.subject(certificate()) + "]";
    }

    /** Returns whether certificates can be issued with this type of key. */
    public static boolean canSignWith(PrivateKey key) {
        return key instanceof EdECKey edwards
                ? edwards.getParams().getName().equals("Ed25519")
                : List.of("RSA", "EC").contains(key.getAlgorithm());
    }
}
