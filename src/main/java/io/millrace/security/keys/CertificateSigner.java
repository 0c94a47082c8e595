package io.millrace.security.keys;

import io.millrace.common.IpAddress;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.math.BigInteger;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.MessageDigest;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.Signature;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.interfaces.ECPrivateKey;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.bouncycastle.asn1.ASN1Encodable;
import org.bouncycastle.asn1.ASN1Encoding;
import org.bouncycastle.asn1.ASN1Integer;
import org.bouncycastle.asn1.ASN1OctetString;
import org.bouncycastle.asn1.ASN1Primitive;
import org.bouncycastle.asn1.BERTags;
import org.bouncycastle.asn1.DERBitString;
import org.bouncycastle.asn1.DERNull;
import org.bouncycastle.asn1.DEROctetString;
import org.bouncycastle.asn1.DERSequence;
import org.bouncycastle.asn1.DERUTF8String;
import org.bouncycastle.asn1.edec.EdECObjectIdentifiers;
import org.bouncycastle.asn1.pkcs.PKCSObjectIdentifiers;
import org.bouncycastle.asn1.x500.RDN;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.AlgorithmIdentifier;
import org.bouncycastle.asn1.x509.AuthorityKeyIdentifier;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.ExtensionsGenerator;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.GeneralSubtree;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.asn1.x509.NameConstraints;
import org.bouncycastle.asn1.x509.SubjectKeyIdentifier;
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;
import org.bouncycastle.asn1.x509.TBSCertificate;
import org.bouncycastle.asn1.x509.Time;
import org.bouncycastle.asn1.x509.V3TBSCertificateGenerator;
import org.bouncycastle.asn1.x509.X509ObjectIdentifiers;
import org.bouncycastle.asn1.x9.X9ObjectIdentifiers;

/**
 * Builds X.509 certificates with Bouncy Castle. The same arguments give the same bytes. Stateless.
 *
 * <p>It uses the ASN.1 classes directly, because the higher-level builders load tables of all algorithms, which delays a start.
 */
final class CertificateSigner {
    private static final int SERIAL_BYTES = 16;

    private CertificateSigner() {}

    /** The validity period of a certificate. */
    record Validity(Instant start, Instant end) {}

    static X509Certificate selfSignedCa(String name, KeyPair keys, Validity validity) {
        try {
            ExtensionsGenerator extensions = new ExtensionsGenerator();
            extensions.addExtension(Extension.basicConstraints, true, new BasicConstraints(true));
            extensions.addExtension(Extension.keyUsage, true, new KeyUsage(KeyUsage.keyCertSign | KeyUsage.cRLSign));
            extensions.addExtension(
                    Extension.authorityKeyIdentifier, false, new AuthorityKeyIdentifier(keyId(keys.getPublic())));
            return sign(name, keys.getPublic(), validity, extensions, commonName(name), keys.getPrivate());
        } catch (IOException | GeneralSecurityException impossible) {
            throw new IllegalStateException("cannot sign with a generated key", impossible);
        }
    }

    /** Returns another self-signed certificate for the subject and key of a CA, valid only for servers with these names. */
    static X509Certificate constrainedCa(Identity authority, List<String> names) {
        X509Certificate original = authority.certificate();
        try {
            byte[] keyId = keyId(original);
            ExtensionsGenerator extensions = new ExtensionsGenerator();
            extensions.addExtension(Extension.basicConstraints, true, new BasicConstraints(0));
            extensions.addExtension(Extension.keyUsage, true, new KeyUsage(KeyUsage.keyCertSign));
            extensions.addExtension(
                    Extension.extendedKeyUsage, false, new ExtendedKeyUsage(KeyPurposeId.id_kp_serverAuth));
            extensions.addExtension(Extension.subjectKeyIdentifier, false, new SubjectKeyIdentifier(keyId));
            extensions.addExtension(Extension.nameConstraints, true, constraints(names));
            // Browsers reject two certificates with the same issuer and serial number.
            byte[] serial = MessageDigest.getInstance("SHA-256")
                    .digest(extensions.generate().getEncoded());
            X500Name subject = subject(original);
            Validity validity = new Validity(
                    original.getNotBefore().toInstant(), original.getNotAfter().toInstant());
            return sign(subject, original.getPublicKey(), serial, validity, extensions, subject, authority.key());
        } catch (IOException | GeneralSecurityException unusable) {
            throw new IllegalStateException("cannot sign with a loaded key", unusable);
        }
    }

