package io.millrace.node.port;

import io.millrace.cluster.ClusterImage;
import io.millrace.common.Clock;
import io.millrace.common.Secret;
import io.millrace.config.BrokerConfig;
import io.millrace.config.HttpConfig;
import io.millrace.config.Listener;
import io.millrace.config.PortConfig;
import io.millrace.http.HealthCheck;
import io.millrace.http.server.HttpTls;
import io.millrace.net.Gate;
import io.millrace.net.LoginPolicy;
import io.millrace.net.TlsPort;
import io.millrace.security.delegation.DelegationTokens;
import io.millrace.security.delegation.KnownTokens;
import io.millrace.security.issuer.Issuer;
import io.millrace.security.issuer.Issuers;
import io.millrace.security.issuer.SignIn;
import io.millrace.security.keys.UnusableKeysException;
import io.millrace.security.login.TokenDirectory;
import io.millrace.security.login.Users;
import io.millrace.security.tls.LoadedKeys;
import io.millrace.security.tls.TlsSettings;
import io.millrace.security.token.IssuerSettings;
import io.millrace.security.token.SignInSettings;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * TLS of the ports of a node that have it. Their keys are read before anything else starts, so that what is wrong with them is said at
 * once, and later whenever they change. Confined to the thread that starts the node, then to one worker at a time.
 */
public final class PortSecurity {
    private static final Logger log = LoggerFactory.getLogger(PortSecurity.class);
    private static final long LOOK_INTERVAL_MS = 10_000;

    private final Map<String, EncryptedPort> listeners = new HashMap<>();
    private final Map<String, LoginPolicy> policies = new HashMap<>();
    private final boolean isLoginNeededEverywhere;
    private final Optional<EncryptedPort> http;
    private final Issuers issuers;
    private final Optional<Issuer> issuerOfHttp;
    private final Optional<SignIn> signIn;

    /** Users of the cluster; nobody as long as this node does not know it. */
    private volatile Users users = Users.NONE;

    private volatile DelegationTokens tokens = DelegationTokens.NONE;

    /**
     * Reads the keys of all ports.
     *
     * @throws IOException with a sentence for a person about keys that cannot be used
     */
    public PortSecurity(BrokerConfig config, Clock clock) throws IOException {
        issuers = new Issuers(clock);
        for (Listener listener : config.listeners()) {
            if (config.protocol(listener).hasLogin()) {
                policies.put(listener.name(), policy(config, listener, clock));
            }
            if (config.protocol(listener).isEncrypted()) {
                listeners.put(
                        listener.name(),
                        new EncryptedPort(
                                "listener " + listener.name(),
                                config,
                                now -> TlsSettings.of(
                                        now.of(listener), now.protocol(listener).hasLogin()),
                                clock));
            }
        }
        isLoginNeededEverywhere =
                policies.size() == config.listeners().size() && OpenPorts.isPasswordNeeded(config.http());
        HttpConfig web = config.http();
        PortConfig everywhere = new PortConfig(config, "");
        issuerOfHttp = web.enabled() && web.login() ? issuer(everywhere) : Optional.empty();
        signIn = web.enabled() && web.login() ? signIn(everywhere) : Optional.empty();
        http = web.enabled() && web.tls().isPresent()
                ? Optional.of(new EncryptedPort(
                        "HTTP", config, now -> TlsSettings.of(now.http().tls().orElseThrow(), true), clock))
                : Optional.empty();
        if (isNeeded()) {
            // Half a second of processor time, which goes by while the logs are read.
            new Thread(TlsPort::isNative, "millrace-boringssl").start();
        }
    }

    private LoginPolicy policy(BrokerConfig config, Listener listener, Clock clock) throws IOException {
        try {
            PortConfig port = config.of(listener);
            Optional<Issuer> issuer = issuer(new PortConfig(config, port.prefix() + "oauthbearer."));
            if (issuer.isEmpty() && port.texts("sasl.enabled.mechanisms").contains("OAUTHBEARER")) {
                log.warn(
                        "OAUTHBEARER authentication is unavailable on listener {}: sasl.oauthbearer.jwks.endpoint.url"
                                + " is not set",
                        listener.name());
            }
            TokenDirectory ofCluster = KnownTokens.of(config.delegationTokens().secretKey(), () -> tokens, clock);
            return new LoginPolicy(port, listener, () -> users, ofCluster, issuer, clock);
        } catch (IllegalArgumentException unusable) {
            throw new IOException(unusable.getMessage(), unusable);
        }
    }

    private Optional<Issuer> issuer(PortConfig port) throws IOException {
        try {
            return issuers.of(port);
        } catch (IllegalArgumentException | UnusableKeysException unusable) {
            throw new IOException(unusable.getMessage(), unusable);
        }
    }

