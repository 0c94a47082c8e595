package io.millrace.fault.churn;

import java.util.List;
import java.util.stream.IntStream;
import org.apache.kafka.common.Uuid;

/** A topic from its creation to its deletion. A topic that is created again under the same name is another incarnation. */
record Incarnation(ChurnTopic topic, Uuid id, Attempt creation, Attempt deletion, List<PartitionLedger> partitions) {
    Incarnation(ChurnTopic topic, Uuid id, Attempt creation) {
        this(
                topic,
                id,
                creation,
                new Attempt(),
                IntStream.range(0, topic.partitions())
                        .mapToObj(partition -> new PartitionLedger(topic, partition))
                        .toList());
    }
}
