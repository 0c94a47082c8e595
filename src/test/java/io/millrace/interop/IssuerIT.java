package io.millrace.interop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.millrace.testkit.Await;
import io.millrace.testkit.Clients;
import io.millrace.testkit.FatJarNode;
import io.millrace.testkit.FreePorts;
import io.millrace.testkit.HttpProbe;
import io.millrace.testkit.HttpProbe.Answer;
import io.millrace.testkit.TokenIssuer;
import java.net.CookieManager;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpClient.Redirect;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.SaslAuthenticationException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Clients that log in with tokens of a real issuer, from before it is there until after it has come back with another key. */
@Tag("slow")
@Tag("long")
class IssuerIT {
    private static final String ALLOWED = "org.apache.kafka.sasl.oauthbearer.allowed.urls";

    private static final String ADDRESS = "127.0.0.1:" + FreePorts.next();

    private final TokenIssuer issuer = new TokenIssuer();

    @Test
    void tokensCountWhateverHappensToTheIssuer(@TempDir Path home) throws Exception {
        System.setProperty(ALLOWED, issuer.url() + "/token");
        try (FatJarNode node = node(home);
                issuer) {
            node.start();
            HttpProbe http = new HttpProbe(node.http());
            assertThat(http.get("/ready").body()).contains("JWKS from " + issuer.url());
            issuer.start();

            String token = issuer.token("ops");
            programsLogInWithTheirSecrets();
            assertThat(asking(http, token).status()).isEqualTo(200);
            assertThat(asking(http, issuer.token("nothing")).status()).isEqualTo(403);
            assertThat(asking(http, issuer.token("expired")).status()).isEqualTo(401);

            aPersonLogsInWithTheBrowser(node.http());

            String next;
            try (Load load = new Load(settings("ops"))) {
                issuer.close();
                assertThat(asking(http, token).status())
                        .as("while the issuer is away")
                        .isEqualTo(200);
                issuer.start();
                next = issuer.token("ops");
                assertThat(IntStream.range(0, 20)
                                .parallel()
                                .map(i -> asking(http, next).status()))
                        .as("twenty at once with a key that is new")
                        .containsOnly(200);
                load.end();
            }
            assertThat(asking(http, token).status())
                    .as("with a key that is gone")
                    .isEqualTo(401);

            String events = Await.until(
                    "refusals are events",
                    Await.PATIENCE,
                    () -> Files.readString(home.resolve("events.json")),
                    text -> text.contains("token has expired"));
            String said = node.process().stdout() + node.process().stderr();
            assertThat(said).contains(" DEBUG ", "token has expired");
            assertThat(said + events).as("tokens begin so").doesNotContain("eyJ");
        }
    }

    private FatJarNode node(Path home) {
        Map<String, String> settings = new HashMap<>(Map.of(
                "listeners",
                "SASL_PLAINTEXT://" + ADDRESS,
                "http.login",
                "true",
                "logging.format",
                "text",
                "authorizer.class.name",
                "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
                "super.users",
                "Group:ops",
                "sasl.oauthbearer.jwks.endpoint.url",
                issuer.url() + "/jwks",
                "sasl.oauthbearer.expected.issuer",
                issuer.url(),
                "sasl.oauthbearer.expected.audience",
                "millrace",
                "audit.file",
                home.resolve("events.json").toString(),
                "oauth.console.client.id",
                TokenIssuer.CONSOLE));
        // A login waits for a new key for some seconds at most.
        settings.put("sasl.oauthbearer.jwks.endpoint.retry.backoff.max.ms", "1000");
        return new FatJarNode(home, settings);
    }

