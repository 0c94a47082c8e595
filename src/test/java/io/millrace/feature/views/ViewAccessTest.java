package io.millrace.feature.views;

import static io.millrace.feature.views.ViewClient.EU;
import static io.millrace.feature.views.ViewClient.record;
import static io.millrace.feature.views.ViewClient.view;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.millrace.testkit.HttpNode;
import io.millrace.testkit.HttpProbe;
import io.vertx.core.json.JsonObject;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.io.TempDir;

/** A user who may do anything with topics named shared-*, and has only masked access to the topic behind a view. */
@TestInstance(Lifecycle.PER_CLASS)
class ViewAccessTest {
    private static final String PLAIN = "org.apache.kafka.common.security.plain.PlainLoginModule required ";

    private final HttpNode node;
    private final ViewClient root;
    private final ViewClient ann;

    ViewAccessTest(@TempDir Path dir) throws Exception {
        node = HttpNode.start(
                dir,
                "listeners",
                "SASL_PLAINTEXT://127.0.0.1:0",
                "sasl.enabled.mechanisms",
                "PLAIN",
                "listener.name.sasl_plaintext.plain.sasl.jaas.config",
                PLAIN + "user_root=\"secret\" user_ann=\"secret\";",
                "authorizer.class.name",
                "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
                "http.login",
                "true",
                "super.users",
                "User:root");
        root = client("root");
        ann = client("ann");
        root.create(new NewTopic("orders", 1, (short) 1).configs(Map.of("masked.fields", "value.card")));
        root.create(view("shared-eu", "orders", "view.filter", EU));
        root.produce(
                List.of(record("orders", 0, "us", "{\"n\":0}"), record("orders", 0, "eu", "{\"card\":1}")), Map.of());
        root.admin()
                .createAcls(List.of(
                        allow("shared-", PatternType.PREFIXED, AclOperation.ALL),
                        allow("masked:orders", PatternType.LITERAL, AclOperation.READ)))
                .all()
                .get();
    }

    @Test
    void hidesTheFilterOfAMaskedViewFromThoseWhoCannotReadItsTopic() throws Exception {
        ConfigResource view = new ConfigResource(ConfigResource.Type.TOPIC, "shared-eu");

        for (ViewClient user : List.of(root, ann)) {
            Config config = user.admin()
                    .describeConfigs(List.of(view))
                    .all()
                    .get()
                    .values()
                    .iterator()
                    .next();
            assertThat(Objects.requireNonNull(config.get("view.filter")).value())
                    .isEqualTo(user.equals(root) ? EU : "***");
        }
        String login = "Basic " + Base64.getEncoder().encodeToString("ann:secret".getBytes(StandardCharsets.UTF_8));
        for (String path : List.of("/topics/shared-eu", "/admin/topics/shared-eu", "/admin/topics/shared-eu/configs")) {
            assertThat(node.http()
                            .send("GET", path, "", "", "Authorization", login)
                            .body())
                    .contains("view.filter", "***")
                    .doesNotContain(":\"headers.region");
        }
    }

    @Test
    void aChangeNeitherShowsAHiddenFilterNorConfirmsAGuess() {
        String path = "/admin/topics/shared-eu/configs?dry_run=true";
        Function<String, HttpProbe.Answer> setFilter = filter -> asAnn(
                "PATCH",
                path,
                JsonObject.of("configs", Map.of("view.filter", filter)).encode());

        HttpProbe.Answer kept = setFilter.apply("***");
        HttpProbe.Answer right = setFilter.apply(EU);
        HttpProbe.Answer wrong = setFilter.apply("false");

        assertThat(kept.status()).as(kept.body()).isEqualTo(200);
        assertThat(kept.body()).doesNotContain("headers.region");
        assertThat(right.status()).isEqualTo(403);
        assertThat(right.body()).isEqualTo(wrong.body());
    }

    private ViewClient client(String user) {
        return new ViewClient(
                node.bootstrap().replace(" (login)", ""),
                Map.of(
                        "security.protocol",
                        "SASL_PLAINTEXT",
                        "sasl.mechanism",
                        "PLAIN",
                        "sasl.jaas.config",
                        PLAIN + "username=\"" + user + "\" password=\"secret\";"));
    }

    private static AclBinding allow(String topic, PatternType type, AclOperation operation) {
        return new AclBinding(
                new ResourcePattern(ResourceType.TOPIC, topic, type),
                new AccessControlEntry("User:ann", "*", operation, AclPermissionType.ALLOW));
    }

    private HttpProbe.Answer asAnn(String method, String path, String body) {
        String credentials = Base64.getEncoder().encodeToString("ann:secret".getBytes(StandardCharsets.UTF_8));
        return node.http().send(method, path, "application/json", body, "Authorization", "Basic " + credentials);
    }

    @AfterAll
    void stop() {
        ann.close();
        root.close();
        node.close();
    }

    @Test
    void readsTheMaskedViewButNotItsTopic() throws Exception {
        assertThat(ann.values("shared-eu")).containsExactly("{\"card\":\"***\"}");
        assertThat(ann.admin().listTopics().names().get()).contains("shared-eu");
        assertThatThrownBy(() -> ann.values("orders")).isInstanceOf(TopicAuthorizationException.class);
    }

    @Test
    void cannotCreateAViewOrLearnWhetherItsTopicExists() {
        for (String topic : List.of("orders", "absent")) {
            assertThatThrownBy(() -> ann.create(view("shared-all", topic)))
                    .hasCauseInstanceOf(TopicAuthorizationException.class);
            assertThat(asAnn(
                                    "POST",
                                    "/admin/topics",
                                    "{\"topic_name\":\"shared-all\",\"configs\":{\"view.of\":\"" + topic + "\"}}")
                            .body())
                    .contains("requires the READ permission");
        }
    }

    @Test
    void canDescribeButNotRedefineTheView() throws Exception {
        ann.alter("shared-eu", "description", "Orders from the EU");

        assertThatThrownBy(() -> ann.alter("shared-eu", "view.filter", "true"))
                .hasCauseInstanceOf(TopicAuthorizationException.class);
        assertThatThrownBy(() -> ann.alter("shared-eu", "view.mask.inherit", "false"))
                .hasCauseInstanceOf(TopicAuthorizationException.class);
        assertThat(asAnn("PATCH", "/admin/topics/shared-eu/configs", "{\"configs\":{\"view.filter\":null}}")
                        .body())
                .contains("requires the READ permission");
    }
}
