package io.millrace.security.keys;

import io.millrace.common.Secret;
import io.millrace.common.text.EmbeddedMessage;
import io.millrace.common.text.TextFile;
import io.millrace.common.text.UnreadableTextException;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.InvalidKeySpecException;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The certificates and keys in a PEM text. Text between its blocks is ignored, because OpenSSL writes descriptions there. Immutable.
 *
 * <p>Also accepts PEM pasted into a config value, with lines joined by spaces or by a literal {@code \n}.
 */
public final class PemText {
    private static final Pattern BLOCK =
            Pattern.compile("-----BEGIN ([A-Z0-9 ]+)-----(?:(.*?)-----END \\1-----)?", Pattern.DOTALL);
    private static final List<String> KEY_ALGORITHMS = List.of("EC", "RSA", "EdDSA", "RSASSA-PSS", "DSA");
    private static final List<String> OPENSSL_LABELS =
            List.of("ENCRYPTED PRIVATE KEY", "RSA PRIVATE KEY", "EC PRIVATE KEY");
    private static final int LINE_LENGTH = 64;

    private final String origin;
    private final List<Block> blocks;

    private record Block(String label, String body) {
        byte[] content() {
            return Base64.getDecoder().decode(body.replaceAll("\\s", ""));
        }
    }

    private PemText(String origin, List<Block> blocks) {
        this.origin = origin;
        this.blocks = List.copyOf(blocks);
    }

    /** Error messages name the origin, which is a file or a config key. */
    public static PemText of(String origin, String text) throws UnusableKeysException {
        List<Block> blocks = new ArrayList<>();
        Matcher block = BLOCK.matcher(text.replace("\\n", "\n").replace("\\r", ""));
        while (block.find()) {
            if (block.group(2) == null) {
                throw new UnusableKeysException(
                        origin + " is truncated: '-----END " + block.group(1) + "-----' is missing.");
            }
            blocks.add(new Block(block.group(1), block.group(2)));
        }
        if (blocks.isEmpty()) {
            throw new UnusableKeysException(
                    origin + " is not in PEM format: it has no line such as '-----BEGIN CERTIFICATE-----'.");
        }
        return new PemText(origin, blocks);
    }

    /** Parses a file's bytes. The text around the blocks may be in any code page. */
    static PemText of(String origin, byte[] bytes) throws UnusableKeysException {
        try {
            return of(origin, TextFile.decodeLeniently(bytes));
        } catch (UnreadableTextException unreadable) {
            throw new UnusableKeysException(origin + " cannot be read: " + unreadable.getMessage() + ".", unreadable);
        }
    }

    /** Returns one block, with a trailing newline. */
    static String encode(String label, byte[] content) {
        return frame(
                label, Base64.getMimeEncoder(LINE_LENGTH, new byte[] {'\n'}).encodeToString(content));
    }

    private static String frame(String label, String body) {
        return "-----BEGIN " + label + "-----\n" + body + "\n-----END " + label + "-----\n";
    }

    /** Returns all certificates in order of appearance. */
    public List<X509Certificate> certificates() throws UnusableKeysException {
        List<X509Certificate> certificates = new ArrayList<>();
        try {
            CertificateFactory factory = CertificateFactory.getInstance("X.509");
            for (Block block : blocks) {
                if (block.label().equals("CERTIFICATE") || block.label().equals("X509 CERTIFICATE")) {
                    certificates.add(
                            (X509Certificate) factory.generateCertificate(new ByteArrayInputStream(block.content())));
                }
            }
        } catch (CertificateException | IllegalArgumentException damaged) {
            throw new UnusableKeysException(
                    origin + " contains a certificate that cannot be parsed: " + damaged.getMessage(), damaged);
        }
        return certificates;
    }

    /** Returns each private key with as much of its certificate chain as the text contains. */
    public List<Identity> identities(Secret password) throws UnusableKeysException {
        return identities(password, certificates());
    }

    /** Returns each private key with its chain, built from certificates supplied separately. */
    List<Identity> identities(Secret password, List<X509Certificate> certificates) throws UnusableKeysException {
        List<Identity> identities = new ArrayList<>();
        for (Block block : blocks) {
            if (block.label().endsWith("PRIVATE KEY")) {
                identities.add(Identity.of(origin, key(block, password), certificates));
            }
        }
        return identities;
    }

    private PrivateKey key(Block block, Secret password) throws UnusableKeysException {
        boolean plain = block.label().equals("PRIVATE KEY");
        if (!plain && !OPENSSL_LABELS.contains(block.label())) {
            throw new UnusableKeysException(origin + " contains a key in the unsupported format '" + block.label()
                    + "'. Convert it with 'openssl pkcs8 -topk8'.");
        }
        boolean encrypted =
                block.label().startsWith("ENCRYPTED") || block.body().contains("DEK-Info:");
        if (encrypted && password.isEmpty()) {
            throw new UnusableKeysException("The private key in " + origin
                    + " is encrypted, but no password is configured. Set ssl.key.password.");
        }
        try {
            return fromPkcs8(
                    plain
                            ? block.content()
                            : OpenSslKeys.toPkcs8(
                                    origin,
                                    frame(block.label(), block.body().strip().replaceAll("(?m)^[ \\t]+", "")),
                                    password));
        } catch (IOException | GeneralSecurityException | IllegalArgumentException | IllegalStateException unreadable) {
            throw new UnusableKeysException(
                    encrypted
                            ? "Cannot decrypt the private key in " + origin + ": the password is incorrect."
                            : "Cannot parse the private key in " + origin + ": "
                                    + EmbeddedMessage.asSentence(unreadable.getMessage()),
                    unreadable);
        }
    }

    /** The JDK has no factory for keys of any algorithm. */
    private static PrivateKey fromPkcs8(byte[] encoded) throws GeneralSecurityException {
        InvalidKeySpecException failure =
                new InvalidKeySpecException("it is not a valid key of " + String.join(", ", KEY_ALGORITHMS));
        for (String algorithm : KEY_ALGORITHMS) {
            try {
                return KeyFactory.getInstance(algorithm).generatePrivate(new PKCS8EncodedKeySpec(encoded));
            } catch (InvalidKeySpecException otherAlgorithm) {
                failure.addSuppressed(otherAlgorithm);
            }
        }
        throw failure;
    }

    /** Lists the blocks without revealing their content. */
    @Override
    public String toString() {
        return origin + blocks.stream().map(Block::label).toList();
    }
}
