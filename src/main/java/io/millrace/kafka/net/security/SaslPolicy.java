package io.millrace.kafka.net.security;

import io.millrace.common.Clock;
import io.millrace.common.Secret;
import io.millrace.common.config.Listener;
import io.millrace.common.config.PortConfig;
import io.millrace.common.text.EmbeddedMessage;
import io.millrace.common.text.NameSuggestions;
import io.millrace.security.issuer.IdentityProvider;
import io.millrace.security.kerberos.KerberosAcceptor;
import io.millrace.security.login.FailedLogins;
import io.millrace.security.login.JaasFile;
import io.millrace.security.login.JaasUsers;
import io.millrace.security.login.ListenerUserDirectory;
import io.millrace.security.login.LoginExchange;
import io.millrace.security.login.OldPassword;
import io.millrace.security.login.PasswordCheck;
import io.millrace.security.login.PasswordLogin;
import io.millrace.security.login.PlainExchange;
import io.millrace.security.login.ScramCredential;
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
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The SASL authentication policy of one listener. Thread-safe because its components are. */
public final class SaslPolicy {
    private static final Logger log = LoggerFactory.getLogger(SaslPolicy.class);
    private static final String GSSAPI = KerberosAcceptor.MECHANISM;
    private static final String FILE_USERS = "sasl.jaas.file.users.enable";
    private static final String PLAIN = "PLAIN";
    private static final String TOKEN = "OAUTHBEARER";
    private static final List<String> PASSWORD_MECHANISMS = List.of("SCRAM-SHA-512", "SCRAM-SHA-256", PLAIN);

    private final PortConfig port;
    private final Supplier<Users> clusterUsers;
    private final boolean encrypted;
    /** All mechanisms that could be used on this listener. */
    private final List<String> supportedMechanisms;

    private final List<String> mechanisms;
    private final Optional<IdentityProvider> identityProvider;
    private final Optional<KerberosAcceptor> kerberos;
    private final boolean hasFileUsers;
    private final TokenDirectory tokens;
    /** The passwords in the listener's JAAS configuration, by mechanism and user. */
    private final Map<String, Map<String, Secret>> jaasUsers = new HashMap<>();

    private final Map<String, UserDirectory> users = new HashMap<>();
    private final PasswordCheck passwords;
    private final FailedLogins failures;
    private final ReconnectingProducers reconnecting;
    private final Clock clock;
    private final SecureRandom random = new SecureRandom();
    /** One callback per connection, which checks whether its authentication is still valid. */
    private final Map<ConnectionAuthenticator, Runnable> sessionChecks = new ConcurrentHashMap<>();

    /**
     * Reads the config of a listener, and its keytab if it has one.
     *
     * @param clusterUsers supplies the cluster's current users; called on every use
     * @param tokens the cluster's delegation tokens
     * @param identityProvider the identity provider that this listener trusts, if any
     * @param jaasFile applies to the mechanisms that have no sasl.jaas.config
     * @throws IllegalArgumentException with a user-facing message if the config is invalid
     */
    public SaslPolicy(
            PortConfig port,
            Listener listener,
            Supplier<Users> clusterUsers,
            TokenDirectory tokens,
            Optional<IdentityProvider> identityProvider,
            JaasFile jaasFile,
            Clock clock) {
        this.port = port;
        this.clusterUsers = clusterUsers;
        this.clock = clock;
        this.encrypted = port.node().protocol(listener).isEncrypted();
        this.identityProvider = identityProvider;
        this.tokens = tokens;
        List<String> enabled = port.texts("sasl.enabled.mechanisms");
        this.kerberos = enabled.isEmpty() || enabled.contains(GSSAPI)
                ? kerberos(port, listener, jaasFile, identityProvider.isPresent())
                : Optional.empty();
        this.supportedMechanisms = Stream.of(
                        PASSWORD_MECHANISMS.stream(),
                        identityProvider.stream().map(provider -> TOKEN),
                        kerberos.stream().map(acceptor -> GSSAPI))
                .flatMap(names -> names)
                .toList();
        this.mechanisms = enabled.stream().filter(supportedMechanisms::contains).toList();
        if (mechanisms.isEmpty() && !enabled.isEmpty()) {
            throw new IllegalArgumentException("None of the mechanisms in " + port.nameOf("sasl.enabled.mechanisms")
                    + " is supported, so no client could authenticate on listener " + listener.name()
                    + ". The supported mechanisms are " + String.join(", ", PASSWORD_MECHANISMS) + ", " + TOKEN
                    + " if sasl.oauthbearer.jwks.endpoint.url is set, and " + GSSAPI + " if " + kerberosSources(port)
                    + ".");
        }
        enabled.stream()
                .filter(name -> !PASSWORD_MECHANISMS.contains(name) && !name.equals(TOKEN) && !name.equals(GSSAPI))
                .forEach(name -> log.warn(
                        "Listener {} ignores the unknown mechanism {} in {}.{}",
                        listener.name(),
                        name,
                        port.nameOf("sasl.enabled.mechanisms"),
                        NameSuggestions.hint(name, supportedMechanisms)));
        Map<String, Secret> fileUsers = fileUsers(port, listener, jaasFile);
        this.hasFileUsers = !fileUsers.isEmpty();
        for (String mechanism : PASSWORD_MECHANISMS) {
            Map<String, Secret> defined =
                    mechanism.equals(PLAIN) && hasFileUsers ? fileUsers : jaasUsers(port, mechanism);
            jaasUsers.put(mechanism, defined);
            users.put(mechanism, new ListenerUserDirectory(clusterUsers, defined, clock));
        }
        this.passwords = new PasswordCheck(directory(PLAIN), clock);
        this.reconnecting = new ReconnectingProducers(clock);
        this.failures = new FailedLogins(clock, port.integer("connection.failed.authentication.delay.ms"));
    }

