package io.millrace.server.port;

import io.millrace.cluster.tls.MemberSockets;
import io.millrace.common.Clock;
import io.millrace.common.Secret;
import io.millrace.common.config.BrokerConfig;
import io.millrace.common.config.HttpConfig;
import io.millrace.common.config.Listener;
import io.millrace.common.config.PortConfig;
import io.millrace.http.HealthCheck;
import io.millrace.kafka.net.security.ListenerSecurity;
import io.millrace.kafka.net.security.SaslPolicy;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.delta.MetadataDelta;
import io.millrace.security.delegation.ClusterTokenDirectory;
import io.millrace.security.delegation.DelegationTokens;
import io.millrace.security.issuer.IdentityProvider;
import io.millrace.security.issuer.IdentityProviders;
import io.millrace.security.issuer.OidcLoginFlow;
import io.millrace.security.keys.UnusableKeysException;
import io.millrace.security.login.JaasFile;
import io.millrace.security.login.PasswordLogin;
import io.millrace.security.login.TokenDirectory;
import io.millrace.security.login.Users;
import io.millrace.security.own.RenewingCertificate;
import io.millrace.security.tls.TlsSettings;
import io.millrace.security.token.IdentityProviderConfig;
import io.millrace.security.token.OidcLoginConfig;
import io.millrace.security.transport.TlsPort;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * TLS and authentication for a broker's ports. Keys are loaded before anything else starts, so that errors are reported
 * immediately, and are reloaded when they change. Confined to the startup thread, then to one worker at a time.
 */
public final class PortSecurity {
    private static final Logger log = LoggerFactory.getLogger(PortSecurity.class);
    private static final long RELOAD_INTERVAL_MS = 10_000;
    private static final long EXPIRY_INTERVAL_MS = 1_000;

    private final Map<String, EncryptedPort> listeners = new HashMap<>();
    private final Map<String, SaslPolicy> policies = new HashMap<>();
    private final boolean allPortsRequireAuth;
    private final Optional<EncryptedPort> http;
    private final IdentityProviders identityProviders;
    private final Optional<IdentityProvider> httpIdentityProvider;
    private final Optional<OidcLoginFlow> signIn;

    /** The cluster's users; empty until this broker has the metadata. */
    private volatile Users users = Users.NONE;

    private volatile DelegationTokens tokens = DelegationTokens.NONE;

    /**
     * Loads the keys of all ports.
     *
     * @throws IOException with a user-facing message, if the keys are unusable
     */
    public PortSecurity(BrokerConfig config, Clock clock) throws IOException {
        identityProviders = new IdentityProviders(clock);
        for (Listener listener : config.listeners()) {
            if (config.protocol(listener).usesSasl()) {
                policies.put(listener.name(), policy(config, listener, clock));
            }
            if (config.protocol(listener).isEncrypted()) {
                listeners.put(
                        listener.name(),
                        new EncryptedPort(
                                "listener " + listener.name(),
                                config,
                                now -> TlsSettings.of(
                                        now.of(listener), now.protocol(listener).usesSasl()),
                                false,
                                clock));
            }
        }
        allPortsRequireAuth =
                policies.size() == config.listeners().size() && UnauthenticatedPorts.requiresPassword(config.http());
        HttpConfig web = config.http();
        PortConfig everywhere = new PortConfig(config, "");
        httpIdentityProvider =
                web.enabled() && web.authenticationRequired() ? identityProvider(everywhere) : Optional.empty();
        signIn = web.enabled() && web.authenticationRequired() ? signIn(everywhere) : Optional.empty();
        http = web.enabled() && web.tls().isPresent()
                ? Optional.of(new EncryptedPort(
                        "HTTP", config, now -> TlsSettings.of(now.http().tls().orElseThrow(), true), true, clock))
                : Optional.empty();
    }

