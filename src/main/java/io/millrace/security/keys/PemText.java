package io.millrace.security.keys;

import io.millrace.common.Secret;
import io.millrace.common.text.TextFile;
import io.millrace.common.text.UnreadableTextException;
import java.io.ByteArrayInputStream;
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
 * The blocks of a PEM text. Text between blocks is ignored, because OpenSSL writes descriptions there. Immutable.
 *
 * <p>Also accepts PEM pasted into a config value, with lines joined by spaces or by a literal {@code \n}.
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
     * Parses PEM text.
     *
     * @param origin the file or config key, for error messages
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

    /** Parses a file's bytes. The text around the blocks may be in any code page. */
    static PemText of(String origin, byte[] bytes) throws UnusableKeysException {
        try {
            return of(origin, TextFile.decodeLeniently(bytes));
        } catch (UnreadableTextException unreadable) {
            throw new UnusableKeysException(origin + " cannot be read: " + unreadable.getMessage() + ".", unreadable);
        }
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

    /** Returns all certificates in order of appearance. */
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

    /** Returns each private key with as much of its certificate chain as the text contains. */
    public List<Identity> identities(Secret password) throws UnusableKeysException {
        return identities(password, certificates());
    }

    /** Returns each private key with its chain, built from certificates supplied separately. */
    List<Identity> identities(Secret password, List<X509Certificate> certificates) throws UnusableKeysException {
        List<Identity> identities = new ArrayList<>();
        for (PemBlock block : blocks) {
            if (block.isPrivateKey()) {
                PrivateKey key = new PrivateKeyParser(origin, password).read(block);
                identities.add(Identity.of(origin, key, certificates));
            }
        }
        return identities;
    }

    /** Lists the blocks without revealing their content. */
    @Override
    public String toString() {
        return origin + blocks;
    }
}