    /**
     * A permitted host name includes its subdomains, which for a machine named {@code app} is a whole top-level domain. They
     * are excluded again, unless one of them is permitted. A type without a permitted name would be unconstrained.
     */
    private static NameConstraints constraints(List<String> names) {
        List<GeneralName> permitted = new ArrayList<>();
        List<GeneralName> excluded = new ArrayList<>();
        for (String name : names) {
            Optional<InetAddress> ip = IpAddress.of(name);
            if (ip.isPresent()) {
                byte[] address = ip.get().getAddress();
                byte[] withMask = Arrays.copyOf(address, 2 * address.length);
                Arrays.fill(withMask, address.length, withMask.length, (byte) -1);
                permitted.add(new GeneralName(GeneralName.iPAddress, new DEROctetString(withMask)));
            } else {
                permitted.add(new GeneralName(GeneralName.dNSName, name));
                if (names.stream().noneMatch(other -> other.endsWith("." + name))) {
                    excluded.add(new GeneralName(GeneralName.dNSName, "." + name));
                }
            }
        }
        if (excluded.isEmpty() || permitted.stream().noneMatch(name -> name.getTagNo() == GeneralName.iPAddress)) {
            throw new IllegalArgumentException("name constraints need a host name and an IP address: " + names);
        }
        return new NameConstraints(subtrees(permitted), subtrees(excluded));
    }

    private static GeneralSubtree[] subtrees(List<GeneralName> names) {
        return names.stream().map(GeneralSubtree::new).toArray(GeneralSubtree[]::new);
    }

    private static X500Name subject(X509Certificate certificate) {
        return X500Name.getInstance(certificate.getSubjectX500Principal().getEncoded());
    }

    /** Returns a certificate for servers and clients. */
    static X509Certificate endEntity(
            String name, List<String> addresses, PublicKey key, Validity validity, Identity issuer) {
        try {
            ExtensionsGenerator extensions = new ExtensionsGenerator();
            extensions.addExtension(Extension.basicConstraints, true, new BasicConstraints(false));
            extensions.addExtension(Extension.keyUsage, true, new KeyUsage(KeyUsage.digitalSignature));
            KeyPurposeId[] purposes = {KeyPurposeId.id_kp_serverAuth, KeyPurposeId.id_kp_clientAuth};
            extensions.addExtension(Extension.extendedKeyUsage, false, new ExtendedKeyUsage(purposes));
            extensions.addExtension(
                    Extension.authorityKeyIdentifier, false, new AuthorityKeyIdentifier(keyId(issuer.certificate())));
            if (!addresses.isEmpty()) {
                GeneralName[] names =
                        addresses.stream().map(CertificateSigner::address).toArray(GeneralName[]::new);
                extensions.addExtension(Extension.subjectAlternativeName, false, new GeneralNames(names));
            }
            return sign(name, key, validity, extensions, subject(issuer.certificate()), issuer.key());
        } catch (IOException | GeneralSecurityException unusable) {
            throw new IllegalStateException("cannot sign with a loaded key", unusable);
        }
    }

    private static X509Certificate sign(
            String name,
            PublicKey key,
            Validity validity,
            ExtensionsGenerator extensions,
            X500Name issuer,
            PrivateKey signer)
            throws IOException, GeneralSecurityException {
        byte[] keyId = keyId(key);
        extensions.addExtension(Extension.subjectKeyIdentifier, false, new SubjectKeyIdentifier(keyId));
        // Each of these certificates has a key of its own, so the serial number is unique.
        return sign(commonName(name), key, keyId, validity, extensions, issuer, signer);
    }

