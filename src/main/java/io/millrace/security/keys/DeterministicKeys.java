package io.millrace.security.keys;

import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.security.AlgorithmParameters;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.PrivateKey;
import java.security.interfaces.ECPrivateKey;
import java.security.spec.ECFieldFp;
import java.security.spec.ECGenParameterSpec;
import java.security.spec.ECParameterSpec;
import java.security.spec.ECPoint;
import java.security.spec.ECPrivateKeySpec;
import java.security.spec.ECPublicKeySpec;
import org.bouncycastle.crypto.digests.SHA256Digest;
import org.bouncycastle.crypto.generators.HKDFBytesGenerator;
import org.bouncycastle.crypto.params.ECDomainParameters;
import org.bouncycastle.crypto.params.ECPrivateKeyParameters;
import org.bouncycastle.crypto.params.HKDFParameters;
import org.bouncycastle.crypto.signers.DSADigestSigner;
import org.bouncycastle.crypto.signers.ECDSASigner;
import org.bouncycastle.crypto.signers.HMacDSAKCalculator;
import org.bouncycastle.math.ec.ECCurve;
import org.bouncycastle.math.ec.FixedPointCombMultiplier;
import org.bouncycastle.math.ec.custom.sec.SecP256R1Curve;

/** Keys and ECDSA signatures without randomness, so that a broker can issue the same certificate at every start. Stateless. */
final class DeterministicKeys {
    /** 128 bits more than a P-256 key, which makes the bias of the reduction negligible (FIPS 186-5, A.2.1). */
    private static final int SEED_BYTES = 48;

    private static final ECParameterSpec P256 = p256();
    private static final ECDomainParameters P256_DOMAIN = domain(new SecP256R1Curve(), P256);

    private DeterministicKeys() {}

    /** Derives a P-256 key from a secret key with HKDF. It reveals nothing about that key, or about those for other purposes. */
    static KeyPair derive(PrivateKey secret, String purpose) {
        HKDFBytesGenerator hkdf = new HKDFBytesGenerator(new SHA256Digest());
        hkdf.init(new HKDFParameters(secret.getEncoded(), null, purpose.getBytes(StandardCharsets.UTF_8)));
        byte[] seed = new byte[SEED_BYTES];
        hkdf.generateBytes(seed, 0, seed.length);
        BigInteger scalar = new BigInteger(1, seed)
                .mod(P256.getOrder().subtract(BigInteger.ONE))
                .add(BigInteger.ONE);
        var point = new FixedPointCombMultiplier()
                .multiply(P256_DOMAIN.getG(), scalar)
                .normalize();
        ECPoint publicPoint = new ECPoint(
                point.getAffineXCoord().toBigInteger(), point.getAffineYCoord().toBigInteger());
        try {
            KeyFactory factory = KeyFactory.getInstance("EC");
            return new KeyPair(
                    factory.generatePublic(new ECPublicKeySpec(publicPoint, P256)),
                    factory.generatePrivate(new ECPrivateKeySpec(scalar, P256)));
        } catch (GeneralSecurityException impossible) {
            throw new IllegalStateException("this JDK does not support P-256", impossible);
        }
    }

    /** Signs with SHA-256 and ECDSA as in RFC 6979. */
    static byte[] sign(ECPrivateKey key, byte[] content) {
        DSADigestSigner signer =
                new DSADigestSigner(new ECDSASigner(new HMacDSAKCalculator(new SHA256Digest())), new SHA256Digest());
        signer.init(true, new ECPrivateKeyParameters(key.getS(), domain(key.getParams())));
        signer.update(content, 0, content.length);
        return signer.generateSignature();
    }

    /** The JDK supports only curves over prime fields. */
    private static ECDomainParameters domain(ECParameterSpec spec) {
        if (spec.getCurve().equals(P256.getCurve())) {
            return P256_DOMAIN;
        }
        BigInteger prime = ((ECFieldFp) spec.getCurve().getField()).getP();
        BigInteger cofactor = BigInteger.valueOf(spec.getCofactor());
        return domain(
                new ECCurve.Fp(prime, spec.getCurve().getA(), spec.getCurve().getB(), spec.getOrder(), cofactor), spec);
    }

    private static ECDomainParameters domain(ECCurve curve, ECParameterSpec spec) {
        ECPoint generator = spec.getGenerator();
        return new ECDomainParameters(
                curve, curve.createPoint(generator.getAffineX(), generator.getAffineY()), spec.getOrder());
    }

    private static ECParameterSpec p256() {
        try {
            AlgorithmParameters parameters = AlgorithmParameters.getInstance("EC");
            parameters.init(new ECGenParameterSpec("secp256r1"));
            return parameters.getParameterSpec(ECParameterSpec.class);
        } catch (GeneralSecurityException impossible) {
            throw new IllegalStateException("this JDK does not support P-256", impossible);
        }
    }
}
