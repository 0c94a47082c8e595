package io.millrace.net;

import io.millrace.common.Clock;
import io.millrace.common.Quoted;
import io.millrace.common.Secret;
import io.millrace.config.Listener;
import io.millrace.config.PortConfig;
import io.millrace.security.issuer.Issuer;
import io.millrace.security.login.FailedLogins;
import io.millrace.security.login.JaasUsers;
import io.millrace.security.login.KnownUsers;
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

/**
 * How clients log in on one listener. Thread-safe because all its parts are.
 */
public final class LoginPolicy {
    private static final String PLAIN = "PLAIN";
    private static final String TOKEN = "OAUTHBEARER";
    private static final List<String> OF_USERS = List.of("SCRAM-SHA-512", "SCRAM-SHA-256", PLAIN);

    private final PortConfig port;
    private final Supplier<Users> cluster;
    private final boolean encrypted;
    /** All that could be used here. */
    private final List<String> known;

    private final List<String> mechanisms;
    private final Optional<Issuer> issuer;
    private final TokenDirectory tokens;
    private final Map<String, UserDirectory> users = new HashMap<>();
    private final PasswordCheck passwords;
    private final FailedLogins failures;
    private final Clock clock;
    private final SecureRandom random = new SecureRandom();
    /** Looks whether a login still stands, one for each connection. */
    private final Set<Runnable> looks = ConcurrentHashMap.newKeySet();

    /**
     * Reads the settings of a listener.
     *
     * @param cluster the users of the cluster, asked each time
     * @param tokens delegation tokens of the cluster
     * @param issuer whose tokens count here, if any do
     * @throws IllegalArgumentException with a sentence for a person
     */
    public LoginPolicy(
            PortConfig port,
            Listener listener,
            Supplier<Users> cluster,
            TokenDirectory tokens,
            Optional<Issuer> issuer,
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
            users.put(mechanism, new KnownUsers(cluster, jaasUsers(port, mechanism)));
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
                    "Invalid value for " + port.prefix() + key + ": " + Quoted.ended(unknown.getMessage()), unknown);
        }
    }

    /** Whether there is anybody who could log in here. */
    public boolean hasUsers() {
        return issuer.isPresent()
                || !cluster.get().credentials().isEmpty()
                || OF_USERS.stream()
                        .anyMatch(mechanism -> !jaasUsers(port, mechanism).isEmpty());
    }

    /** Passwords that the settings of the listener have, by user; none where nobody can log in with one. */
    public Map<String, Secret> passwords() {
        return mechanisms.isEmpty() || mechanisms.contains(PLAIN) ? jaasUsers(port, PLAIN) : Map.of();
    }

    private UserDirectory directory(String mechanism) {
        return Optional.ofNullable(users.get(mechanism)).orElseThrow();
    }

    /** What a client may choose from. */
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

    /** The server's side of a login with one of these mechanisms. */
    LoginExchange begin(String mechanism) {
        if (mechanism.equals(TOKEN)) {
            return issuer.orElseThrow().login();
        }
        return ScramMechanism.named(mechanism)
                .<LoginExchange>map(scram -> new ScramExchange(scram, directory(mechanism), tokens, random))
                .orElseGet(() -> new PlainExchange(passwords));
    }

    /**
     * What the login of a user stands on: when it changes, the login is void.
     *
     * @param token id of the delegation token that was shown instead of a password
     */
    Object basis(String user, String mechanism, Optional<String> token) {
        if (token.isPresent()) {
            return tokens.counts(token.get());
        }
        if (mechanism.equals(TOKEN)) {
            return TOKEN; // The issuer alone vouches for the user, for as long as the token says.
        }
        UserDirectory directory = directory(mechanism);
        return ScramMechanism.named(mechanism)
                .<Object>map(scram -> directory.credential(user, scram))
                .orElseGet(() -> List.of(
                        directory.password(user),
                        directory.credential(user, ScramMechanism.SHA_512),
                        directory.credential(user, ScramMechanism.SHA_256)));
    }

    /** Has a connection look at its login, on its event loop, whenever users are changed. */
    void watch(Channel channel, Runnable look) {
        Runnable onEventLoop = () -> channel.eventLoop().execute(look);
        looks.add(onEventLoop);
        channel.closeFuture().addListener(closed -> looks.remove(onEventLoop));
    }

    /** Ends the connections of users who are gone or have another password. */
    public void usersChanged() {
        looks.forEach(Runnable::run);
    }

    /** Ends when an exchange of this mechanism that could not answer may know more, or never will. */
    Future<Void> news(String mechanism) {
        return mechanism.equals(TOKEN) ? issuer.orElseThrow().news() : Future.succeededFuture();
    }

    /**
     * Time that a login counts; 0 for as long as the connection lives.
     *
     * @param ownMs how long what the client has shown counts; 0 for ever
     */
    long lifetimeMs(String mechanism, long ownMs) {
        long mostMs = port.number(mechanism.toLowerCase(Locale.ROOT) + ".connections.max.reauth.ms");
        return ownMs == 0 || mostMs == 0 ? ownMs + mostMs : Math.min(ownMs, mostMs);
    }

    /** The users of the cluster; the same as before as long as nobody has changed them. */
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