    private Optional<SignIn> signIn(PortConfig port) throws IOException {
        try {
            return SignInSettings.of(port, IssuerSettings.of(port))
                    .map(settings -> issuerOfHttp.orElseThrow().signIn(settings));
        } catch (IllegalArgumentException unusable) {
            throw new IOException(unusable.getMessage(), unusable);
        }
    }

    private boolean isNeeded() {
        return !listeners.isEmpty() || http.isPresent();
    }

    /** Whoever is deleted, gets another password, or has used a delegation token that ends, loses its connections at once. */
    public Future<Void> onImage(ClusterImage previous, ClusterImage current) {
        Users now = current.security().users();
        DelegationTokens tokensNow = current.security().tokens();
        if (!now.equals(users) || !tokensNow.equals(tokens)) {
            users = now;
            tokens = tokensNow;
            policies.values().forEach(LoginPolicy::usersChanged);
        }
        return Future.succeededFuture();
    }

    /** What stands before the listeners, by name; nothing for those that are open. */
    public Map<String, Gate> gates(BrokerConfig config) throws IOException {
        Map<String, Gate> gates = new HashMap<>();
        for (Listener listener : config.listeners()) {
            EncryptedPort port = listeners.get(listener.name());
            Optional<TlsPort> tls = Optional.empty();
            if (port != null) {
                TlsPort made = port.make(TlsPort::new);
                port.whenRenewed(made::renew);
                tls = Optional.of(made);
            }
            String anonymous = config.of(listener).text("anonymous.principal").orElseThrow();
            gates.put(listener.name(), new Gate(tls, Optional.ofNullable(policies.get(listener.name())), anonymous));
        }
        return gates;
    }

    /**
     * TLS of the HTTP port; empty where it is plain.
     *
     * @param renewed is told of new keys
     */
    public Optional<HttpTls> ofHttp(Consumer<HttpTls> renewed) throws IOException {
        if (http.isEmpty()) {
            return Optional.empty();
        }
        EncryptedPort port = http.get();
        port.whenRenewed((settings, keys) -> renewed.accept(httpTls(settings, keys)));
        return Optional.of(port.make(PortSecurity::httpTls));
    }

    private static HttpTls httpTls(TlsSettings settings, LoadedKeys keys) throws UnusableKeysException {
        return new HttpTls(settings, keys, TlsPort::withAlert);
    }

    /** Has issuers of tokens tell their keys, which takes a while. */
    public void askIssuers(Vertx vertx) {
        issuers.start(vertx);
    }

    /** Asks them no more, since the node stops. */
    public void leaveIssuers() {
        issuers.stop();
    }

    /**
     * What health says of logins. Who has a token that can be checked, or a password, gets in although an issuer is away; none of it makes
     * a node unwell.
     */
    public List<HealthCheck> checks() {
        List<HealthCheck> checks = new ArrayList<>();
        warning().ifPresent(warning -> checks.add(HealthCheck.good("login", warning)));
        issuers.troubles().forEach(trouble -> checks.add(HealthCheck.good("issuer", trouble)));
        return checks;
    }

    /** What to do where every port wants a login that nobody has yet; empty when all is well. */
    public Optional<String> warning() {
        return !isLoginNeededEverywhere || policies.values().stream().anyMatch(LoginPolicy::hasUsers)
                ? Optional.empty()
                : Optional.of(
                        "inaccessible to clients: every port requires authentication, but no users exist. Define the"
                                + " first user in listener.name.<name>.plain.sasl.jaas.config and restart the broker, then"
                                + " create other users with 'millrace user create'");
    }

    /** Passwords of users whom the settings of the listeners name, for HTTP, too; the first listener that names one counts. */
    public Map<String, Secret> passwords(BrokerConfig config) {
        Map<String, Secret> passwords = new HashMap<>();
        for (Listener listener : config.listeners()) {
            LoginPolicy policy = policies.get(listener.name());
            if (policy != null) {
                policy.passwords().forEach(passwords::putIfAbsent);
            }
        }
        return passwords;
    }

    /** Where people log in to the console without a password of the cluster, if they can. */
    public Optional<SignIn> signIn() {
        return signIn;
    }

    /** Whose tokens count over HTTP, if any do. */
    public Optional<Issuer> issuerOfHttp() {
        return issuerOfHttp;
    }

    /** Looks for new keys from now on. */
    public void watch(Vertx vertx, Supplier<BrokerConfig> config) {
        if (isNeeded()) {
            vertx.setPeriodic(
                    LOOK_INTERVAL_MS,
                    tick -> vertx.executeBlocking(() -> look(config.get()))
                            .onFailure(failure -> log.error("Failed to check for new TLS keys", failure)));
        }
    }

    private boolean look(BrokerConfig config) {
        listeners.values().forEach(port -> port.look(config));
        http.ifPresent(port -> port.look(config));
        return true;
    }
}
