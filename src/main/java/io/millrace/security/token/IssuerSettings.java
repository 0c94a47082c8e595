package io.millrace.security.token;

import io.millrace.common.Secret;
import io.millrace.config.PortConfig;
import io.millrace.security.keys.KeySource;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.util.Optional;

/**
 * An issuer whose tokens count on some ports. Immutable.
 *
 * @param keys where it publishes its keys: https, http on this machine, or a file
 * @param trust who vouches for the issuer's own certificate; empty: the authorities that the JDK knows
 */
public record IssuerSettings(
        URI keys, TokenRules rules, KeySource trust, long refreshMs, long retryMs, long maxRetryMs) {
    private static final String KEYS = "sasl.oauthbearer.jwks.endpoint.url";
    /** A file costs nothing to read, and whoever takes a key out of it means it. */
    private static final long FILE_REFRESH_MS = 10_000;

    private static final String PREFIX = "sasl.oauthbearer.jwks.endpoint.";

    /**
     * Reads the settings of a port; empty where no issuer is named.
     *
     * @throws IllegalArgumentException with a sentence about what cannot be used
     */
    public static Optional<IssuerSettings> of(PortConfig port) {
        Optional<String> address = port.text(KEYS).map(String::trim).filter(text -> !text.isEmpty());
        return address.map(text -> new IssuerSettings(
                address(port.nameOf(KEYS), text),
                TokenRules.of(port),
                trust(port),
                port.number(PREFIX + "refresh.ms"),
                port.number(PREFIX + "retry.backoff.ms"),
                port.number(PREFIX + "retry.backoff.max.ms")));
    }

    /**
     * An address that may be asked: what comes from it is believed, so nobody on the way may change it.
     *
     * @param key that named it, for the message
     */
    public static URI address(String key, String text) {
        if (text.startsWith("/")) {
            return Path.of(text).toUri();
        }
        try {
            URI address = new URI(text);
            String scheme = String.valueOf(address.getScheme());
            String host = String.valueOf(address.getHost());
            boolean isSafe = (scheme.equalsIgnoreCase("https") && address.getHost() != null)
                    || (scheme.equalsIgnoreCase("http") && host.matches("localhost|127\\.[0-9.]+|\\[::1]"))
                    || (scheme.equalsIgnoreCase("file") && address.getPath() != null);
            if (isSafe) {
                return address;
            }
        } catch (URISyntaxException malformed) {
            // Falls through to what is said of every other text that is no such address.
        }
        throw new IllegalArgumentException("Invalid value '" + text + "' for " + key
                + ": it must be an https:// URL, an http:// URL on localhost, or a file URL (file:///…).");
    }

    private static KeySource trust(PortConfig port) {
        return new KeySource(
                "oauth.truststore",
                "",
                port.text("oauth.truststore.location").orElse(""),
                port.secret("oauth.truststore.password"),
                Secret.NONE,
                Secret.NONE,
                "");
    }

    /** Time after which the keys are looked at again. */
    @Override
    public long refreshMs() {
        return isFile() ? Math.min(refreshMs, FILE_REFRESH_MS) : refreshMs;
    }

    /** Whether the keys are in a file of this machine. */
    public boolean isFile() {
        return "file".equalsIgnoreCase(keys.getScheme());
    }
}