    /** Returns whether GSSAPI is the only mechanism with which a client could authenticate on a listener. */
    public static boolean dependsOnKerberos(PortConfig port, boolean hasIdentityProvider) {
        List<String> enabled = port.texts("sasl.enabled.mechanisms");
        return enabled.contains(GSSAPI)
                && enabled.stream().noneMatch(PASSWORD_MECHANISMS::contains)
                && !(hasIdentityProvider && enabled.contains(TOKEN));
    }

    /** An unusable Kerberos config prevents startup only if the listener has no other mechanism. */
    private static Optional<KerberosAcceptor> kerberos(
            PortConfig port, Listener listener, JaasFile jaasFile, boolean hasIdentityProvider) {
        if (dependsOnKerberos(port, hasIdentityProvider)) {
            return KerberosAcceptor.of(port, listener.name(), jaasFile);
        }
        try {
            Optional<KerberosAcceptor> acceptor = KerberosAcceptor.of(port, listener.name(), jaasFile);
            if (acceptor.isEmpty() && port.texts("sasl.enabled.mechanisms").contains(GSSAPI)) {
                log.warn(
                        "GSSAPI authentication is unavailable on listener {} unless {}",
                        listener.name(),
                        kerberosSources(port));
            }
            return acceptor;
        } catch (IllegalArgumentException unusable) {
            log.error(
                    "{} Listener {} does not offer GSSAPI until you correct this and restart the broker.",
                    unusable.getMessage(),
                    listener.name());
            return Optional.empty();
        }
    }

    private static Map<String, Secret> fileUsers(PortConfig port, Listener listener, JaasFile jaasFile) {
        Map<String, Secret> defined = jaasFile.plainUsers(listener.name());
        if (defined.isEmpty() || !port.secret("plain.sasl.jaas.config").isEmpty()) {
            return Map.of();
        }
        if (!new PortConfig(port.node(), "").flag(FILE_USERS)) {
            log.warn(
                    "Listener {} ignores the users in the JAAS file {}. To accept them, set {}=true.",
                    listener.name(),
                    jaasFile.location(),
                    FILE_USERS);
            return Map.of();
        }
        return defined;
    }

    private static String kerberosSources(PortConfig port) {
        return port.prefix() + "gssapi.sasl.jaas.config or the KafkaServer section of the file in -D"
                + JaasFile.PROPERTY + " contains a Krb5LoginModule";
    }

    private static Map<String, Secret> jaasUsers(PortConfig port, String mechanism) {
        String key = mechanism.toLowerCase(Locale.ROOT) + ".sasl.jaas.config";
        try {
            return JaasUsers.of(port.secret(key));
        } catch (IllegalArgumentException unknown) {
            throw new IllegalArgumentException(
                    "Invalid value for " + port.prefix() + key + ": "
                            + EmbeddedMessage.asSentence(unknown.getMessage()),
                    unknown);
        }
    }