    /** As a browser does it: from the console to the issuer's page, and back with what that says. */
    private static void aPersonLogsInWithTheBrowser(String console) throws Exception {
        HttpClient browser = HttpClient.newBuilder()
                .cookieHandler(new CookieManager())
                .followRedirects(Redirect.NORMAL)
                .build();
        HttpResponse<String> page = browser.send(
                HttpRequest.newBuilder(URI.create(console + "/console/login/issuer?to=%2Fconsole%2Ftopics"))
                        .build(),
                BodyHandlers.ofString());
        HttpResponse<String> back = browser.send(
                HttpRequest.newBuilder(page.uri())
                        .header("Content-Type", "application/x-www-form-urlencoded")
                        .POST(BodyPublishers.ofString("username=eve"))
                        .build(),
                BodyHandlers.ofString());
        assertThat(back.uri()).isEqualTo(URI.create(console + "/console/login?to=%2Fconsole%2Ftopics"));
        for (String path : List.of("/console/session", "/admin/cluster")) {
            HttpResponse<String> answer = browser.send(
                    HttpRequest.newBuilder(URI.create(console + path)).build(), BodyHandlers.ofString());
            assertThat(answer.statusCode()).as(answer.body()).isEqualTo(200);
            assertThat(answer.body()).contains(path.endsWith("session") ? "\"eve\"" : "{");
        }
    }

    private static Answer asking(HttpProbe http, String token) {
        return http.send("GET", "/admin/cluster", "", "", "Authorization", "Bearer " + token);
    }

    private Admin admin(String scope) {
        return Admin.create(settings(scope));
    }

    private Map<String, Object> settings(String scope) {
        return Map.of(
                "bootstrap.servers",
                ADDRESS,
                "security.protocol",
                "SASL_PLAINTEXT",
                "sasl.mechanism",
                "OAUTHBEARER",
                "sasl.login.callback.handler.class",
                "org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginCallbackHandler",
                "sasl.oauthbearer.token.endpoint.url",
                issuer.url() + "/token",
                "sasl.jaas.config",
                "org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginModule required clientId=\"program\""
                        + " clientSecret=\"secret\" scope=\"" + scope + "\";");
    }

    /** A producer that goes on all the while. */
    private static final class Load implements AutoCloseable {
        private final KafkaProducer<String, String> producer;
        private final List<Future<RecordMetadata>> sent = new ArrayList<>();
        private final Thread thread = new Thread(this::send, "load");
        private volatile boolean running = true;

        Load(Map<String, Object> settings) throws Exception {
            producer = Clients.producer(ADDRESS, settings);
            producer.send(new ProducerRecord<>("orders", "first")).get();
            thread.start();
        }

        private void send() {
            while (running) {
                sent.add(producer.send(new ProducerRecord<>("orders", "next")));
                LockSupport.parkNanos(1_000_000);
            }
        }

        /** Stops it; every record must have been written. */
        void end() throws Exception {
            running = false;
            thread.join();
            assertThat(sent).hasSizeGreaterThan(100);
            for (Future<RecordMetadata> record : sent) {
                record.get();
            }
        }

        @Override
        public void close() {
            running = false;
            producer.close();
        }
    }

    /** Ann may do everything for her group; bob may not, and who comes too late is not let in. */
    private void programsLogInWithTheirSecrets() throws Exception {
        try (Admin ann = admin("ops");
                Admin bob = admin("nothing");
                Admin late = admin("expired")) {
            AlterConfigOp debug = new AlterConfigOp(new ConfigEntry("root", "DEBUG"), AlterConfigOp.OpType.SET);
            ann.incrementalAlterConfigs(
                            Map.of(new ConfigResource(ConfigResource.Type.BROKER_LOGGER, "1"), List.of(debug)))
                    .all()
                    .get();
            NewTopic topic = new NewTopic("orders", 1, (short) 1);
            ann.createTopics(List.of(topic)).all().get();
            assertThatThrownBy(() -> bob.createTopics(List.of(topic)).all().get())
                    .hasCauseInstanceOf(TopicAuthorizationException.class);
            assertThatThrownBy(() -> late.describeCluster().clusterId().get())
                    .hasCauseInstanceOf(SaslAuthenticationException.class)
                    .hasMessageContaining("invalid_token");
        }
    }
}
