package io.millrace.feature.iceberg.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.HexFormat;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/** Asks a node for files of tables as clients of S3 do, with the key that came with a table. Immutable. */
public final class StoreClient {
    private static final String DATE = "20260131";
    private static final String SCOPE = DATE + "/us-east-1/s3/aws4_request";

    private final HttpClient http = HttpClient.newHttpClient();
    private final String keyId;
    private final String secret;

    public StoreClient(String keyId, String secret) {
        this.keyId = keyId;
        this.secret = secret;
    }

    /** With the key in the answer to who has loaded a table. */
    public static StoreClient of(JsonObject loaded) {
        JsonObject config = loaded.getJsonObject("config");
        return new StoreClient(config.getString("s3.access-key-id"), config.getString("s3.secret-access-key"));
    }

    /**
     * Asks for a file.
     *
     * @param node its address over HTTP
     * @param address of the file, as metadata has it
     */
    public HttpResponse<byte[]> get(URI node, String address, String... headers)
            throws IOException, InterruptedException {
        String path = "/" + address.replaceFirst("^s3://", "");
        String time = DATE + "T000000Z";
        String names = "host;x-amz-content-sha256;x-amz-date";
        String canonical = "GET\n" + path + "\n\nhost:" + node.getAuthority()
                + "\nx-amz-content-sha256:UNSIGNED-PAYLOAD\nx-amz-date:" + time + "\n\n" + names + "\nUNSIGNED-PAYLOAD";
        String signed = "AWS4-HMAC-SHA256\n" + time + "\n" + SCOPE + "\n" + hash(canonical);
        byte[] key = ("AWS4" + secret).getBytes(UTF_8);
        for (String part : SCOPE.split("/", -1)) {
            key = hmac(key, part);
        }
        HttpRequest.Builder request = HttpRequest.newBuilder(node.resolve(path))
                .header("x-amz-date", time)
                .header("x-amz-content-sha256", "UNSIGNED-PAYLOAD")
                .header(
                        "Authorization",
                        "AWS4-HMAC-SHA256 Credential=" + keyId + "/" + SCOPE + ", SignedHeaders=" + names
                                + ", Signature=" + HexFormat.of().formatHex(hmac(key, signed)));
        if (headers.length > 0) {
            request.headers(headers);
        }
        return http.send(request.build(), BodyHandlers.ofByteArray());
    }

    private static String hash(String text) {
        try {
            return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(text.getBytes(UTF_8)));
        } catch (GeneralSecurityException missing) {
            throw new AssertionError(missing);
        }
    }

    private static byte[] hmac(byte[] key, String text) {
        try {
            Mac mac = Mac.getInstance("HmacSHA256");
            mac.init(new SecretKeySpec(key, "HmacSHA256"));
            return mac.doFinal(text.getBytes(UTF_8));
        } catch (GeneralSecurityException missing) {
            throw new AssertionError(missing);
        }
    }
}
