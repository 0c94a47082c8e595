package io.millrace.feature.tiering;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.millrace.testkit.Await;
import io.millrace.testkit.Clients;
import io.millrace.testkit.HttpNode;
import io.millrace.testkit.StoreServer;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.io.TempDir;

/** What a node with an object store does not do, and does not tell. */
@TestInstance(Lifecycle.PER_CLASS)
class StoreGuardsTest {
    private static final String DELETED = "/admin/deleted-topics";

    private final MemoryStore store = new MemoryStore();
    private final HttpNode node;
    private final Admin admin;

    StoreGuardsTest(@TempDir Path home) throws Exception {
        Map<String, String> settings = new HashMap<>(StoreServer.settings("http://127.0.0.1:" + store.port()));
        settings.put("remote.log.manager.task.interval.ms", "50");
        settings.put("authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer");
        settings.put("allow.everyone.if.no.acl.found", "true");
        node = HttpNode.start(
                home,
                settings.entrySet().stream()
                        .flatMap(setting -> Stream.of(setting.getKey(), setting.getValue()))
                        .toArray(String[]::new));
        admin = Clients.admin(node.bootstrap());
    }

    @AfterAll
    void stop() {
        admin.close();
        node.close();
        store.close();
    }

    private void create(String topic, Map<String, String> configs) throws Exception {
        admin.createTopics(List.of(new NewTopic(topic, 1, (short) 1).configs(configs)))
                .all()
                .get();
    }

    @Test
    void aDeletedTopicIsListedForThoseAloneWhoMaySeeIt() throws Exception {
        create("secret", Map.of("remote.storage.enable", "true", "segment.bytes", "1048576"));
        try (KafkaProducer<byte[], byte[]> producer = Clients.bytesProducer(node.bootstrap(), Map.of())) {
            for (int record = 0; record < 3; record++) {
                producer.send(new ProducerRecord<>("secret", new byte[600_000])).get();
            }
        }
        Await.until(
                "it is copied",
                () -> node.http().get("/admin/topics/secret/store").json().getLong("remote_bytes") > 0);
        admin.deleteTopics(List.of("secret")).all().get();
        Await.until("it can come back", () -> node.http().get(DELETED).body().contains("secret"));

        admin.createAcls(List.of(new AclBinding(
                        new ResourcePattern(ResourceType.TOPIC, "secret", PatternType.LITERAL),
                        new AccessControlEntry("User:ann", "*", AclOperation.ALL, AclPermissionType.ALLOW))))
                .all()
                .get();

        assertThat(node.http().get(DELETED).json().getJsonArray("topics")).isEmpty();
    }

    @Test
    void topicsThatNodesReplayStayOnDisks() throws Exception {
        assertThatThrownBy(() -> create("__consumer_offsets", Map.of("remote.storage.enable", "TRUE")))
                .hasMessageContaining("from local disk at startup");

        create("__share_group_state", Map.of());
        AlterConfigOp tiered =
                new AlterConfigOp(new ConfigEntry("remote.storage.enable", "true"), AlterConfigOp.OpType.SET);
        ConfigResource topic = new ConfigResource(ConfigResource.Type.TOPIC, "__share_group_state");
        assertThatThrownBy(() -> admin.incrementalAlterConfigs(Map.of(topic, List.of(tiered)))
                        .all()
                        .get())
                .hasMessageContaining("from local disk at startup");
    }
}
