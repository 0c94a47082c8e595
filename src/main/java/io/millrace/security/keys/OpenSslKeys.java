package io.millrace.security.keys;

import io.millrace.common.Secret;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.Map;
import javax.crypto.EncryptedPrivateKeyInfo;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.PBEKeySpec;
import org.bouncycastle.asn1.ASN1ObjectIdentifier;
import org.bouncycastle.asn1.pkcs.PBES2Parameters;
import org.bouncycastle.asn1.pkcs.PBKDF2Params;
import org.bouncycastle.asn1.pkcs.PKCSObjectIdentifiers;
import org.bouncycastle.asn1.x509.AlgorithmIdentifier;
import org.bouncycastle.crypto.BufferedBlockCipher;
import org.bouncycastle.crypto.io.CipherInputStream;
import org.bouncycastle.crypto.params.KeyParameter;
import org.bouncycastle.crypto.util.CipherFactory;
import org.bouncycastle.openssl.PEMEncryptedKeyPair;
import org.bouncycastle.openssl.PEMKeyPair;
import org.bouncycastle.openssl.PEMParser;
import org.bouncycastle.openssl.bc.BcPEMDecryptorProvider;
import org.bouncycastle.operator.DefaultSecretKeySizeProvider;
import org.bouncycastle.pkcs.PKCS8EncryptedPrivateKeyInfo;

/**
 * Converts the encrypted and the traditional keys of OpenSSL to plain PKCS#8, which is all that the JDK reads. Stateless.
 *
 * <p>It does not use Bouncy Castle as a JCE provider, because some JDKs accept a provider only from a signed jar.
 */
final class OpenSslKeys {
    private static final Map<ASN1ObjectIdentifier, String> DERIVATIONS = Map.of(
            PKCSObjectIdentifiers.id_hmacWithSHA1, "PBKDF2WithHmacSHA1",
            PKCSObjectIdentifiers.id_hmacWithSHA224, "PBKDF2WithHmacSHA224",
            PKCSObjectIdentifiers.id_hmacWithSHA256, "PBKDF2WithHmacSHA256",
            PKCSObjectIdentifiers.id_hmacWithSHA384, "PBKDF2WithHmacSHA384",
            PKCSObjectIdentifiers.id_hmacWithSHA512, "PBKDF2WithHmacSHA512");

    /** More iterations would only block the start. */
    private static final int MAX_ITERATIONS = 100_000_000;

    private OpenSslKeys() {}

    static byte[] toPkcs8(String origin, String pem, Secret password)
            throws IOException, GeneralSecurityException, UnusableKeysException {
        Object parsed;
        try (PEMParser parser = new PEMParser(new StringReader(pem))) {
            parsed = parser.readObject();
        }
        if (parsed instanceof PKCS8EncryptedPrivateKeyInfo key) {
            return key.getEncryptionAlgorithm().getAlgorithm().equals(PKCSObjectIdentifiers.id_PBES2)
                    ? decryptPbes2(origin, key, password)
                    : decryptOlderScheme(new EncryptedPrivateKeyInfo(key.getEncoded()), password);
        }
        if (parsed instanceof PEMEncryptedKeyPair key) {
            // OpenSSL takes the password's UTF-8, and Bouncy Castle takes one byte of each character.
            String bytes = new String(password.reveal().getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1);
            parsed = key.decryptKeyPair(new BcPEMDecryptorProvider(bytes.toCharArray()));
        }
        if (parsed instanceof PEMKeyPair key) {
            return key.getPrivateKeyInfo().getEncoded();
        }
        throw new IOException("it is not a private key");
    }

    private static byte[] decryptPbes2(String origin, PKCS8EncryptedPrivateKeyInfo key, Secret password)
            throws IOException, GeneralSecurityException, UnusableKeysException {
        PBES2Parameters scheme =
                PBES2Parameters.getInstance(key.getEncryptionAlgorithm().getParameters());
        AlgorithmIdentifier cipher = AlgorithmIdentifier.getInstance(scheme.getEncryptionScheme());
        int keyBits = DefaultSecretKeySizeProvider.INSTANCE.getKeySize(cipher);
        if (!scheme.getKeyDerivationFunc().getAlgorithm().equals(PKCSObjectIdentifiers.id_PBKDF2) || keyBits < 0) {
            throw unsupported(origin);
        }
        PBKDF2Params derivation =
                PBKDF2Params.getInstance(scheme.getKeyDerivationFunc().getParameters());
        String algorithm = DERIVATIONS.get(derivation.getPrf().getAlgorithm());
        int iterations = derivation.getIterationCount().intValue();
        if (algorithm == null || iterations > MAX_ITERATIONS) {
            throw unsupported(origin);
        }
        PBEKeySpec spec = new PBEKeySpec(password.reveal().toCharArray(), derivation.getSalt(), iterations, keyBits);
        KeyParameter secret = new KeyParameter(
                SecretKeyFactory.getInstance(algorithm).generateSecret(spec).getEncoded());
        if (!(CipherFactory.createContentCipher(false, secret, cipher) instanceof BufferedBlockCipher decryption)) {
            throw unsupported(origin);
        }
        try (InputStream plain = new CipherInputStream(new ByteArrayInputStream(key.getEncryptedData()), decryption)) {
            return plain.readAllBytes();
        }
    }

    private static byte[] decryptOlderScheme(EncryptedPrivateKeyInfo key, Secret password)
            throws GeneralSecurityException {
        PBEKeySpec spec = new PBEKeySpec(password.reveal().toCharArray());
        return key.getKeySpec(SecretKeyFactory.getInstance(key.getAlgName()).generateSecret(spec))
                .getEncoded();
    }

    private static UnusableKeysException unsupported(String origin) {
        return new UnusableKeysException("The private key in " + origin
                + " has an unsupported encryption. Convert it with 'openssl pkcs8 -topk8'.");
    }
}
