package io.millrace.feature.tiering.identity;

import io.millrace.common.config.RemoteAccessConfig;
import io.millrace.common.text.Whitespace;
import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.Map;
import java.util.Optional;

/** Looks up the settings of a cloud identity. Configs take precedence over environment variables. Immutable. */
final class IdentitySettings {
    static final String ENDPOINT = "remote.store.credentials.endpoint";

    private static final int MAX_PORT = 65_535;

    private final RemoteAccessConfig config;
    private final Map<String, String> environment;

    IdentitySettings(RemoteAccessConfig config, Map<String, String> environment) {
        this.config = config;
        this.environment = environment;
    }

    RemoteAccessConfig config() {
        return config;
    }

    /** Treats a blank variable as unset. */
    Optional<String> variable(String name) {
        return Optional.ofNullable(environment.get(name)).map(Whitespace::strip).filter(value -> !value.isEmpty());
    }

    boolean has(String variable) {
        return variable(variable).isPresent();
    }

    /** Returns the region in which the process runs. */
    Optional<String> region() {
        return variable("AWS_REGION").or(() -> variable("AWS_DEFAULT_REGION"));
    }

    /** Returns the configured URL of the provider, or else the one in a variable. */
    Optional<URI> endpoint(String variable) throws IOException {
        if (config.credentialsEndpoint().isPresent()) {
            return Optional.of(url(ENDPOINT, config.credentialsEndpoint().get()));
        }
        Optional<String> text = variable(variable);
        return text.isPresent() ? Optional.of(url(variable, text.get())) : Optional.empty();
    }

    /** Parses the value of a config or variable. An error omits the value, which may contain a password. */
    static URI url(String name, String text) throws IOException {
        return parse(text)
                .filter(url -> String.valueOf(url.getScheme()).matches("(?i)https?")
                        && url.getHost() != null
                        && url.getPort() <= MAX_PORT
                        && url.getRawUserInfo() == null)
                .orElseThrow(() -> new IOException("Invalid value for " + name
                        + ": it must be an http:// or https:// URL with a host and without credentials."));
    }

    private static Optional<URI> parse(String text) {
        try {
            return Optional.of(new URI(text));
        } catch (URISyntaxException malformed) {
            return Optional.empty();
        }
    }

    /** Returns the host without the brackets of an IPv6 address. */
    static String host(URI url) {
        return url.getHost().replace("[", "").replace("]", "");
    }
}
