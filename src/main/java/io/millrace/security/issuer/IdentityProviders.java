package io.millrace.security.issuer;

import io.millrace.common.Clock;
import io.millrace.common.config.PortConfig;
import io.millrace.security.keys.UnusableKeysException;
import io.millrace.security.token.IdentityProviderConfig;
import io.vertx.core.Vertx;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The identity providers that a broker's listeners trust. Listeners with the same config share an instance. Confined to
 * broker startup.
 */
public final class IdentityProviders {
    private final Clock clock;
    private final Map<IdentityProviderConfig, IdentityProvider> providers = new HashMap<>();

    public IdentityProviders(Clock clock) {
        this.clock = clock;
    }

    /**
     * Returns the provider configured for a listener, if any.
     *
     * @throws IllegalArgumentException if the config is invalid
     * @throws UnusableKeysException if the provider's trust store cannot be used
     */
    public Optional<IdentityProvider> of(PortConfig port) throws UnusableKeysException {
        Optional<IdentityProviderConfig> settings = IdentityProviderConfig.of(port);
        if (settings.isPresent() && !providers.containsKey(settings.get())) {
            providers.put(settings.get(), new IdentityProvider(settings.get(), clock));
        }
        return settings.map(providers::get);
    }

    /** Starts fetching the keys of all providers. */
    public void start(Vertx vertx) {
        providers.values().forEach(identityProvider -> identityProvider.start(vertx));
    }

    /** Stops fetching keys. */
    public void stop() {
        providers.values().forEach(IdentityProvider::stop);
    }

    /** Returns the providers' current error messages. */
    public List<String> errors() {
        return providers.values().stream()
                .flatMap(identityProvider -> identityProvider.jwksError().stream())
                .toList();
    }
}
