package io.millrace.security.keys;

import java.util.Base64;
import java.util.Map;

/**
 * One block of a PEM text, such as a certificate. Immutable.
 */
final class PemBlock {
    private static final int LINE_LENGTH = 64;

    private final String label;
    private final Map<String, String> headers;
    private final byte[] content;

    /**
     * Takes ownership of the content.
     *
     * @param label the label after BEGIN
     * @param headers the headers of OpenSSL's legacy encrypted keys, such as {@code DEK-Info}
     */
    PemBlock(String label, Map<String, String> headers, byte[] content) {
        this.label = label;
        this.headers = Map.copyOf(headers);
        this.content = content;
    }

    PemBlock(String label, byte[] content) {
        this(label, Map.of(), content);
    }

    String label() {
        return label;
    }

    Map<String, String> headers() {
        return headers;
    }

    byte[] content() {
        return content;
    }

    boolean isCertificate() {
        return label.equals("CERTIFICATE") || label.equals("X509 CERTIFICATE");
    }

    boolean isPrivateKey() {
        return label.endsWith("PRIVATE KEY");
    }

    /** Returns the block as text, with a trailing newline. */
    String text() {
        String lines = Base64.getMimeEncoder(LINE_LENGTH, new byte[] {'\n'}).encodeToString(content);
        return "-----BEGIN " + label + "-----\n" + lines + "\n-----END " + label + "-----\n";
    }

    @Override
    public String toString() {
        return "PEM " + label;
    }
}
