package io.millrace.feature.mirror.source;

import io.millrace.security.kerberos.TicketProbe;
import io.millrace.security.login.JaasModule;
import io.millrace.security.plugin.SaslPlugins;
import io.vertx.core.Vertx;
import java.security.Security;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import javax.security.auth.Subject;
import javax.security.auth.kerberos.KerberosTicket;
import javax.security.auth.login.AppConfigurationEntry;
import javax.security.auth.login.LoginException;
import org.apache.kafka.clients.CommonClientConfigs;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.config.SaslConfigs;
import org.apache.kafka.common.security.JaasContext;
import org.apache.kafka.common.security.authenticator.LoginManager;
import org.apache.kafka.common.security.kerberos.KerberosLogin;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The SASL login of one link. Kafka's client keeps a Kerberos ticket that the source rejects, and its refresh thread can
 * exit for good, so the link replaces the tickets after a failure. Thread-safe.
 */
final class SourceLogin {
    private static final Logger log = LoggerFactory.getLogger(SourceLogin.class);

    /** Limits the load on the KDC while the source is down. */
    private static final long RENEWAL_INTERVAL_MS = 10_000;

    private final Vertx vertx;
    private final SourceSettings settings;

    /** Set during a renewal and for the interval after it. */
    private final AtomicBoolean busy = new AtomicBoolean();

    SourceLogin(Vertx vertx, SourceSettings settings) {
        this.vertx = vertx;
        this.settings = settings;
    }

    static boolean usesKerberos(AdminClientConfig config) {
        return usesSasl(config) && config.getString(SaslConfigs.SASL_MECHANISM).equals(SaslConfigs.GSSAPI_MECHANISM);
    }

    private static boolean usesSasl(AdminClientConfig config) {
        return config.getString(CommonClientConfigs.SECURITY_PROTOCOL_CONFIG)
                .toUpperCase(Locale.ROOT)
                .startsWith("SASL_");
    }

    /** Returns whether a SASL config starts with the name of a plugin's class. */
    static boolean usesPlugin(Map<String, Object> config, SaslPlugins plugins) {
        return config.entrySet().stream()
                .filter(entry -> entry.getKey().equals(SaslConfigs.SASL_JAAS_CONFIG)
                        || LinkRestrictions.namesClass(entry.getKey()))
                .map(entry -> entry.getValue().toString().trim().split("\\s", 2)[0])
                .anyMatch(className -> plugins.find(className).isPresent());
    }

    /**
     * Fails if nothing implements the mechanism, in which case a client retries until its timeout. Call it after the client
     * was created, because login modules register their mechanisms when they are loaded.
     */
    static void requireMechanism(AdminClientConfig config) {
        String mechanism = config.getString(SaslConfigs.SASL_MECHANISM);
        if (usesSasl(config)
                && Stream.of(Security.getProviders())
                        .allMatch(provider -> provider.getService("SaslClientFactory", mechanism) == null)) {
            throw new ConfigException(
                    "sasl.mechanism is %s, which the login module in sasl.jaas.config does not provide. Use PLAIN, SCRAM-SHA-256,"
                                    .formatted(mechanism)
                            + " SCRAM-SHA-512, OAUTHBEARER, GSSAPI or the mechanism of a SASL plugin, with its login module.");
        }
    }

    /**
     * Logs in again in the background if the link uses Kerberos. Call it for any failed connection, because the client
     * reports an expired ticket as a disconnect.
     */
    void onConnectionFailure() {
        if (busy.compareAndSet(false, true)) {
            vertx.executeBlocking(() -> settings.withClientConfig(SourceLogin::renewTickets), false)
                    // The link's status already reports that it cannot connect.
                    .onFailure(failure -> log.debug(
                            "Link {} failed to log in again", settings.link().name(), failure))
                    .onComplete(done -> vertx.setTimer(RENEWAL_INTERVAL_MS, timer -> busy.set(false)));
        }
    }

    /** Keeps the current tickets if the login fails. Returns whether the link uses Kerberos. */
    private static boolean renewTickets(Map<String, Object> properties) {
        AdminClientConfig config = new AdminClientConfig(properties);
        if (!usesKerberos(config)) {
            return false;
        }
        Map<String, Object> values = new HashMap<>(properties);
        values.putAll(config.values());
        JaasContext jaas = JaasContext.loadClientContext(values);
        AppConfigurationEntry module = jaas.configurationEntries().get(0);
        if (!module.getLoginModuleName().equals(JaasModule.KERBEROS)) {
            return false;
        }
        try {
            Subject fresh = TicketProbe.login(module);
            // All clients with equal SASL configs share this login.
            LoginManager shared =
                    LoginManager.acquireLoginManager(jaas, SaslConfigs.GSSAPI_MECHANISM, KerberosLogin.class, values);
            try {
                replaceTickets(shared.subject(), fresh);
            } finally {
                shared.release();
            }
            return true;
        } catch (LoginException rejected) {
            throw new KafkaException(rejected);
        }
    }

    /** Adds before it removes, so that a concurrent authentication always finds a ticket. */
    private static void replaceTickets(Subject subject, Subject fresh) {
        Set<KerberosTicket> tickets = fresh.getPrivateCredentials(KerberosTicket.class);
        subject.getPrincipals().addAll(fresh.getPrincipals());
        subject.getPrivateCredentials().addAll(tickets);
        subject.getPrivateCredentials().removeIf(held -> held instanceof KerberosTicket && !tickets.contains(held));
    }
}
