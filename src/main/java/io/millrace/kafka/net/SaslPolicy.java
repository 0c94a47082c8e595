package io.millrace.kafka.net;

import io.millrace.common.Clock;
import io.millrace.common.EmbeddedMessage;
import io.millrace.common.Secret;
import io.millrace.common.config.Listener;
import io.millrace.common.config.PortConfig;
import io.millrace.security.issuer.IdentityProvider;
import io.millrace.security.login.FailedLogins;
import io.millrace.security.login.JaasUsers;
import io.millrace.security.login.ListenerUserDirectory;
import io.millrace.security.login.LoginExchange;
import io.millrace.security.login.PasswordCheck;
import io.millrace.security.login.PlainExchange;
import io.millrace.security.login.ScramExchange;
import io.millrace.security.login.ScramMechanism;
import io.millrace.security.login.TokenDirectory;
import io.millrace.security.login.UserDirectory;
import io.millrace.security.login.Users;
import io.netty.channel.Channel;
import io.vertx.core.Future;
import java.security.SecureRandom;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The SASL authentication policy of one listener. Thread-safe because its components are. */
public final class SaslPolicy {
    private static final String PLAIN = "PLAIN";
    private static final String TOKEN = "OAUTHBEARER";
    private static final List<String> OF_USERS = List.of("SCRAM-SHA-512", "SCRAM-SHA-256", PLAIN);

    private final PortConfig port;
    private final Supplier<Users> cluster;
    private final boolean encrypted;
    /** All mechanisms that could be used on this listener. */
    private final List<String> known;

    private final List<String> mechanisms;
    private final Optional<IdentityProvider> issuer;
    private final TokenDirectory tokens;
    private final Map<String, UserDirectory> users = new HashMap<>();
    private final PasswordCheck passwords;
    private final FailedLogins failures;
    private final Clock clock;
    private final SecureRandom random = new SecureRandom();
    /** One callback per connection, which checks whether its authentication is still valid. */
    private final Set<Runnable> looks = ConcurrentHashMap.newKeySet();

    /**
     * Reads the config of a listener.
     *
     * @param cluster supplies the cluster's current users; called on every use
     * @param tokens the cluster's delegation tokens
     * @param issuer the identity provider that this listener trusts, if any
     * @throws IllegalArgumentException with a user-facing message if the config is invalid
     */
    public SaslPolicy(
            PortConfig port,
            Listener listener,
            Supplier<Users> cluster,
            TokenDirectory tokens,
            Optional<IdentityProvider> issuer,
            Clock clock) {
        this.port = port;
        this.cluster = cluster;
        this.clock = clock;
        this.encrypted = port.node().protocol(listener).isEncrypted();
        this.issuer = issuer;
        this.tokens = tokens;
        this.known = issuer.isEmpty()
                ? OF_USERS
                : Stream.concat(OF_USERS.stream(), Stream.of(TOKEN)).toList();
        this.mechanisms = port.texts("sasl.enabled.mechanisms").stream()
                .filter(known::contains)
                .toList();
        if (mechanisms.isEmpty() && !port.texts("sasl.enabled.mechanisms").isEmpty()) {
            throw new IllegalArgumentException("None of the mechanisms in " + port.nameOf("sasl.enabled.mechanisms")
                    + " is supported, so no client could authenticate on listener " + listener.name()
                    + ". The supported mechanisms are " + String.join(", ", OF_USERS) + ", and " + TOKEN
                    + " if sasl.oauthbearer.jwks.endpoint.url is set.");
        }
        for (String mechanism : OF_USERS) {
            users.put(mechanism, new ListenerUserDirectory(cluster, jaasUsers(port, mechanism)));
        }
        this.passwords = new PasswordCheck(directory(PLAIN), clock);
        this.failures = new FailedLogins(clock, port.integer("connection.failed.authentication.delay.ms"));
    }

