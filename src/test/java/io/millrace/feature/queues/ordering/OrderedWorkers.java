package io.millrace.feature.queues.ordering;

import io.millrace.testkit.Await;
import io.millrace.testkit.Clients;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.function.Function;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ListShareGroupOffsetsSpec;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.common.config.ConfigResource;

/** Threads with one {@link KafkaShareConsumer} each. The group and its topic have the same name. Owned by one test. */
public final class OrderedWorkers implements AutoCloseable {
    private final String group;
    private final Admin admin;
    private final List<CompletableFuture<Void>> workers = new ArrayList<>();
    private volatile boolean closed;

    OrderedWorkers(
            String bootstrap, String group, int count, Function<ConsumerRecord<String, String>, AcknowledgeType> work) {
        this.group = group;
        this.admin = Clients.admin(bootstrap);
        for (int worker = 0; worker < count; worker++) {
            workers.add(CompletableFuture.runAsync(() -> consume(bootstrap, work), task -> new Thread(task).start()));
        }
    }

    /** Orders a group by key, starts it at the earliest offset, and applies the overrides. */
    public static void configure(String bootstrap, String group, Map<String, String> overrides)
            throws InterruptedException, ExecutionException {
        Map<String, String> configs =
                new HashMap<>(Map.of("share.ordering", "key", "share.auto.offset.reset", "earliest"));
        configs.putAll(overrides);
        List<AlterConfigOp> changes = configs.entrySet().stream()
                .map(config -> new AlterConfigOp(
                        new ConfigEntry(config.getKey(), config.getValue()), AlterConfigOp.OpType.SET))
                .toList();
        try (Admin admin = Clients.admin(bootstrap)) {
            admin.incrementalAlterConfigs(Map.of(new ConfigResource(ConfigResource.Type.GROUP, group), changes))
                    .all()
                    .get();
        }
    }

    private void consume(String bootstrap, Function<ConsumerRecord<String, String>, AcknowledgeType> work) {
        try (KafkaShareConsumer<String, String> consumer =
                Clients.shareConsumer(bootstrap, Map.of("group.id", group, "share.acknowledgement.mode", "explicit"))) {
            consumer.subscribe(List.of(group));
            while (!closed) {
                consumer.poll(Duration.ofMillis(200))
                        .forEach(record -> consumer.acknowledge(record, work.apply(record)));
            }
        }
    }

    void awaitAssignments() {
        await(
                "every worker has an assignment",
                () -> admin.describeShareGroups(List.of(group)).all().get().values().stream()
                                .flatMap(described -> described.members().stream())
                                .filter(member ->
                                        !member.assignment().topicPartitions().isEmpty())
                                .count()
                        == workers.size());
    }

    /** Waits until every record has arrived, and the broker has persisted that all are completed. */
    void awaitCompletion(KeySequences sequences) {
        await("every record arrives", () -> sequences.receivedCount() == sequences.createdCount());
        await(
                "the lag is 0",
                () -> admin
                        .listShareGroupOffsets(Map.of(group, new ListShareGroupOffsetsSpec()))
                        .partitionsToOffsetInfo(group)
                        .get()
                        .values()
                        .stream()
                        .allMatch(offset -> offset.lag().equals(Optional.of(0L))));
    }

    /** Waits for a condition, or throws the failure of a worker. */
    void await(String what, Callable<Boolean> condition) {
        Await.until(
                what,
                Duration.ofMinutes(4),
                () -> workers.stream().anyMatch(CompletableFuture::isDone) || condition.call());
        workers.stream().filter(CompletableFuture::isDone).forEach(CompletableFuture::join);
    }

    @Override
    public void close() {
        closed = true;
        admin.close();
        CompletableFuture.allOf(workers.toArray(CompletableFuture<?>[]::new)).join();
    }
}
