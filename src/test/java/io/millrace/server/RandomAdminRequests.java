package io.millrace.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.metadata.internaltopic.InternalTopicDefinition;
import io.millrace.testkit.HttpProbe;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.AlterConfigOp.OpType;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.UnknownServerException;

/** Sends careless admin requests to the internal topics. The broker may accept or reject each. Confined to one test. */
record RandomAdminRequests(Admin admin, HttpProbe http, Random random) {
    private static final List<String> TOPIC_CONFIGS = List.of(
            "cleanup.policy=delete",
            "cleanup.policy=compact",
            "cleanup.policy=compact,delete",
            "cleanup.policy=",
            "retention.ms=1",
            "retention.bytes=0",
            "segment.ms=1",
            "segment.index.bytes=4",
            "delete.retention.ms=0",
            "max.compaction.lag.ms=1",
            "min.cleanable.dirty.ratio=0",
            "max.message.bytes=0",
            "compression.type=gzip",
            "max.decompressed.message.bytes=1",
            "message.timestamp.type=LogAppendTime",
            "message.timestamp.before.max.ms=0",
            "message.timestamp.after.max.ms=0",
            "min.insync.replicas=5",
            "confluent.value.schema.validation=true",
            "remote.storage.enable=true",
            "errors.deadletterqueue.group.enable=true",
            "schedule.target=orders",
            "view.of=orders");
    private static final List<String> BROKER_CONFIGS = List.of(
            "log.cleanup.policy=delete",
            "log.cleanup.policy=compact",
            "log.retention.ms=1",
            "log.retention.bytes=0",
            "log.roll.ms=1",
            "message.max.bytes=100",
            "compression.type=lz4",
            "log.cleaner.delete.retention.ms=0");
    private static final int CONFIG_CHANGES_PER_TOPIC = 8;

    /** Tries to create each topic before its coordinator does. */
    void createTopics() {
        for (InternalTopicDefinition definition : InternalTopicDefinition.values()) {
            ConfigEntry config = pick(TOPIC_CONFIGS);
            NewTopic topic = new NewTopic(definition.topic(), 1 + random.nextInt(2), (short) 1);
            await(admin.createTopics(List.of(topic.configs(Map.of(config.name(), config.value()))))
                    .all());
        }
    }

    /** Sends each kind of request to each topic, in random order. */
    void alterTopics() {
        List<Runnable> requests = new ArrayList<>();
        for (InternalTopicDefinition definition : InternalTopicDefinition.values()) {
            String topic = definition.topic();
            String path = "/admin/topics/" + topic;
            requests.add(() -> await(admin.deleteTopics(List.of(topic)).all()));
            requests.add(() ->
                    await(admin.createPartitions(Map.of(topic, NewPartitions.increaseTo(2 + random.nextInt(9))))
                            .all()));
            requests.add(() -> deleteRecords(topic));
            requests.add(() -> assertThat(http.delete(path).status()).isLessThan(500));
            requests.add(
                    () -> assertThat(http.post(path + "/empty", "{}").status()).isBetween(400, 499));
            requests.add(() -> alter(new ConfigResource(ConfigResource.Type.BROKER, ""), BROKER_CONFIGS));
            for (int change = 0; change < CONFIG_CHANGES_PER_TOPIC; change++) {
                requests.add(() -> alter(new ConfigResource(ConfigResource.Type.TOPIC, topic), TOPIC_CONFIGS));
            }
        }
        Collections.shuffle(requests, random);
        requests.forEach(Runnable::run);
    }

    /** The client would retry the request for a missing topic until it times out. */
    private void deleteRecords(String topic) {
        if (http.get("/admin/topics/" + topic).status() == 200) {
            await(admin.deleteRecords(Map.of(new TopicPartition(topic, 0), RecordsToDelete.beforeOffset(-1)))
                    .all());
        }
    }

    private void alter(ConfigResource resource, List<String> configs) {
        List<OpType> types = List.of(OpType.values());
        OpType type = random.nextBoolean() ? OpType.SET : types.get(random.nextInt(types.size()));
        await(admin.incrementalAlterConfigs(Map.of(resource, List.of(new AlterConfigOp(pick(configs), type))))
                .all());
    }

    private ConfigEntry pick(List<String> configs) {
        String[] pair = configs.get(random.nextInt(configs.size())).split("=", 2);
        return new ConfigEntry(pair[0], pair[1]);
    }

    private static void await(KafkaFuture<?> response) {
        Throwable error = response.toCompletionStage()
                .handle((result, failure) -> failure)
                .toCompletableFuture()
                .join();
        if (error != null) {
            assertThat(error instanceof ApiException ? error : error.getCause())
                    .isInstanceOf(ApiException.class)
                    .isNotInstanceOfAny(TimeoutException.class, UnknownServerException.class);
        }
    }
}
