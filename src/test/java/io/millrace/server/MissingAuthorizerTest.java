package io.millrace.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.millrace.common.config.key.AccessKeys;
import io.millrace.log.record.RecordBatchBuilder;
import io.millrace.testkit.Await;
import io.millrace.testkit.ChildProcess;
import io.millrace.testkit.Clients;
import io.millrace.testkit.HttpNode;
import io.millrace.testkit.InProcessCommand;
import io.millrace.testkit.LogCapture;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HexFormat;
import java.util.List;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A broker without an authorizer allows everything, and must say so if access control seems to be intended. */
class MissingAuthorizerTest {
    private static final AclBinding DENY = new AclBinding(
            new ResourcePattern(ResourceType.TOPIC, "orders", PatternType.LITERAL),
            new AccessControlEntry("User:bob", "*", AclOperation.READ, AclPermissionType.DENY));
    private static final String[] ENFORCING = {
        "authorizer.class.name", AccessKeys.STANDARD_AUTHORIZER, "super.users", "User:ANONYMOUS"
    };

    @Test
    void ignoresAclsOnlyOnRequest(@TempDir Path data) throws Exception {
        assertThat(startupLog(data)).doesNotContain("no authorizer");
        assertThat(startupLog(data, "super.users", "User:ann"))
                .contains("super.users is set, but this broker has no authorizer");

        try (HttpNode node = HttpNode.start(data, ENFORCING);
                Admin admin = Clients.admin(node.bootstrap())) {
            admin.createAcls(List.of(DENY)).all().get();
        }

        assertThatThrownBy(() -> startupLog(data)).hasMessageContainingAll("has ACLs", "authorizer.class.name=none");
        assertThatThrownBy(() -> startupLog(data, "authorizer.class.name", "")).hasMessageContaining("has ACLs");
        assertThat(startupLog(data, "authorizer.class.name", "none"))
                .contains("The cluster has ACLs, but this broker has no authorizer");
    }

    @Test
    @Tag("slow")
    void doesNotJoinAClusterThatGotAclsWhileItWasDown(@TempDir Path dir) throws Exception {
        try (ThreeHttpNodes brokers = ThreeHttpNodes.onePort(dir, ENFORCING);
                Admin admin = Clients.admin(brokers.bootstrap())) {
            brokers.stop(3);
            admin.createAcls(List.of(DENY)).all().get();

            brokers.configure(3, "authorizer.class.name", "");

            assertThatThrownBy(() -> brokers.start(3)).hasMessageContaining("has ACLs, but broker 3");
        }
    }

    @Test
    void importsTheAclsOfKafkaOnlyWithAnAuthorizer(@TempDir Path data) throws Exception {
        // An AccessControlEntryRecord that allows User:ann to read the topic orders.
        byte[] acl = HexFormat.of()
                .parseHex("0112000000000000000001000000000000000202076f72646572730309557365723a616e6e022a030300");
        RecordBatchBuilder batch = RecordBatchBuilder.uncompressed();
        batch.append(1, null, ByteBuffer.wrap(acl));
        Path log = Files.createDirectory(data.resolve("__cluster_metadata-0")).resolve("00000000000000000000.log");
        try (FileChannel channel = FileChannel.open(log, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            channel.write(batch.build());
        }
        Files.writeString(
                data.resolve("meta.properties"),
                "version=1\nnode.id=1\ncluster.id=MkU3OEVBNTcwNTJENDM2Qg\ndirectory.id=Uq3ZfVn0Qx2mC9aT1bLw7g\n");

        assertThatThrownBy(() -> startupLog(data)).hasMessageContaining("has ACLs");
        assertThatThrownBy(() -> startupLog(data)).hasMessageContaining("has ACLs");

        try (HttpNode node = HttpNode.start(data, ENFORCING)) {
            assertThat(node.http().get("/admin/acls").body()).contains("User:ann", "orders");
        }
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
