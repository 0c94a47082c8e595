package io.millrace.interop;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.millrace.testkit.Clients;
import io.millrace.testkit.FatJarCluster;
import io.millrace.testkit.HttpProbe;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.LogDirDescription;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.TopicPartitionReplica;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.InvalidReplicaAssignmentException;
import org.apache.kafka.common.errors.InvalidReplicationFactorException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code cordoned.log.dirs} (KIP-1066) with the Java admin client, on the second of two brokers. */
@Tag("slow")
class CordonIT {
    private static final String KEY = "cordoned.log.dirs";

    @Test
    void keepsNewReplicasOffACordonedBrokerAndThenOffOneOfItsDirectories(@TempDir Path home) throws Exception {
        String first = home.resolve("first").toString();
        String second = home.resolve("second").toString();
        try (FatJarCluster cluster = new FatJarCluster(home, 2, Map.of())) {
            cluster.node(2).set("log.dirs", first + "," + second);
            cluster.node(2).set(KEY, first + "," + second);
            cluster.start(1, 2);
            try (Admin admin = Clients.admin(cluster.bootstrap())) {
                cluster.createTopics(new NewTopic("elsewhere", 4, (short) 1));
                assertThat(logDirs(admin).values())
                        .hasSize(2)
                        .allMatch(dir -> dir.isCordoned() && dir.replicaInfos().isEmpty());
                assertThatThrownBy(() -> create(admin, new NewTopic("both", 4, (short) 2)))
                        .hasCauseInstanceOf(InvalidReplicationFactorException.class);
                assertThatThrownBy(() -> create(admin, new NewTopic("manual", Map.of(0, List.of(2)))))
                        .hasCauseInstanceOf(InvalidReplicaAssignmentException.class);

                assertThat(cordonedBrokers(cluster)).containsExactly(2);

                cordon(admin, first);
                cluster.createTopics(new NewTopic("both", 4, (short) 2));

                LogDirDescription open = requireNonNull(logDirs(admin).get(second));
                assertThat(open.isCordoned()).isFalse();
                assertThat(open.replicaInfos()).hasSize(4);
                Map<TopicPartitionReplica, String> move = Map.of(new TopicPartitionReplica("both", 0, 2), first);
                assertThatThrownBy(() -> admin.alterReplicaLogDirs(move).all().get())
                        .hasCauseInstanceOf(InvalidReplicaAssignmentException.class);
                cordon(admin, "");
                admin.alterReplicaLogDirs(move).all().get();
            }
        }
    }

    private static List<Integer> cordonedBrokers(FatJarCluster cluster) {
        return new HttpProbe(cluster.node(2).http())
                .get("/admin/brokers").json().getJsonArray("brokers").stream()
                        .map(JsonObject.class::cast)
                        .filter(broker -> broker.getBoolean("cordoned"))
                        .map(broker -> broker.getInteger("id"))
                        .toList();
    }

    private static void create(Admin admin, NewTopic topic) throws Exception {
        admin.createTopics(List.of(topic)).all().get();
    }

    private static void cordon(Admin admin, String value) throws Exception {
        AlterConfigOp set = new AlterConfigOp(new ConfigEntry(KEY, value), AlterConfigOp.OpType.SET);
        admin.incrementalAlterConfigs(Map.of(new ConfigResource(ConfigResource.Type.BROKER, "2"), List.of(set)))
                .all()
                .get();
    }

    private static Map<String, LogDirDescription> logDirs(Admin admin) throws Exception {
        return requireNonNull(
                admin.describeLogDirs(List.of(2)).allDescriptions().get().get(2));
    }
}