    /** Returns whether any user can authenticate on this listener. */
    public boolean hasUsers() {
        return identityProvider.isPresent()
                || !clusterUsers.get().credentials().isEmpty()
                || kerberos.isPresent()
                || jaasUsers.values().stream().anyMatch(defined -> !defined.isEmpty());
    }

    /** Returns the passwords in the listener's config, by user. Empty if password authentication is not enabled. */
    public Map<String, Secret> passwords() {
        return mechanisms.isEmpty() || mechanisms.contains(PLAIN) ? jaasUsers.getOrDefault(PLAIN, Map.of()) : Map.of();
    }

    /** Returns whether the {@link #passwords} are from the static JAAS file. */
    public boolean hasFileUsers() {
        return hasFileUsers;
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
                ? supportedMechanisms
                : supportedMechanisms.stream()
                        .filter(name -> !name.equals(PLAIN) && !name.equals(TOKEN)) // These send a reusable secret.
                        .toList();
    }

    /** Starts the server side of an exchange with one of the offered mechanisms. */
    LoginExchange begin(String mechanism) {
        if (mechanism.equals(TOKEN)) {
            return identityProvider.orElseThrow().newExchange();
        }
        if (mechanism.equals(GSSAPI)) {
            return kerberos.orElseThrow().newExchange();
        }
        return passwordExchange(mechanism, directory(mechanism), passwords);
    }

    /**
     * Starts an exchange that accepts a producer's revoked credential. PLAIN accepts the current one too, but SCRAM can
     * send only one salt.
     */
    LoginExchange beginRevoked(String mechanism, ReconnectingProducers.Producer producer) {
        List<ScramCredential> revoked = List.of(producer.revoked());
        Users accepted = mechanism.equals(PLAIN)
                ? users().withOldPassword(producer.user(), new OldPassword(revoked, Long.MAX_VALUE))
                : users().with(producer.user(), revoked);
        UserDirectory directory =
                new ListenerUserDirectory(() -> accepted, jaasUsers.getOrDefault(mechanism, Map.of()), clock);
        return passwordExchange(mechanism, directory, new PasswordCheck(directory, clock));
    }

    private LoginExchange passwordExchange(String mechanism, UserDirectory directory, PasswordCheck check) {
        return ScramMechanism.forName(mechanism)
                .<LoginExchange>map(scram -> new ScramExchange(scram, directory, tokens, random))
                .orElseGet(() -> new PlainExchange(check));
    }

    /** Returns the credentials with which a user can now authenticate with a password mechanism. */
    List<ScramCredential> credentials(String user, String mechanism) {
        UserDirectory directory = directory(mechanism);
        return ScramMechanism.forName(mechanism)
                .map(scram -> directory.credentials(user, scram))
                .orElseGet(() -> directory.plainCredentials(user));
    }

    boolean isTokenValid(String id) {
        return tokens.isValid(id);
    }

    /** Registers a connection, with a check that runs on its event loop whenever the valid credentials change. */
    public void addSessionCheck(Channel channel, ConnectionAuthenticator authenticator, Runnable check) {
        sessionChecks.put(authenticator, () -> channel.eventLoop().execute(check));
        channel.closeFuture().addListener(closed -> sessionChecks.remove(authenticator));
    }

    /** Closes the connections of users who were deleted or whose password changed or expired. */
    public void usersChanged() {
        sessionChecks.values().forEach(Runnable::run);
    }

    /** Returns one login for each open connection that has authenticated with a stored password. */
    public Stream<PasswordLogin> logins() {
        return sessionChecks.keySet().stream().flatMap(authenticator -> authenticator.passwordLogin().stream());
    }

    /** Completes when a deferred exchange of this mechanism can be retried, or when no update will come. */
    Future<Void> awaitUpdate(String mechanism) {
        return mechanism.equals(TOKEN) ? identityProvider.orElseThrow().awaitKeyRefresh() : Future.succeededFuture();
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
        return clusterUsers.get();
    }

    int maxMessageBytes() {
        return port.integer("sasl.server.max.receive.size");
    }

    ReconnectingProducers reconnecting() {
        return reconnecting;
    }

    FailedLogins failures() {
        return failures;
    }

    long nowNanos() {
        return clock.nowNanos();
    }
}
