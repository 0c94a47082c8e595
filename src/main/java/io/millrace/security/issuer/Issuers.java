package io.millrace.security.issuer;

import io.millrace.common.Clock;
import io.millrace.config.PortConfig;
import io.millrace.security.keys.UnusableKeysException;
import io.millrace.security.token.IssuerSettings;
import io.vertx.core.Vertx;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The identity providers that a broker's listeners trust. Listeners with the same config share an instance. Confined to
 * broker startup.
 */
public final class Issuers {
    private final Clock clock;
    private final Map<IssuerSettings, Issuer> issuers = new HashMap<>();

    public Issuers(Clock clock) {
        this.clock = clock;
    }

    /**
     * Returns the provider configured for a listener, if any.
     *
     * @throws IllegalArgumentException if the config is invalid
     * @throws UnusableKeysException if the provider's trust store cannot be used
     */
    public Optional<Issuer> of(PortConfig port) throws UnusableKeysException {
        Optional<IssuerSettings> settings = IssuerSettings.of(port);
        if (settings.isPresent() && !issuers.containsKey(settings.get())) {
            issuers.put(settings.get(), new Issuer(settings.get(), clock));
        }
        return settings.map(issuers::get);
    }

    /** Starts fetching the keys of all providers. */
    public void start(Vertx vertx) {
        issuers.values().forEach(issuer -> issuer.start(vertx));
    }

    /** Stops fetching keys. */
    public void stop() {
        issuers.values().forEach(Issuer::stop);
    }

    /** Returns the providers' current error messages. */
    public List<String> troubles() {
        return issuers.values().stream()
                .flatMap(issuer -> issuer.trouble().stream())
                .toList();
    }
}