    private static X509Certificate sign(
            X500Name subject,
            PublicKey key,
            byte[] serial,
            Validity validity,
            ExtensionsGenerator extensions,
            X500Name issuer,
            PrivateKey signer)
            throws IOException, GeneralSecurityException {
        AlgorithmIdentifier algorithm = algorithm(signer);
        V3TBSCertificateGenerator fields = new V3TBSCertificateGenerator();
        fields.setSerialNumber(new ASN1Integer(new BigInteger(1, serial, 0, SERIAL_BYTES)));
        fields.setSignature(algorithm);
        fields.setIssuer(issuer);
        fields.setStartDate(time(validity.start()));
        fields.setEndDate(time(validity.end()));
        fields.setSubject(subject);
        fields.setSubjectPublicKeyInfo(SubjectPublicKeyInfo.getInstance(key.getEncoded()));
        fields.setExtensions(extensions.generate());
        TBSCertificate body = fields.generateTBSCertificate();
        DERBitString signature = new DERBitString(signature(signer, body.getEncoded(ASN1Encoding.DER)));
        byte[] encoded = new DERSequence(new ASN1Encodable[] {body, algorithm, signature}).getEncoded();
        return (X509Certificate)
                CertificateFactory.getInstance("X.509").generateCertificate(new ByteArrayInputStream(encoded));
    }

    /**
     * Encodes a time as RFC 5280 requires, with a two-digit year from 1950 to 2049. Bouncy Castle's constructors would load all
     * locales of the JDK, which takes longer than the rest of a certificate.
     */
    private static Time time(Instant instant) throws IOException {
        OffsetDateTime utc = instant.atOffset(ZoneOffset.UTC);
        boolean isShort = utc.getYear() >= 1950 && utc.getYear() < 2050;
        String text = DateTimeFormatter.ofPattern((isShort ? "uu" : "uuuu") + "MMddHHmmss'Z'", Locale.ROOT)
                .format(utc);
        ByteBuffer encoded = ByteBuffer.allocate(2 + text.length())
                .put((byte) (isShort ? BERTags.UTC_TIME : BERTags.GENERALIZED_TIME))
                .put((byte) text.length())
                .put(text.getBytes(StandardCharsets.US_ASCII));
        return new Time(ASN1Primitive.fromByteArray(encoded.array()));
    }

    private static AlgorithmIdentifier algorithm(PrivateKey signer) {
        return switch (signer.getAlgorithm()) {
            case "RSA" -> new AlgorithmIdentifier(PKCSObjectIdentifiers.sha256WithRSAEncryption, DERNull.INSTANCE);
            case "EC" -> new AlgorithmIdentifier(X9ObjectIdentifiers.ecdsa_with_SHA256);
            default -> new AlgorithmIdentifier(EdECObjectIdentifiers.id_Ed25519);
        };
    }

    /** The JDK's RSA and Ed25519 signatures are deterministic, but not those of ECDSA. */
    private static byte[] signature(PrivateKey signer, byte[] body) throws GeneralSecurityException {
        if (signer instanceof ECPrivateKey key) {
            return DeterministicKeys.sign(key, body);
        }
        Signature signature = Signature.getInstance(Identity.signatureAlgorithm(signer));
        signature.initSign(signer);
        signature.update(body);
        return signature.sign();
    }

    /** Encodes the name as a UTF8String, because the JDK compares some names by their encoding. */
    private static X500Name commonName(String name) {
        return new X500Name(new RDN[] {new RDN(X509ObjectIdentifiers.commonName, new DERUTF8String(name))});
    }

    private static GeneralName address(String address) {
        return IpAddress.of(address)
                .map(ip -> new GeneralName(GeneralName.iPAddress, new DEROctetString(ip.getAddress())))
                .orElseGet(() -> new GeneralName(GeneralName.dNSName, address));
    }

    private static byte[] keyId(X509Certificate issuer) throws GeneralSecurityException {
        byte[] stated = issuer.getExtensionValue(Extension.subjectKeyIdentifier.getId());
        return stated == null
                ? keyId(issuer.getPublicKey())
                : SubjectKeyIdentifier.getInstance(
                                ASN1OctetString.getInstance(stated).getOctets())
                        .getKeyIdentifier();
    }

    private static byte[] keyId(PublicKey key) throws GeneralSecurityException {
        return MessageDigest.getInstance("SHA-1").digest(key.getEncoded());
    }
}
