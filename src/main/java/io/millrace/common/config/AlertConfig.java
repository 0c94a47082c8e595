package io.millrace.common.config;

import io.millrace.common.Secret;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Typed alert configs. Immutable.
 *
 * @param afterMs how long a broker may be down before an alert is raised
 * @param hotPartitionBytesPerSecond the produce rate below which no partition is hot; 0 disables that alert
 * @param webhook the URL to post to; empty for none
 * @param mailServer the mail server URL, with scheme, port and credentials; empty for none
 */
public record AlertConfig(
        long afterMs,
        long hotPartitionBytesPerSecond,
        List<String> muted,
        Secret webhook,
        String webhookTruststore,
        Secret webhookTruststorePassword,
        Secret mailServer,
        String mailFrom,
        List<String> mailTo) {
    public static final String WEBHOOK_URL = "alert.webhook.url";
    public static final String MAIL_SERVER = "alert.mail.server";

    private static final int MAX_PORT = 65_535;

    static AlertConfig of(ConfigValues values) {
        return new AlertConfig(
                values.number("alert.after.ms"),
                values.number("alert.hot.partition.bytes.per.second"),
                values.texts("alert.muted"),
                values.secret(WEBHOOK_URL),
                values.text("alert.webhook.truststore.location").orElse(""),
                values.secret("alert.webhook.truststore.password"),
                values.secret(MAIL_SERVER),
                values.text("alert.mail.from").orElse(""),
                values.texts("alert.mail.to"));
    }

    /** Returns an error for each receiver whose address is invalid. */
    public List<String> addressErrors() {
        return Stream.of(addressError(WEBHOOK_URL, webhook.reveal()), addressError(MAIL_SERVER, mailServer.reveal()))
                .flatMap(Optional::stream)
                .toList();
    }

    /**
     * Validates a new value of a broker config, if it is the address of a receiver. A value that is already stored is not
     * validated, so that it blocks neither the broker nor other changes. It is reported as a failing receiver.
     */
    public static Optional<String> addressError(String key, String value) {
        if (value.isEmpty() || !List.of(WEBHOOK_URL, MAIL_SERVER).contains(key)) {
            return Optional.empty();
        }
        try {
            address(key, value);
            return Optional.empty();
        } catch (IllegalArgumentException invalid) {
            return Optional.ofNullable(invalid.getMessage());
        }
    }

    /**
     * Parses the value of {@link #WEBHOOK_URL} or {@link #MAIL_SERVER}.
     *
     * @throws IllegalArgumentException if it is invalid; the message omits the value, which is a secret
     */
    public static URI address(String key, String value) {
        boolean isMail = key.equals(MAIL_SERVER);
        String scheme = isMail ? "smtp" : "http";
        String invalid = "Invalid value for " + key + ": ";
        URI url;
        try {
            url = new URI((isMail && !value.contains("://") ? "smtp://" : "") + value.strip());
        } catch (URISyntaxException malformed) {
            throw new IllegalArgumentException(
                    invalid + "the URL is malformed. " + malformed.getReason() + ".", malformed);
        }
        if (!List.of(scheme, scheme + "s")
                        .contains(String.valueOf(url.getScheme()).toLowerCase(Locale.ROOT))
                || url.getHost() == null
                || url.getPort() > MAX_PORT) {
            throw new IllegalArgumentException(invalid
                    + "the URL must start with %1$s:// or %1$ss://, followed by a valid host and an optional port."
                            .formatted(scheme));
        }
        return url;
    }
}
