package io.millrace.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.millrace.common.config.key.AccessKeys;
import io.millrace.testkit.Await;
import io.millrace.testkit.ChildProcess;
import io.millrace.testkit.Clients;
import io.millrace.testkit.HttpNode;
import io.millrace.testkit.InProcessCommand;
import io.millrace.testkit.LogCapture;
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
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A broker without an authorizer allows everything, and must say so if access control seems to be intended. */
class MissingAuthorizerTest {
    @Test
    void ignoresAclsOnlyOnRequest(@TempDir Path data) throws Exception {
        assertThat(startupLog(data)).doesNotContain("no authorizer");
        assertThat(startupLog(data, "super.users", "User:ann"))
                .contains("super.users is set, but this broker has no authorizer");

        try (HttpNode node = HttpNode.start(
                        data,
                        "authorizer.class.name",
                        "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
                        "super.users",
                        "User:ANONYMOUS");
                Admin admin = Clients.admin(node.bootstrap())) {
            admin.createAcls(List.of(new AclBinding(
                            new ResourcePattern(ResourceType.TOPIC, "orders", PatternType.LITERAL),
                            new AccessControlEntry("User:bob", "*", AclOperation.READ, AclPermissionType.DENY))))
                    .all()
                    .get();
        }

        assertThatThrownBy(() -> startupLog(data)).hasMessageContainingAll("has ACLs", "authorizer.class.name=none");
        assertThatThrownBy(() -> startupLog(data, "authorizer.class.name", "")).hasMessageContaining("has ACLs");
        assertThat(startupLog(data, "authorizer.class.name", "none"))
                .contains("The cluster has ACLs, but this broker has no authorizer");
    }

    private static String startupLog(Path data, String... configs) throws IOException {
        try (LogCapture log = new LogCapture(KafkaApiWiring.class)) {
            HttpNode.start(data, configs).close();
            return String.join("\n", log.messages());
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "none", AccessKeys.STANDARD_AUTHORIZER})
    void saysWhetherANewUserHasEveryPermission(String authorizer, @TempDir Path data) throws Exception {
        try (HttpNode node =
                HttpNode.start(data, "authorizer.class.name", authorizer, "super.users", "User:ANONYMOUS")) {
            ChildProcess command = InProcessCommand.run("user", "create", "ann", "-b", node.bootstrap());
            String response =
                    node.http().post("/admin/users", "{\"name\":\"bob\"}").body();

            assertThat(command.awaitExit(Await.PATIENCE)).isZero();
            assertThat(List.of(command.story(), response))
                    .allMatch(text -> text.contains("--acls") != authorizer.equals(AccessKeys.STANDARD_AUTHORIZER));
        }
    }
}
