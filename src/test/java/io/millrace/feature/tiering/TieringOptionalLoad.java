package io.millrace.feature.tiering;

import io.millrace.fault.FaultCluster;
import io.millrace.fault.features.OptionalLoad;
import io.millrace.testkit.StoreServer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;

/** Adds a tiered topic to the fault suite, whose older records can be read only from the object store. */
public final class TieringOptionalLoad extends OptionalLoad {
    private static final String TOPIC = "tiered";
    private static final String PADDING = "x".repeat(8_000);

    private final List<Runnable> stopActions = new ArrayList<>();

    public TieringOptionalLoad() {
        super(TOPIC);
    }

    @Override
    public Map<String, String> prepare(Path home, String host) throws IOException {
        StoreServer store = new StoreServer(home.resolve("store"));
        stopActions.add(store::close);
        store.start();
        FaultyStore proxy = new FaultyStore(store.port(), host);
        stopActions.add(0, proxy::close);
        Map<String, String> configs = new HashMap<>(StoreServer.settings(proxy.url()));
        configs.put("remote.log.manager.task.interval.ms", "2000");
        configs.put("log.retention.check.interval.ms", "5000");
        configs.put("remote.cache.bytes", "67108864");
        return configs;
    }

    @Override
    protected void createTopics(FaultCluster cluster) throws Exception {
        createTopic(
                cluster,
                TOPIC,
                Map.of("remote.storage.enable", "true", "local.retention.bytes", "1", "segment.ms", "15000"));
    }

    @Override
    protected ProducerRecord<String, String> record(int partition, String value) {
        return new ProducerRecord<>(TOPIC, partition, PADDING, value);
    }

    @Override
    protected boolean isExercised(FaultCluster cluster) throws Exception {
        TopicPartition first = new TopicPartition(TOPIC, 0);
        try (Admin admin = cluster.admin()) {
            var localStart = admin.listOffsets(Map.of(first, OffsetSpec.earliestLocal()));
            return localStart.partitionResult(first).get().offset() > 0;
        }
    }

    @Override
    public void close() {
        super.close();
        stopActions.forEach(Runnable::run);
    }
}
