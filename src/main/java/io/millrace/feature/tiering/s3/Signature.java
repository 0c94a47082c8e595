package io.millrace.feature.tiering.s3;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.HexFormat;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * Signs requests with AWS Signature Version 4. The payload is not signed; a separate checksum protects it at a fiftieth
 * of the cost. Stateless.
 */
final class Signature {
    /** Sent in place of the payload hash. */
    static final String UNSIGNED = "UNSIGNED-PAYLOAD";

    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("yyyyMMdd'T'HHmmss'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);
    private static final DateTimeFormatter HTTP_DATE = DateTimeFormatter.ofPattern(
                    "EEE, dd MMM yyyy HH:mm:ss 'GMT'", Locale.US)
            .withZone(ZoneOffset.UTC);
    private static final String ALGORITHM = "AWS4-HMAC-SHA256";
    private static final String UNRESERVED = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-._~";

    private Signature() {}

    /** Returns the request's headers plus the authentication headers. A bearer token replaces the signature. */
    static SortedMap<String, String> sign(
            StoreRequest request, StoreAddress address, Credentials credentials, Instant now) {
        if (credentials.areBearer()) {
            SortedMap<String, String> headers = new TreeMap<>(request.headers());
            headers.put("date", HTTP_DATE.format(now));
            headers.put("authorization", "Bearer " + credentials.bearerToken().reveal());
            return headers;
        }
        String time = TIME.format(now);
        String day = time.substring(0, 8);
        SortedMap<String, String> headers = new TreeMap<>(request.headers());
        headers.put("host", address.hostHeader());
        headers.put("x-amz-date", time);
        headers.put("x-amz-content-sha256", UNSIGNED);
        if (!credentials.sessionToken().isEmpty()) {
            headers.put("x-amz-security-token", credentials.sessionToken().reveal());
        }
        String names = String.join(";", headers.keySet());
        String canonical = String.join(
                "\n",
                request.method().name(),
                address.path(request.key()),
                query(request.query()),
                headers.entrySet().stream()
                        .map(header -> header.getKey() + ":" + header.getValue().trim() + "\n")
                        .collect(Collectors.joining()),
                names,
                UNSIGNED);
        String scope = day + "/" + address.region() + "/s3/aws4_request";
        String toSign = String.join("\n", ALGORITHM, time, scope, hex(sha256(canonical)));
        byte[] key = ("AWS4" + credentials.secretKey().reveal()).getBytes(UTF_8);
        for (String part : new String[] {day, address.region(), "s3", "aws4_request", toSign}) {
            key = hmac(key, part);
        }
        headers.put(
                "authorization",
                ALGORITHM + " Credential=" + credentials.accessKey() + "/" + scope + ", SignedHeaders=" + names
                        + ", Signature=" + hex(key));
        return headers;
    }

    /** Returns the canonical query string, which is both signed and sent. */
    static String query(Map<String, String> query) {
        return new TreeMap<>(query)
                .entrySet().stream()
                        .map(field -> encode(field.getKey(), false) + "=" + encode(field.getValue(), false))
                        .collect(Collectors.joining("&"));
    }

    /** Percent-encodes every byte that is not unreserved in a URI. */
    static String encode(String text, boolean keepSlashes) {
        StringBuilder encoded = new StringBuilder(text.length() + 16);
        for (byte letter : text.getBytes(UTF_8)) {
            if (UNRESERVED.indexOf(letter) >= 0 || (letter == '/' && keepSlashes)) {
                encoded.append((char) letter);
            } else {
                encoded.append('%').append(HexFormat.of().withUpperCase().toHexDigits(letter));
            }
        }
        return encoded.toString();
    }

    private static String hex(byte[] bytes) {
        return HexFormat.of().formatHex(bytes);
    }

    private static byte[] sha256(String text) {
        try {
            return MessageDigest.getInstance("SHA-256").digest(text.getBytes(UTF_8));
        } catch (GeneralSecurityException missing) {
            throw new IllegalStateException("SHA-256 is not available", missing);
        }
    }

    private static byte[] hmac(byte[] key, String text) {
        try {
            Mac mac = Mac.getInstance("HmacSHA256");
            mac.init(new SecretKeySpec(key, "HmacSHA256"));
            return mac.doFinal(text.getBytes(UTF_8));
        } catch (GeneralSecurityException missing) {
            throw new IllegalStateException("HmacSHA256 is not available", missing);
        }
    }
}
