package io.millrace.server.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.millrace.common.Secret;
import io.millrace.common.config.BrokerConfig;
import io.millrace.common.config.Listener;
import io.millrace.common.config.PortConfig;
import io.millrace.kafka.net.security.SaslPolicy;
import io.millrace.security.login.JaasFile;
import io.millrace.security.login.TokenDirectory;
import io.millrace.security.login.Users;
import io.millrace.testkit.ManualClock;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class KafkaSecurityTest {
    private final FakeContainer container;

    KafkaSecurityTest(@TempDir Path root) {
        container = new FakeContainer(root);
    }

    private static final String PLAIN = "org.apache.kafka.common.security.plain.PlainLoginModule required ";
    private static final String TLS = """
    KAFKA_LISTENER_SECURITY_PROTOCOL_MAP=INTERNAL:SSL,CONTROLLER:PLAINTEXT KAFKA_SSL_CLIENT_AUTH=required
    KAFKA_SSL_KEYSTORE_FILENAME=key.jks KAFKA_SSL_TRUSTSTORE_FILENAME=trust.jks
    """;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
    SASL_PLAINTEXT://:1                          | 127.0.0.1 | true  | NODE_ID=1
    SSL://:1                                     | 127.0.0.1 | true  | SSL_CLIENT_AUTH=required
    SSL://:1                                     | 127.0.0.1 | false | NODE_ID=1
    SASL_PLAINTEXT://:1,PLAINTEXT://127.0.0.1:2  | 0.0.0.0   | true  | NODE_ID=1
    SASL_PLAINTEXT://:1,PLAINTEXT://127.0.0.1:2  | 127.0.0.1 | false | NODE_ID=1
    SASL_PLAINTEXT://:1,PLAINTEXT://:2           | 0.0.0.0   | false | NODE_ID=1
    PLAINTEXT://127.0.0.1:2                      | 0.0.0.0   | false | NODE_ID=1
    SASL_PLAINTEXT://:1                          | 127.0.0.1 | false | HTTP_LOGIN=false
    """)
    void httpDoesNotBypassTheAuthenticationOfListeners(
            String listeners, String httpHost, boolean requiresLogin, String variable) {
        container.set("MILLRACE_LISTENERS", listeners).set("MILLRACE_HTTP_HOST", httpHost);
        container.with("MILLRACE_KAFKA_COMPATIBILITY_ENABLE=false MILLRACE_" + variable);

        assertThat(container.load().http().authenticationRequired()).isEqualTo(requiresLogin);
    }

    @Test
    void usesTheListenersCertificatesBetweenBrokers() throws IOException {
        container.write("etc/kafka/secrets/creds", "\uFEFFopen sesame\r\n");
        container.with(FakeContainer.FIRST_OF_THREE).with(TLS).with("KAFKA_SSL_KEYSTORE_CREDENTIALS=creds");

        BrokerConfig config = container.load();

        PortConfig tls = config.cluster().tls().orElseThrow();
        assertThat(tls.text("keystore.location")).contains(container.root + "/etc/kafka/secrets/key.jks");
        assertThat(tls.text("truststore.location")).contains(container.root + "/etc/kafka/secrets/trust.jks");
        assertThat(tls.secret("keystore.password").reveal()).isEqualTo("open sesame");
        assertThat(config.http().authenticationRequired()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "KAFKA_LISTENER_SECURITY_PROTOCOL_MAP=INTERNAL:SASL_SSL,CONTROLLER:PLAINTEXT",
                "KAFKA_LISTENER_SECURITY_PROTOCOL_MAP=INTERNAL:PLAINTEXT,CONTROLLER:SASL_PLAINTEXT",
                "KAFKA_INTER_BROKER_LISTENER_NAME= KAFKA_SECURITY_INTER_BROKER_PROTOCOL=SASL_PLAINTEXT",
                "KAFKA_AUTHORIZER_CLASS_NAME=org.apache.kafka.metadata.authorizer.StandardAuthorizer",
                "KAFKA_SSL_TRUSTSTORE_FILENAME= KAFKA_SSL_CLIENT_AUTH=none",
                "KAFKA_PROCESS_ROLES=broker KAFKA_NODE_ID=4"
            })
    void requiresACaWhereCertificatesWouldBeWeakerThanKafka(String variables) {
        container.with(FakeContainer.FIRST_OF_THREE).with(TLS).with(variables);

        assertThatThrownBy(container::load).hasMessageContaining("MILLRACE_CLUSTER_CA");
        assertThat(container.with("MILLRACE_CLUSTER_CA=ca.pem").load().cluster().caFile())
                .isPresent();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
    KAFKA_SSL_CLIENT_AUHT=required                                        | ssl.client.auth
    KAFKA_LISTENER_NAME_SASL__SSL_SSL_CLIENT_AUT=required                 | ssl.client.auth
    KAFKA_LISTENERS_NAME_SASL_SSL_SSL_CLIENT_AUTH=required                | mean ssl.client.auth
    KAFKA_TLS_CLIENT_AUTH=required                                        | mean ssl.client.auth
    KAFKA_CONNECTION_MAX_REAUTH_MS=60000                                  | connections.max.reauth.ms
    KAFKA_AUTHORIZER_CLASS=kafka.security.authorizer.AclAuthorizer        | authorizer.class.name
    KAFKA_AUTHORISER_CLASS_NAME=x                                         | authorizer.class.name
    KAFKA_AUTHORIZER_CLASS_NAME=com.example.Opa                           | authorizer.class.name
    KAFKA_CREATE_TOPIC_POLICY_CLASS_NAME=com.example.Policy               | create.topic.policy.class.name
    KAFKA_LISTENER_NAME_SASL_SSL_PLAIN_SASL_SERVER_CALLBACK_HANDLER_CLASS=com.example.Ldap | com.example.Ldap
    KAFKA_CONFIG_PROVIDERS=env KAFKA_DELEGATION_TOKEN_SECRET_KEY=${env:KEY} | config.providers.env.class
    """)
    void rejectsSecurityConfigsThatWouldBeIgnored(String variables, String cause) {
        container
                .with("KAFKA_LISTENERS=SASL_SSL://:9092 KAFKA_SSL_KEYSTORE_FILENAME=key.jks")
                .with(variables);

        assertThatThrownBy(container::load).hasMessageContaining(cause);
    }

    @ParameterizedTest
    @ValueSource(strings = {"SASL__PLAINTEXT", "SASL_PLAINTEXT"})
    void readsAJaasConfigThatSpansLines(String listener) {
        container
                .with("KAFKA_LISTENERS=SASL_PLAINTEXT://:9092")
                .set(
                        "KAFKA_LISTENER_NAME_" + listener + "_PLAIN_SASL_JAAS_CONFIG",
                        PLAIN + "\\\r\n  user_ann=\"a\"\n  user_bob=\"b\";\n");

        assertThat(users(container.load(), 0)).containsOnlyKeys("ann", "bob");
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void readsUsersFromTheListenersSectionOfAJaasFile(Charset charset) throws IOException {
        container.with(
                "KAFKA_LISTENERS=A://:1,B://:2 KAFKA_LISTENER_SECURITY_PROTOCOL_MAP=A:SASL_PLAINTEXT,B:SASL_PLAINTEXT");
        container.jaas(
                "\uFEFF// users\r\nKafkaServer {\r\n" + PLAIN + "user_ann=\"a\\\"\\\\;\";\r\n};\r\n"
                        + "b.KafkaServer { " + PLAIN + "user_bob=\"b\"; };\r\nClient { com.example.Other required; };",
                charset);

        BrokerConfig config = container.load();

        assertThat(users(config, 0))
                .containsOnlyKeys("ann")
                .hasEntrySatisfying(
                        "ann", password -> assertThat(password.reveal()).isEqualTo("a\"\\;"));
        assertThat(users(config, 1)).containsOnlyKeys("bob");
    }

    @Test
    void onlyAListenersOwnConfigOverridesTheJaasFile() throws IOException {
        container
                .with(
                        "KAFKA_LISTENERS=A://:1,B://:2 KAFKA_LISTENER_SECURITY_PROTOCOL_MAP=A:SASL_PLAINTEXT,B:SASL_PLAINTEXT")
                .set("KAFKA_SASL_JAAS_CONFIG", PLAIN + "username=\"admin\" password=\"x\";")
                .set("KAFKA_LISTENER_NAME_B_PLAIN_SASL_JAAS_CONFIG", PLAIN + "user_bob=\"b\";")
                .jaas("KafkaServer { " + PLAIN + "user_ann=\"a\"; };", StandardCharsets.UTF_8);

        BrokerConfig config = container.load();

        assertThat(users(config, 0)).containsOnlyKeys("ann");
        assertThat(users(config, 1)).containsOnlyKeys("bob");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
    KafkaServer { a.B required user_ann "hunter2"; };   | line 1
    KafkaServer { a.B required user_ann="a" hunter2; }; | line 1
    KafkaServer { a.Ldap required key="hunter2"; };     | a.Ldap
    KafkaClient { a.B required key="hunter2"; };        | no section KafkaServer
    KafkaServer { com.sun.security.auth.module.Krb5LoginModule required key="hunter2é"; }; | not valid UTF-8
    """)
    void rejectsAnUnusableJaasFileWithoutQuotingIt(String text, String cause) throws IOException {
        container.with("KAFKA_LISTENERS=SASL_PLAINTEXT://:9092").jaas(text, StandardCharsets.ISO_8859_1);

        assertThatThrownBy(container::load).hasMessageContaining(cause).hasMessageNotContaining("hunter2");
    }

    private Map<String, Secret> users(BrokerConfig config, int index) {
        Listener listener = config.listeners().get(index);
        JaasFile file = JaasFile.of(container.systemProperties);
        return new SaslPolicy(
                        config.of(listener),
                        listener,
                        () -> Users.NONE,
                        TokenDirectory.NONE,
                        Optional.empty(),
                        file,
                        new ManualClock(0))
                .passwords();
    }
}
