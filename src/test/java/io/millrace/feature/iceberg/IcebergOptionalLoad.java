package io.millrace.feature.iceberg;

import io.millrace.fault.FaultCluster;
import io.millrace.fault.features.OptionalLoad;
import io.millrace.testkit.TableReader;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.producer.ProducerRecord;

/** Adds a table to the fault suite, and reads it with Apache Iceberg's library. */
public final class IcebergOptionalLoad extends OptionalLoad {
    private static final String TOPIC = "tabled";

    public IcebergOptionalLoad() {
        super(TOPIC);
    }

    @Override
    protected void createTopics(FaultCluster cluster) throws Exception {
        createTopic(
                cluster,
                TOPIC,
                Map.of("table.enable", "true", "table.max.lag.ms", "10000", "table.load.timeout.ms", "20000"));
    }

    @Override
    protected ProducerRecord<String, String> record(int partition, String value) {
        return new ProducerRecord<>(TOPIC, partition, null, value);
    }

    @Override
    protected List<String> read(FaultCluster cluster) throws Exception {
        try (TableReader reader = TableReader.start(cluster.node(1).http())) {
            return reader.values(TOPIC);
        }
    }
}
