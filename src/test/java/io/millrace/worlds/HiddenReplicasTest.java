package io.millrace.worlds;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.server.ThreeHttpNodes;
import io.millrace.testkit.Await;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.TopicPartition;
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

/** An operator of the brokers moves all replicas, but learns only the names of the topics that it may describe. */
@Tag("slow")
class HiddenReplicasTest {
    @Test
    void drainsAndReassignmentsCountHiddenPartitionsWithoutNamingThem(@TempDir Path dir) throws Exception {
        try (ThreeHttpNodes nodes = new ThreeHttpNodes(
                        dir,
                        "authorizer.class.name",
                        "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
                        "allow.everyone.if.no.acl.found",
                        "true");
                Admin admin = Admin.create(Map.of("bootstrap.servers", nodes.bootstrap()))) {
            admin.createTopics(List.of(
                            new NewTopic("mine", Map.of(0, List.of(1))),
                            new NewTopic("secret-movable", Map.of(0, List.of(1))),
                            new NewTopic("secret-stuck", Map.of(0, List.of(1, 2, 3))),
                            new NewTopic("secret-moving", Map.of(0, List.of(2)))))
                    .all()
                    .get();
            admin.createAcls(List.of(new AclBinding(
                            new ResourcePattern(ResourceType.TOPIC, "secret", PatternType.PREFIXED),
                            new AccessControlEntry("User:*", "*", AclOperation.ALL, AclPermissionType.DENY))))
                    .all()
                    .get();
            Await.until(
                    "every broker has the ACL",
                    () -> nodes.http.stream()
                            .allMatch(http -> http.get("/admin/acls").body().contains("secret")));

            JsonObject plan = nodes.http(0)
                    .post("/admin/brokers/1/drain?dry_run=true", "")
                    .json();

            assertThat(plan.getInteger("moving_partitions")).isEqualTo(2);
            assertThat(plan.getInteger("stuck_partitions")).isEqualTo(1);
            assertThat(plan.encode()).contains("mine").doesNotContain("secret");
            assertThat(admin.describeLogDirs(List.of(1, 2))
                            .allDescriptions()
                            .get()
                            .toString())
                    .doesNotContain("secret");

            nodes.stop(3); // Reassignments to it cannot finish.
            var toStopped = Optional.of(new NewPartitionReassignment(List.of(3)));
            TopicPartition mine = new TopicPartition("mine", 0);
            admin.alterPartitionReassignments(
                            Map.of(mine, toStopped, new TopicPartition("secret-moving", 0), toStopped))
                    .all()
                    .get();
            Await.untilAsserted(
                    "the visible reassignment is listed",
                    () -> assertThat(admin.listPartitionReassignments()
                                    .reassignments()
                                    .get())
                            .containsOnlyKeys(mine));
        }
    }
}
