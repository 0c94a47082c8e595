package io.millrace.feature.queues;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.testkit.ClientSession;
import io.millrace.testkit.Clients;
import io.millrace.testkit.HttpNode;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class InternalGroupsTest {
    @Test
    void clientsCannotChangeTheGroupsThatTrackRedrives(@TempDir Path home) throws Exception {
        try (HttpNode node = HttpNode.start(home);
                Admin admin = Clients.admin(node.bootstrap())) {
            node.http().createTopic("dlq.orders", 1);
            TopicPartition partition = new TopicPartition("dlq.orders", 0);

            for (String group : List.of("dlq.redrive", "dlq.redrive.tasks")) {
                for (KafkaFuture<Void> change : List.of(
                        admin.deleteConsumerGroups(List.of(group)).all(),
                        admin.deleteConsumerGroupOffsets(group, Set.of(partition))
                                .all(),
                        admin.alterConsumerGroupOffsets(group, Map.of(partition, new OffsetAndMetadata(0)))
                                .all(),
                        admin.alterShareGroupOffsets(group, Map.of(partition, 0L))
                                .all())) {
                    assertThat(ClientSession.refusal(change)).isInstanceOf(PolicyViolationException.class);
                }
                assertThat(node.http()
                                .delete("/admin/groups/" + group + "?dry_run=true")
                                .body())
                        .contains(group + " is internal");
                assertThat(node.http()
                                .get("/api/v1/topics/dlq.orders/queues/" + group)
                                .body())
                        .contains(group + " is internal");
            }
        }
    }
}