    private static Map<String, Secret> jaasUsers(PortConfig port, String mechanism) {
        String key = mechanism.toLowerCase(Locale.ROOT) + ".sasl.jaas.config";
        try {
            return JaasUsers.of(port.secret(key));
        } catch (IllegalArgumentException unknown) {
            throw new IllegalArgumentException(
                    "Invalid value for " + port.prefix() + key + ": " + EmbeddedMessage.ended(unknown.getMessage()),
                    unknown);
        }
    }

    /** Returns whether any user can authenticate on this listener. */
    public boolean hasUsers() {
        return issuer.isPresent()
                || !cluster.get().credentials().isEmpty()
                || OF_USERS.stream()
                        .anyMatch(mechanism -> !jaasUsers(port, mechanism).isEmpty());
    }

    /** Returns the passwords in the listener's config, by user. Empty if password authentication is not enabled. */
    public Map<String, Secret> passwords() {
        return mechanisms.isEmpty() || mechanisms.contains(PLAIN) ? jaasUsers(port, PLAIN) : Map.of();
    }

    private UserDirectory directory(String mechanism) {
        return Optional.ofNullable(users.get(mechanism)).orElseThrow();
    }

    /** Returns the mechanisms offered to a client. */
    List<String> mechanisms(Peer peer) {
        if (!mechanisms.isEmpty()) {
            return mechanisms;
        }
        return encrypted || peer.isLoopback()
                ? known
                : known.stream()
                        .filter(name -> ScramMechanism.named(name).isPresent())
                        .toList();
    }

    /** Starts the server side of an exchange with one of the offered mechanisms. */
    LoginExchange begin(String mechanism) {
        if (mechanism.equals(TOKEN)) {
            return issuer.orElseThrow().login();
        }
        return ScramMechanism.named(mechanism)
                .<LoginExchange>map(scram -> new ScramExchange(scram, directory(mechanism), tokens, random))
                .orElseGet(() -> new PlainExchange(passwords));
    }

    /**
     * Returns the credential on which a user's authentication is based. If it changes, the authentication is no longer
     * valid.
     *
     * @param token the ID of the delegation token used instead of a password
     */
    Object basis(String user, String mechanism, Optional<String> token) {
        if (token.isPresent()) {
            return tokens.counts(token.get());
        }
        if (mechanism.equals(TOKEN)) {
            return TOKEN; // Only the identity provider authenticates this user, for the lifetime of the token.
        }
        UserDirectory directory = directory(mechanism);
        return ScramMechanism.named(mechanism)
                .<Object>map(scram -> directory.credential(user, scram))
                .orElseGet(() -> List.of(
                        directory.password(user),
                        directory.credential(user, ScramMechanism.SHA_512),
                        directory.credential(user, ScramMechanism.SHA_256)));
    }

    /** Registers a check that runs on the connection's event loop whenever the users change. */
    void watch(Channel channel, Runnable look) {
        Runnable onEventLoop = () -> channel.eventLoop().execute(look);
        looks.add(onEventLoop);
        channel.closeFuture().addListener(closed -> looks.remove(onEventLoop));
    }

    /** Closes the connections of users who were deleted or whose password changed. */
    public void usersChanged() {
        looks.forEach(Runnable::run);
    }

    /** Completes when a deferred exchange of this mechanism can be retried, or when no update will come. */
    Future<Void> news(String mechanism) {
        return mechanism.equals(TOKEN) ? issuer.orElseThrow().news() : Future.succeededFuture();
    }

    /**
     * Returns the session lifetime; 0 means the lifetime of the connection.
     *
     * @param ownMs the remaining lifetime of the client's credential; 0 for no limit
     */
    long lifetimeMs(String mechanism, long ownMs) {
        long mostMs = port.number(mechanism.toLowerCase(Locale.ROOT) + ".connections.max.reauth.ms");
        return ownMs == 0 || mostMs == 0 ? ownMs + mostMs : Math.min(ownMs, mostMs);
    }

    /** Returns the cluster's users. The instance stays the same until they change. */
    Users users() {
        return cluster.get();
    }

    int maxMessageBytes() {
        return port.integer("sasl.server.max.receive.size");
    }

    FailedLogins failures() {
        return failures;
    }

    long nowNanos() {
        return clock.nowNanos();
    }
}
