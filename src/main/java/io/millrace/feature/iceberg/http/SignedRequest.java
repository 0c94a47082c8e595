package io.millrace.feature.iceberg.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.vertx.core.http.HttpServerRequest;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * An S3 request signed with AWS Signature Version 4 in the header. Immutable.
 *
 * @param keyId the access key ID
 * @param scope the credential scope: date, region, service and the fixed terminator
 * @param headers the semicolon-separated names of the signed headers
 */
record SignedRequest(HttpServerRequest request, String keyId, String scope, String headers, String signature) {
    private static final Pattern HEADER = Pattern.compile("AWS4-HMAC-SHA256\\s+Credential=([^/,\\s]+)/([^,\\s]+),\\s*"
            + "SignedHeaders=([^,\\s]+),\\s*Signature=([0-9a-f]{64})");

    static Optional<SignedRequest> of(HttpServerRequest request) {
        String header = request.getHeader("Authorization");
        Matcher matcher = HEADER.matcher(header == null ? "" : header);
        return matcher.matches()
                ? Optional.of(new SignedRequest(
                        request, matcher.group(1), matcher.group(2), matcher.group(3), matcher.group(4)))
                : Optional.empty();
    }

    /** Returns whether the request was signed with this secret. */
    boolean isSignedWith(String secret) {
        byte[] key = ("AWS4" + secret).getBytes(UTF_8);
        for (String part : scope.split("/", -1)) {
            key = FileKeys.hmac(key, part);
        }
        String signed = String.join("\n", "AWS4-HMAC-SHA256", header("x-amz-date"), scope, hash(canonical()));
        byte[] expected = FileKeys.hmac(key, signed);
        return MessageDigest.isEqual(expected, HexFormat.of().parseHex(signature));
    }

    private String canonical() {
        String lines = Arrays.stream(headers.split(";", -1))
                .map(name -> name + ":" + header(name).strip().replaceAll(" +", " ") + "\n")
                .collect(Collectors.joining());
        return String.join(
                "\n", request.method().name(), request.path(), query(), lines, headers, header("x-amz-content-sha256"));
    }

    /** Returns the canonical query, sorted by name. A parameter without a value is signed with an empty one. */
    private String query() {
        String query = request.query();
        return query == null || query.isEmpty()
                ? ""
                : Arrays.stream(query.split("&", -1))
                        .map(parameter -> parameter.contains("=") ? parameter : parameter + "=")
                        .sorted()
                        .collect(Collectors.joining("&"));
    }

    private String header(String name) {
        if (name.equals("host") && !request.headers().contains(name)) {
            return String.valueOf(request.authority()); // HTTP/2 sends the host in a pseudo-header.
        }
        return String.join(",", request.headers().getAll(name));
    }

    private static String hash(String text) {
        try {
            return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(text.getBytes(UTF_8)));
        } catch (GeneralSecurityException missing) {
            throw new IllegalStateException("SHA-256 is not available in this JVM", missing);
        }
    }
}
