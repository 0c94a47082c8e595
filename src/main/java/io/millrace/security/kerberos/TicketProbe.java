package io.millrace.security.kerberos;

import static java.util.Objects.requireNonNull;

import io.millrace.security.login.JaasModule;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionException;
import javax.security.auth.Subject;
import javax.security.auth.callback.UnsupportedCallbackException;
import javax.security.auth.login.AppConfigurationEntry;
import javax.security.auth.login.Configuration;
import javax.security.auth.login.LoginContext;
import javax.security.auth.login.LoginException;
import javax.security.sasl.Sasl;
import javax.security.sasl.SaslClient;

/**
 * Requests a service ticket as a Kafka client does. If the KDC denies the ticket or is unreachable, the client retries
 * silently until its timeout, so this is the only way to learn the cause. Stateless.
 */
public final class TicketProbe {
    private TicketProbe() {}

    /**
     * Returns why a client gets no ticket for any of the hosts. Returns empty if it gets one or does not use Kerberos. Blocks.
     *
     * @param serviceName the value of {@code sasl.kerberos.service.name}
     */
    public static Optional<String> failure(
            AppConfigurationEntry module, Optional<String> serviceName, List<String> hosts) {
        Optional<String> service = serviceName.or(() ->
                Optional.ofNullable(module.getOptions().get("serviceName")).map(Object::toString));
        if (!module.getLoginModuleName().equals(JaasModule.KERBEROS) || service.isEmpty()) {
            return Optional.empty();
        }
        try {
            Subject subject = login(module);
            Optional<String> failure = Optional.empty();
            for (String host : hosts) {
                failure = requestTicket(subject, service.get(), host);
                if (failure.isEmpty()) {
                    break;
                }
            }
            return failure;
        } catch (LoginException rejected) {
            return KerberosClientErrors.explain(rejected);
        }
    }

    /** Logs in without prompting for a password. Blocks. */
    public static Subject login(AppConfigurationEntry module) throws LoginException {
        LoginContext context = new LoginContext(
                "KafkaClient",
                null,
                callbacks -> {
                    throw new UnsupportedCallbackException(callbacks[0], "the client is asked for a password");
                },
                new Configuration() {
                    @Override
                    public AppConfigurationEntry[] getAppConfigurationEntry(String name) {
                        return new AppConfigurationEntry[] {module};
                    }
                });
        context.login();
        return context.getSubject();
    }

    private static Optional<String> requestTicket(Subject subject, String service, String host) {
        Callable<byte[]> request = () -> {
            SaslClient client = Sasl.createSaslClient(
                    new String[] {KerberosAcceptor.MECHANISM}, null, service, host, Map.of(), null);
            try {
                return client.evaluateChallenge(new byte[0]);
            } finally {
                client.dispose();
            }
        };
        try {
            Subject.callAs(subject, request);
            return Optional.empty();
        } catch (CompletionException denied) {
            return KerberosClientErrors.explain(requireNonNull(denied.getCause()))
                    .map(reason -> reason + " The ticket was requested for " + service + "/" + host + ".");
        }
    }
}
