package io.millrace.interop.security;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.interop.security.ProviderTokens.Case;
import io.millrace.interop.security.ProviderTokens.Result;
import io.millrace.testkit.FatJarNode;
import io.millrace.testkit.Http2Probe;
import io.millrace.testkit.HttpProbe;
import io.millrace.testkit.OAuthNode;
import io.millrace.testkit.WireClient;
import io.millrace.testkit.WireLogin;
import io.vertx.core.http.HttpMethod;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.net.http.WebSocketHandshakeException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.message.CreateAclsRequestData;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.requests.CreateAclsRequest;
import org.apache.kafka.common.resource.ResourceType;
import org.jose4j.lang.JoseException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Each of the {@link ProviderTokens} has the same result over every protocol. {@link KafkaTokenMatrixIT} is the control. */
@Tag("slow")
@TestInstance(Lifecycle.PER_CLASS)
class TokenMatrixIT {
    private final ProviderTokens tokens = new ProviderTokens();
    private final HttpClient webSockets = HttpClient.newHttpClient();
    private final FatJarNode node;
    private final HttpProbe http1;
    private final Http2Probe http2;

    TokenMatrixIT(@TempDir Path home) throws Exception {
        node = new FatJarNode(home, tokens.publish(home.resolve("keys.json")));
        node.set("listeners", "SASL_PLAINTEXT://" + node.bootstrap());
        node.set("http.login", "true");
        node.set("authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer");
        node.set("super.users", "User:root");
        http1 = HttpProbe.unvalidated(node.http());
        http2 = new Http2Probe(node.http());
    }

    @BeforeAll
    void start() throws Exception {
        node.start();
        String root = tokens.keycloak(Map.of("sub", "root"));
        http1.send(
                "POST",
                "/admin/topics",
                "application/json",
                "{\"topic_name\":\"orders\"}",
                "Authorization",
                "Bearer " + root);
        try (WireClient wire = node.wire()) {
            assertThat(WireLogin.bearer(wire, root)).isTrue();
            var acls = Stream.of(
                    OAuthNode.acl(ResourceType.TOPIC, "orders", "User:*", AclOperation.READ, true),
                    OAuthNode.acl(ResourceType.TOPIC, "orders", "Group:contractors", AclOperation.ALL, false));
            wire.ask(
                    ApiKeys.CREATE_ACLS,
                    3,
                    new CreateAclsRequestData()
                            .setCreations(
                                    acls.map(CreateAclsRequest::aclCreation).toList()));
        }
    }

    @AfterAll
    void stop() {
        http2.close();
        node.close();
    }

    List<Case> cases() throws JoseException {
        return tokens.cases();
    }

    @ParameterizedTest
    @MethodSource("cases")
    void everyProtocolAgrees(Case given) throws Exception {
        assertThat(overKafka(given.token())).as("Kafka").isEqualTo(given.expected());
        assertThat(overHttp(this::statusOverHttp1, given.token()))
                .as("HTTP/1.1")
                .isEqualTo(given.expected());
        assertThat(overHttp(this::statusOverHttp2, given.token())).as("HTTP/2").isEqualTo(given.expected());
        assertThat(overWebSocket(given.token())).as("WebSocket").isEqualTo(given.expected());
    }

    private Result overKafka(String token) {
        try (WireClient wire = node.wire()) {
            if (!WireLogin.bearer(wire, token)) {
                return Result.REJECTED;
            }
            ApiMessage visible = wire.ask(ApiKeys.METADATA, 12, new MetadataRequestData().setTopics(null));
            return ((MetadataResponseData) visible).topics().find("orders") == null ? Result.DENIED : Result.ALLOWED;
        }
    }

    private Result overHttp(ToIntFunction<String> statusOf, String token) throws JoseException {
        // A valid request resets the delay after failed logins.
        assertThat(statusOf.applyAsInt(tokens.keycloak(Map.of()))).isNotEqualTo(401);
        return ofStatus(statusOf.applyAsInt(token));
    }

    private int statusOverHttp1(String token) {
        return http1.send("GET", "/topics/orders", "", "", "Authorization", "Bearer " + token)
                .status();
    }

    private int statusOverHttp2(String token) {
        return http2.send(HttpMethod.GET, "/topics/orders", "", "Authorization", "Bearer " + token)
                .await()
                .status();
    }

    private Result overWebSocket(String token) throws Exception {
        URI stream = URI.create(node.http().replace("http:", "ws:") + "/topics/orders/stream");
        try {
            webSockets
                    .newWebSocketBuilder()
                    .header("Authorization", "Bearer " + token)
                    .buildAsync(stream, new WebSocket.Listener() {})
                    .get()
                    .abort();
            return Result.ALLOWED;
        } catch (ExecutionException failed) {
            if (failed.getCause() instanceof WebSocketHandshakeException refused) {
                return ofStatus(refused.getResponse().statusCode());
            }
            throw failed;
        }
    }

    private static Result ofStatus(int status) {
        return switch (status) {
            case 200 -> Result.ALLOWED;
            case 401 -> Result.REJECTED;
            case 403, 404 -> Result.DENIED;
            default -> throw new AssertionError("unexpected HTTP status " + status);
        };
    }
}
