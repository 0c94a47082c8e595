package io.millrace.security.keys;

import io.millrace.common.Secret;
import java.io.ByteArrayInputStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.security.PrivateKey;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The blocks of a PEM text. Whatever stands between them is passed over, as openssl writes descriptions there. Immutable.
 *
 * <p>Reads what people paste into a config value, too: lines that were joined with blanks, or whose ends are written as
 * {@code \n}.
 */
public final class PemText {
    private static final Pattern BEGIN = Pattern.compile("-----BEGIN ([A-Z0-9 ]+)-----");
    private static final Pattern HEADER = Pattern.compile("\\s*([A-Za-z0-9-]+):[ \\t]*([^\\r\\n]*)(?:\\r?\\n)");

    private final String origin;
    private final List<PemBlock> blocks;

    private PemText(String origin, List<PemBlock> blocks) {
        this.origin = origin;
        this.blocks = List.copyOf(blocks);
    }

    /**
     * Reads a text.
     *
     * @param origin names the text in messages: a file or a config key
     */
    public static PemText of(String origin, String text) throws UnusableKeysException {
        String lines = text.replace("\\n", "\n").replace("\\r", "");
        List<PemBlock> blocks = new ArrayList<>();
        Matcher begin = BEGIN.matcher(lines);
        int from = 0;
        while (begin.find(from)) {
            String end = "-----END " + begin.group(1) + "-----";
            int until = lines.indexOf(end, begin.end());
            if (until < 0) {
                throw new UnusableKeysException(origin + " is truncated: '" + end + "' is missing.");
            }
            blocks.add(block(origin, begin.group(1), lines.substring(begin.end(), until)));
            from = until + end.length();
        }
        if (blocks.isEmpty()) {
            throw new UnusableKeysException(
                    origin + " is not in PEM format: it has no line such as '-----BEGIN CERTIFICATE-----'.");
        }
        return new PemText(origin, blocks);
    }

    /** Reads the bytes of a file, in UTF-8 or, with a byte-order mark, UTF-16. */
    static PemText of(String origin, byte[] bytes) throws UnusableKeysException {
        return of(origin, new String(bytes, charset(bytes)));
    }

    private static Charset charset(byte[] bytes) {
        boolean marked = bytes.length > 1 && (bytes[0] & 0xff) + (bytes[1] & 0xff) == 0xfe + 0xff;
        return marked ? StandardCharsets.UTF_16 : StandardCharsets.UTF_8;
    }

    private static PemBlock block(String origin, String label, String body) throws UnusableKeysException {
        Map<String, String> headers = new HashMap<>();
        Matcher header = HEADER.matcher(body);
        int from = 0;
        while (header.region(from, body.length()).lookingAt()) {
            headers.put(header.group(1), header.group(2).trim());
            from = header.end();
        }
        try {
            return new PemBlock(
                    label,
                    headers,
                    Base64.getDecoder().decode(body.substring(from).replaceAll("\\s", "")));
        } catch (IllegalArgumentException notBase64) {
            throw new UnusableKeysException(
                    origin + " is corrupt: the " + label + " block is not valid Base64.", notBase64);
        }
    }

    /** All certificates, in the order of the text. */
    public List<X509Certificate> certificates() throws UnusableKeysException {
        List<X509Certificate> certificates = new ArrayList<>();
        for (PemBlock block : blocks) {
            if (block.isCertificate()) {
                certificates.add(certificate(block.content()));
            }
        }
        return certificates;
    }

    private X509Certificate certificate(byte[] encoded) throws UnusableKeysException {
        try {
            return (X509Certificate)
                    CertificateFactory.getInstance("X.509").generateCertificate(new ByteArrayInputStream(encoded));
        } catch (CertificateException damaged) {
            throw new UnusableKeysException(
                    origin + " contains a certificate that cannot be parsed: " + damaged.getMessage(), damaged);
        }
    }

    /** Each private key with the certificates that lead from its own one to its authority, as far as the text has them. */
    public List<Identity> identities(Secret password) throws UnusableKeysException {
        return identities(password, certificates());
    }

    /** As above, with certificates that stand elsewhere. */
    List<Identity> identities(Secret password, List<X509Certificate> certificates) throws UnusableKeysException {
        List<Identity> identities = new ArrayList<>();
        for (PemBlock block : blocks) {
            if (block.isPrivateKey()) {
                PrivateKey key = new PrivateKeyForms(origin, password).read(block);
                identities.add(Identity.of(origin, key, certificates));
            }
        }
        return identities;
    }

    /** Names the blocks, never what is in them. */
    @Override
    public String toString() {
        return origin + blocks;
    }
}