    private SaslPolicy policy(BrokerConfig config, Listener listener, Clock clock) throws IOException {
        try {
            PortConfig port = config.of(listener);
            Optional<IdentityProvider> issuer =
                    identityProvider(new PortConfig(config, port.prefix() + "oauthbearer."));
            if (issuer.isEmpty() && port.texts("sasl.enabled.mechanisms").contains("OAUTHBEARER")) {
                log.warn(
                        "OAUTHBEARER authentication is unavailable on listener {}: sasl.oauthbearer.jwks.endpoint.url"
                                + " is not set",
                        listener.name());
            }
            TokenDirectory ofCluster =
                    ClusterTokenDirectory.of(config.delegationTokens().secretKey(), () -> tokens, () -> users, clock);
            JaasFile file = jaasFile(port, listener, issuer.isPresent());
            return new SaslPolicy(port, listener, () -> users, ofCluster, issuer, file, clock);
        } catch (IllegalArgumentException unusable) {
            throw new IOException(unusable.getMessage(), unusable);
        }
    }

    /** An unusable file prevents startup only if the listener depends on it for Kerberos. */
    private static JaasFile jaasFile(PortConfig port, Listener listener, boolean hasIdentityProvider) {
        try {
            return JaasFile.of(System.getProperties());
        } catch (IllegalArgumentException unusable) {
            if (SaslPolicy.dependsOnKerberos(port, hasIdentityProvider)
                    && port.secret("gssapi.sasl.jaas.config").isEmpty()) {
                throw unusable;
            }
            log.warn("{} Listener {} ignores the file.", unusable.getMessage(), listener.name());
            return JaasFile.NONE;
        }
    }

    private Optional<IdentityProvider> identityProvider(PortConfig port) throws IOException {
        try {
            return identityProviders.of(port);
        } catch (IllegalArgumentException | UnusableKeysException unusable) {
            throw new IOException(unusable.getMessage(), unusable);
        }
    }

    private Optional<OidcLoginFlow> signIn(PortConfig port) throws IOException {
        try {
            return OidcLoginConfig.of(port, IdentityProviderConfig.of(port))
                    .map(settings -> httpIdentityProvider.orElseThrow().loginFlow(settings));
        } catch (IllegalArgumentException unusable) {
            throw new IOException(unusable.getMessage(), unusable);
        }
    }

    private boolean isNeeded() {
        return !listeners.isEmpty() || http.isPresent();
    }

    /**
     * Immediately closes the connections of users that were deleted, whose password changed, or whose delegation token
     * ended.
     */
    public Future<Void> onImage(MetadataDelta delta) {
        ClusterImage current = delta.current();
        Users now = current.security().users();
        DelegationTokens tokensNow = current.security().tokens();
        if (!now.equals(users) || !tokensNow.equals(tokens)) {
            users = now;
            tokens = tokensNow;
            policies.values().forEach(SaslPolicy::usersChanged);
        }
        return Future.succeededFuture();
    }

    /** Starts closing the idle connections of old passwords when these expire. Busy ones notice it themselves. */
    public void startPasswordExpiry(Vertx vertx, Clock clock) {
        if (policies.isEmpty()) {
            return;
        }
        AtomicLong checkedMs = new AtomicLong(clock.nowMs());
        vertx.setPeriodic(EXPIRY_INTERVAL_MS, tick -> {
            long nowMs = clock.nowMs();
            long beforeMs = checkedMs.getAndSet(nowMs);
            if (users.oldPasswords().values().stream()
                    .anyMatch(old -> old.isValidAt(beforeMs) && !old.isValidAt(nowMs))) {
                policies.values().forEach(SaslPolicy::usersChanged);
            }
        });
    }

    /** Returns one login for each open Kafka connection that has authenticated with a stored password. */
    public Stream<PasswordLogin> logins() {
        return policies.values().stream().flatMap(SaslPolicy::logins);
    }

    /** Returns the handshake handlers by listener name. Unsecured listeners have none. */
    public Map<String, ListenerSecurity> listenerSecurity(BrokerConfig config) {
        Map<String, ListenerSecurity> gates = new HashMap<>();
        for (Listener listener : config.listeners()) {
            Optional<TlsPort> tls =
                    Optional.ofNullable(listeners.get(listener.name())).map(EncryptedPort::tls);
            String anonymous = config.of(listener).text("anonymous.principal").orElseThrow();
            gates.put(
                    listener.name(),
                    new ListenerSecurity(tls, Optional.ofNullable(policies.get(listener.name())), anonymous));
        }
        return gates;
    }

