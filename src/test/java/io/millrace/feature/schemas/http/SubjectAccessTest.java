package io.millrace.feature.schemas.http;

import static io.millrace.testkit.RegistryProbe.code;
import static io.millrace.testkit.RegistryProbe.record;
import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.testkit.Clients;
import io.millrace.testkit.HttpNode;
import io.millrace.testkit.RegistryProbe;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Whoever may do something with a topic may do it with the schemas of the topic. Everybody is anonymous here. */
class SubjectAccessTest {
    private static final String TEXT = record("secret_field", "\"int\"");

    private static void allow(HttpNode node, String principal, String topic, AclOperation operation) throws Exception {
        try (Admin admin = Clients.admin(node.bootstrap())) {
            AclBinding rule = new AclBinding(
                    new ResourcePattern(ResourceType.TOPIC, topic, PatternType.LITERAL),
                    new AccessControlEntry(principal, "*", operation, AclPermissionType.ALLOW));
            admin.createAcls(List.of(rule)).all().get();
        }
    }

    private static HttpNode start(Path dir) throws IOException {
        return HttpNode.start(
                dir,
                "authorizer.class.name",
                "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
                "allow.everyone.if.no.acl.found",
                "true");
    }

    @Test
    void schemasHaveTheRulesOfTheirTopics(@TempDir Path dir) throws Exception {
        try (HttpNode node = start(dir)) {
            RegistryProbe registry = new RegistryProbe(node.http());
            int open = registry.register("open-value", record("open_field", "\"int\""));
            int secret = registry.register("secret-value", TEXT);
            allow(node, "User:ann", "secret", AclOperation.ALL);

            assertThat(registry.get("/subjects").array()).containsExactly("open-value");
            assertThat(registry.get("/schemas").body()).doesNotContain("secret");
            assertThat(node.http().get("/admin/subjects").body()).doesNotContain("secret");
            assertThat(registry.get("/schemas/ids/" + open).status()).isEqualTo(200);
            assertThat(code(registry.get("/schemas/ids/" + secret))).isEqualTo(40403);
            assertThat(code(registry.get("/schemas/ids/" + secret + "/subjects")))
                    .isEqualTo(40403);
            assertThat(code(registry.get("/subjects/secret-value/versions"))).isEqualTo(40401);
            assertThat(code(registry.get("/contexts/dev/subjects/secret-value/versions")))
                    .isEqualTo(40401);
            assertThat(code(registry.get("/subjects/:.dev:secret-key/versions")))
                    .isEqualTo(40401);
            assertThat(registry.tryRegister("secret-value", TEXT).status()).isEqualTo(403);
            assertThat(registry.send("DELETE", "/subjects/secret-value", "").status())
                    .isEqualTo(403);
            assertThat(registry.send("PUT", "/config/secret-value", "{\"compatibility\":\"NONE\"}")
                            .status())
                    .isEqualTo(403);

            allow(node, "User:ANONYMOUS", "secret", AclOperation.READ);
            assertThat(registry.get("/schemas/ids/" + secret).body()).contains("secret_field");
            assertThat(registry.tryRegister("secret-value", TEXT).status()).isEqualTo(403);
        }
    }
}
