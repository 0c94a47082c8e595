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

    private final String shared;

    /** @param shared a secret known only to the brokers */
    FileKeys(String shared) {
        this.shared = shared;
    }

    /** An access key issued to S3 clients. */
    record FileKey(String name, String secret, long untilMs) {}

    /** The scope of a key. */
    record Use(String topic, String table, Caller holder) {}

    FileKey make(Use use, long untilMs) {
        String name = use.table().replace("-", "") + "x" + Long.toHexString(untilMs / 1_000) + "x" + text(use.holder());
        return new FileKey(name, secret(name, use.topic()), untilMs);
    }

    /** Encodes the user and groups so that no character of a name can be mistaken for a separator. */
    private static String text(Caller holder) {
        return Stream.concat(Stream.of(holder.principal()), holder.groups().stream())
                .map(name -> Base64.getUrlEncoder().withoutPadding().encodeToString(name.getBytes(UTF_8)))
                .collect(Collectors.joining("."));
    }

    /** Returns the holder of a key if it is valid for the table and has not expired, and otherwise the reason. */
    Verdict check(String name, String topic, String table, String host, long nowMs) {
        Matcher matcher = NAME.matcher(name);
        if (!matcher.matches() || !matcher.group(1).equals(table.replace("-", ""))) {
            return Verdict.refused("Access key " + name + " is not valid for this table.");
        }
        return Long.parseLong(matcher.group(2), 16) * 1_000 < nowMs
                ? Verdict.refused("The access key has expired. Reload the table to get a new key.")
                : holder(matcher.group(3), host)
                        .map(holder -> new Verdict(Optional.of(holder), secret(name, topic)))
                        .orElseGet(() -> Verdict.refused("Access key " + name + " was not issued by this cluster."));
    }

    private static Optional<Caller> holder(String text, String host) {
        try {
            List<String> names = Arrays.stream(text.split("\\.", -1))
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
    record Verdict(Optional<Caller> holder, String text) {
        static Verdict refused(String why) {
            return new Verdict(Optional.empty(), why);
        }
    }

    private String secret(String name, String topic) {
        return HexFormat.of().formatHex(hmac(("millrace table files" + shared).getBytes(UTF_8), name + " " + topic));
    }

    static byte[] hmac(byte[] key, String text) {
        try {
            Mac mac = Mac.getInstance(MAC);
            mac.init(new SecretKeySpec(key, MAC));
            return mac.doFinal(text.getBytes(UTF_8));
        } catch (GeneralSecurityException missing) {
            throw new IllegalStateException(MAC + " is not available in this JVM", missing);
        }
    }
}
