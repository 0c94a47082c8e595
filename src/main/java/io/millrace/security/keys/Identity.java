package io.millrace.security.keys;

import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.Signature;
import java.security.cert.X509Certificate;
import java.security.interfaces.ECKey;
import java.security.interfaces.RSAKey;
import java.security.spec.MGF1ParameterSpec;
import java.security.spec.PSSParameterSpec;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * A TLS identity: a private key and its certificate chain. Immutable.
 *
 * @param chain the key's certificate, followed by those of its issuers; never empty
 */
public record Identity(PrivateKey key, List<X509Certificate> chain) {
    public Identity {
        chain = List.copyOf(chain);
    }

    /** Finds the key's certificate among the given ones and builds its chain. */
    static Identity of(String origin, PrivateKey key, List<X509Certificate> certificates) throws UnusableKeysException {
        for (X509Certificate certificate : certificates) {
            if (isKeyPair(key, certificate.getPublicKey())) {
                return new Identity(key, chain(certificate, certificates));
            }
        }
        if (key instanceof ECKey && !canSign(key)) {
            throw new UnusableKeysException(
                    "The private key in " + origin + " has an unsupported curve. Use P-256, P-384 or P-521.");
        }
        throw new UnusableKeysException(
                certificates.isEmpty()
                        ? origin + " contains a private key without its certificate."
                        : "The private key in " + origin + " does not match the certificate of "
                                + subject(certificates.get(0)) + ".");
    }

    private static List<X509Certificate> chain(X509Certificate own, List<X509Certificate> certificates) {
        List<X509Certificate> chain = new ArrayList<>(List.of(own));
        Optional<X509Certificate> next = Optional.of(own);
        while (next.isPresent()) {
            X509Certificate last = next.get();
            next = certificates.stream()
                    .filter(other -> !chain.contains(other))
                    .filter(other -> other.getSubjectX500Principal().equals(last.getIssuerX500Principal()))
                    .findFirst();
            next.ifPresent(chain::add);
        }
        return chain;
    }

    private static boolean canSign(PrivateKey key) {
        try {
            Signature signature = Signature.getInstance(signatureAlgorithm(key));
            signature.initSign(key);
            return signature.sign().length > 0;
        } catch (GeneralSecurityException unsupported) {
            return false;
        }
    }

    /** Returns whether the keys are a pair, by signing with one and verifying with the other. */
    static boolean isKeyPair(PrivateKey key, PublicKey publicKey) {
        if (!key.getAlgorithm().equals(publicKey.getAlgorithm())) {
            return false;
        }
        try {
            Signature signature = Signature.getInstance(signatureAlgorithm(key));
            if (key instanceof RSAKey rsa && key.getAlgorithm().equals("RSASSA-PSS")) {
                signature.setParameter(Objects.requireNonNullElse(
                        rsa.getParams(), new PSSParameterSpec("SHA-256", "MGF1", MGF1ParameterSpec.SHA256, 32, 1)));
            }
            byte[] anything = {1, 2, 3};
            signature.initSign(key);
            signature.update(anything);
            byte[] signed = signature.sign();
            signature.initVerify(publicKey);
            signature.update(anything);
            return signature.verify(signed);
        } catch (GeneralSecurityException differentCurves) {
            return false;
        }
    }

    static String signatureAlgorithm(PrivateKey key) {
        return switch (key.getAlgorithm()) {
            case "RSA" -> "SHA256withRSA";
            case "EC" -> "SHA256withECDSA";
            case "DSA" -> "SHA256withDSA";
            default -> key.getAlgorithm();
        };
    }

    /**
     * Returns the certificates that a client checks: the chain, and the CA that issued it if that is among these. Of several with
     * one name, the CA that lasts longest counts.
     */
    public List<X509Certificate> path(List<X509Certificate> authorities) {
        List<X509Certificate> candidates = new ArrayList<>(chain);
        candidates.addAll(authorities);
        candidates.sort(Comparator.comparing(X509Certificate::getNotAfter).reversed());
        List<X509Certificate> path = new ArrayList<>();
        for (X509Certificate next : chain(certificate(), candidates)) {
            path.add(next);
            if (next.getSubjectX500Principal().equals(next.getIssuerX500Principal())) {
                break;
            }
        }
        return path;
    }

    /** Returns the leaf certificate. */
    public X509Certificate certificate() {
        return chain.get(0);
    }

    /** Returns the key as unencrypted PEM, for an owner-only file or a library that accepts no other format. */
    public String keyPem() {
        return PemText.encode("PRIVATE KEY", key.getEncoded());
    }

    /** Returns the certificate chain as PEM. */
    public String certificatesPem() {
        return chain.stream().map(Identity::pem).collect(Collectors.joining());
    }

    /** Encodes one certificate as PEM. */
    public static String pem(X509Certificate certificate) {
        try {
            return PemText.encode("CERTIFICATE", certificate.getEncoded());
        } catch (GeneralSecurityException impossible) {
            throw new IllegalStateException("cannot encode a loaded certificate", impossible);
        }
    }

    /** Returns why a certificate is not valid at a time, as the rest of a sentence about it. */
    public static Optional<String> validityDefect(X509Certificate certificate, Instant now) {
        Instant start = certificate.getNotBefore().toInstant();
        Instant end = certificate.getNotAfter().toInstant();
        if (now.isAfter(end)) {
            return Optional.of("expired on " + end);
        }
        return now.isBefore(start) ? Optional.of("is not valid until " + start) : Optional.empty();
    }

    /** Returns a certificate's subject in RFC 2253 format. */
    public static String subject(X509Certificate certificate) {
        return certificate.getSubjectX500Principal().getName();
    }

    /** Identifies the subject without revealing the key. */
    @Override
    public String toString() {
        return "Identity[" + subject(certificate()) + "]";
    }
}
