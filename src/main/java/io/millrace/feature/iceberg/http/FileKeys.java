package io.millrace.feature.iceberg.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.millrace.security.access.Caller;
import java.security.GeneralSecurityException;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * Derives access keys for table files. A key's ID encodes the table, the holder and the expiry, and its secret is
 * derived from the ID and the shared cluster secret. Any broker can therefore verify any key without storing it.
 * Immutable.
 */
final class FileKeys {
    private static final Pattern NAME = Pattern.compile("([0-9a-f]{32})x([0-9a-f]{1,12})x([A-Za-z0-9_.-]+)");
    private static final String MAC = "HmacSHA256";

    private final String sharedSecret;

    /** @param sharedSecret a secret known only to the brokers */
    FileKeys(String sharedSecret) {
        this.sharedSecret = sharedSecret;
    }

    /** An access key issued to S3 clients. */
    record FileKey(String keyId, String secret, long expiresAtMs) {}

    /** The scope of a key. */
    record KeyScope(String topic, String table, Caller holder) {}

    FileKey issue(KeyScope use, long untilMs) {
        String name = use.table().replace("-", "") + "x" + Long.toHexString(untilMs / 1_000) + "x"
                + encodeHolder(use.holder());
        return new FileKey(name, secret(name, use.topic()), untilMs);
    }

    /** Encodes the user and groups so that no character of a name can be mistaken for a separator. */
    private static String encodeHolder(Caller decodeHolder) {
        return Stream.concat(Stream.of(decodeHolder.principal()), decodeHolder.groups().stream())
                .map(name -> Base64.getUrlEncoder().withoutPadding().encodeToString(name.getBytes(UTF_8)))
                .collect(Collectors.joining("."));
    }

    /** Returns the holder of a key if it is valid for the table and has not expired, and otherwise the reason. */
    CheckResult check(String name, String topic, String table, String host, long nowMs) {
        Matcher matcher = NAME.matcher(name);
        if (!matcher.matches() || !matcher.group(1).equals(table.replace("-", ""))) {
            return CheckResult.rejected("Access key " + name + " is not valid for this table.");
        }
        return Long.parseLong(matcher.group(2), 16) * 1_000 < nowMs
                ? CheckResult.rejected("The access key has expired. Reload the table to get a new key.")
                : decodeHolder(matcher.group(3), host)
                        .map(holder -> new CheckResult(Optional.of(holder), secret(name, topic)))
                        .orElseGet(
                                () -> CheckResult.rejected("Access key " + name + " was not issued by this cluster."));
    }

    private static Optional<Caller> decodeHolder(String encodeHolder, String host) {
        try {
            List<String> names = Arrays.stream(encodeHolder.split("\\.", -1))
                    .map(name -> new String(Base64.getUrlDecoder().decode(name), UTF_8))
                    .toList();
            return Optional.of(new Caller(names.get(0), host, Set.copyOf(names.subList(1, names.size()))));
        } catch (IllegalArgumentException notOurs) {
            return Optional.empty();
        }
    }

    /**
     * The result of checking a key ID.
     *
     * @param holder the key's holder, provided that the client knows the secret
     * @param text the secret, or the reason why the key is invalid
     */
    record CheckResult(Optional<Caller> holder, String text) {
        static CheckResult rejected(String why) {
            return new CheckResult(Optional.empty(), why);
        }
    }

    private String secret(String name, String topic) {
        return HexFormat.of()
                .formatHex(hmac(("millrace table files" + sharedSecret).getBytes(UTF_8), name + " " + topic));
    }

    static byte[] hmac(byte[] key, String encodeHolder) {
        try {
            Mac mac = Mac.getInstance(MAC);
            mac.init(new SecretKeySpec(key, MAC));
            return mac.doFinal(encodeHolder.getBytes(UTF_8));
        } catch (GeneralSecurityException missing) {
            throw new IllegalStateException(MAC + " is not available in this JVM", missing);
        }
    }
}