    /**
     * Returns the TLS setup of the HTTP port, or empty if it uses plaintext.
     *
     * @param renewed notified when the keys are reloaded
     */
    public Optional<TlsPort> httpTlsSetup(Runnable renewed) {
        http.ifPresent(port -> port.onReload(renewed));
        return http.map(EncryptedPort::tls);
    }

    /** Returns the certificate of the HTTP port, if the broker generates it. */
    public Optional<RenewingCertificate> generatedHttpCertificate() {
        return http.flatMap(EncryptedPort::generated);
    }

    /** Starts fetching signing keys from the identity providers, which takes some time. */
    public void startJwksRefresh(Vertx vertx) {
        identityProviders.start(vertx);
    }

    /** Stops polling the identity providers at shutdown. */
    public void stopJwksRefresh() {
        identityProviders.stop();
    }

    /**
     * Returns the health checks for authentication. They never make the broker unhealthy, because passwords and
     * verifiable tokens still work while an identity provider is unreachable.
     */
    public List<HealthCheck> healthChecks() {
        List<HealthCheck> checks = new ArrayList<>();
        warning().ifPresent(warning -> checks.add(HealthCheck.healthy("login", warning)));
        identityProviders.errors().forEach(trouble -> checks.add(HealthCheck.healthy("issuer", trouble)));
        return checks;
    }

    /** Returns instructions if every port requires authentication but no credentials exist yet, otherwise empty. */
    public Optional<String> warning() {
        return !allPortsRequireAuth || policies.values().stream().anyMatch(SaslPolicy::hasUsers)
                ? Optional.empty()
                : Optional.of(
                        "inaccessible to clients: every port requires authentication, but no users exist. Define the"
                                + " first user in listener.name.<name>.plain.sasl.jaas.config and restart the broker, then"
                                + " create other users with 'millrace user create'");
    }

    /**
     * Returns the passwords of users defined in listener configs, which also apply to HTTP. The first listener that
     * defines a user wins, but the static JAAS file never overrides a config.
     */
    public Map<String, Secret> passwords(BrokerConfig config) {
        Map<String, Secret> passwords = new HashMap<>();
        config.listeners().stream()
                .flatMap(listener -> Stream.ofNullable(policies.get(listener.name())))
                .sorted(Comparator.comparing(SaslPolicy::hasFileUsers))
                .forEachOrdered(policy -> policy.passwords().forEach(passwords::putIfAbsent));
        return passwords;
    }

    /** Returns the single sign-on for the console, if configured. */
    public Optional<OidcLoginFlow> signIn() {
        return signIn;
    }

    /** Returns the identity provider whose tokens HTTP accepts, if any. */
    public Optional<IdentityProvider> httpIdentityProvider() {
        return httpIdentityProvider;
    }

    /** Returns the expiry monitor for the certificates of all TLS ports, including those between brokers. */
    public CertificateExpiry certificateExpiry(Optional<MemberSockets> interBroker, Clock clock) {
        Map<String, Supplier<List<X509Certificate>>> ports = new HashMap<>();
        Stream.concat(listeners.values().stream(), http.stream())
                .forEach(port -> ports.put(port.name(), port::certificates));
        interBroker.ifPresent(sockets -> ports.put("inter-broker TLS", sockets::certificates));
        return new CertificateExpiry(ports, clock);
    }

    /**
     * Logs the TLS configs that have no effect, applies the dynamic ones, and starts checking periodically for new keys.
     * Call it before clients are served, because a dynamic truststore may have removed a CA.
     */
    public void startReloading(Vertx vertx, Supplier<BrokerConfig> config) {
        IneffectiveTlsConfigs.warnings(config.get()).forEach(warning -> log.warn("{}", warning));
        if (isNeeded()) {
            reloadIfChanged(config.get());
            vertx.setPeriodic(
                    RELOAD_INTERVAL_MS,
                    tick -> vertx.executeBlocking(() -> reloadIfChanged(config.get()))
                            .onFailure(failure -> log.error("Failed to check for new TLS keys", failure)));
        }
    }

    private boolean reloadIfChanged(BrokerConfig config) {
        listeners.values().forEach(port -> port.reloadIfChanged(config));
        http.ifPresent(port -> port.reloadIfChanged(config));
        return true;
    }
}
