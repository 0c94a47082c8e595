package kafka.server;

import io.millrace.suite.PlainUsers;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** What tests want of TLS, logins and rules, in the terms of a node, which loads no classes. Stateless. */
final class Security {
    /** Names everybody on a listener. */
    private static final String BY_LISTENER = "AuthorizerIntegrationTest$PrincipalBuilder";
    /** Names owners of certificates, some by a part of their subject. */
    private static final String BY_CERTIFICATE = "SslEndToEndAuthorizationTest$TestPrincipalBuilder";
    /** Comes with an authorizer that lets everybody do everything, which a node does by itself. */
    private static final String ALLOWED_ALL = "ReturningAuthorized";

    private Security() {}

    /** Why a test cannot have nodes; empty when it can. */
    static Optional<String> obstacle(KafkaConfig config) {
        String builder = builder(config);
        boolean known = builder.equals("null")
                || List.of(BY_LISTENER, BY_CERTIFICATE, ALLOWED_ALL).stream().anyMatch(builder::endsWith);
        if (!known) {
            return Optional.of("loads a class that names principals into the broker");
        }
        String mechanisms = String.valueOf(config.originals().get("sasl.enabled.mechanisms"));
        return mechanisms.contains("GSSAPI") || mechanisms.contains("OAUTHBEARER")
                ? Optional.of("needs the suite's in-process KDC or unsigned tokens")
                : Optional.empty();
    }

    private static String builder(KafkaConfig config) {
        return String.valueOf(config.originals().get("principal.builder.class"));
    }

    /** The listener that the clients of the test use. */
    static String listener(KafkaConfig config) {
        return builder(config).endsWith(BY_LISTENER) ? "CLIENT" : config.interBrokerSecurityProtocol().name;
    }

    /** Settings that do what the classes of the test do; the harness itself may do everything. */
    static void translate(KafkaConfig config, Map<String, Object> settings) {
        String builder = builder(config);
        if (builder.endsWith(ALLOWED_ALL)) {
            settings.remove("authorizer.class.name");
        }
        if (builder.endsWith(BY_LISTENER)) {
            settings.put("listener.name.client.anonymous.principal", "User:client");
        }
        if (builder.endsWith(BY_CERTIFICATE)) {
            settings.put(
                    "ssl.principal.mapping.rules",
                    "RULE:^O=A server,CN=.*$/server/,RULE:^O=A [^,]*,CN=super-user$/server/,DEFAULT");
        }
        PlainUsers.all().ifPresent(users -> settings.putIfAbsent("sasl.jaas.config", users));
        Object superUsers = settings.get("super.users");
        if (superUsers != null) {
            settings.put("listener.name.plaintext.anonymous.principal", superUsers.toString().split(";")[0]);
        }
    }
}
