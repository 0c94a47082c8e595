package io.millrace.model.disk;

import io.millrace.model.cluster.Life;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;

/** One partition on the small disk, and the reason why its records are there. Immutable. */
record StoredTopic(String name, Reason reason, int segments, int recordsPerSegment) {
    static final int RECORD_BYTES = 64 << 10;

    enum Reason {
        /** Its retention is unlimited. */
        RETAINED,
        /** Its records have expired, but a group has not read them. */
        HELD,
        /** It is deleted. */
        RESTORABLE
    }

    long segmentBytes() {
        return (long) recordsPerSegment * RECORD_BYTES;
    }

    long bytes() {
        return segments * segmentBytes();
    }

    void store(Life life, Admin admin, KafkaProducer<byte[], byte[]> producer) throws Exception {
        Map<String, String> configs = new HashMap<>(Map.of(
                "internal.segment.bytes",
                Long.toString(segmentBytes() + 4096),
                "segment.index.bytes",
                "1024",
                "retention.ms",
                "-1"));
        if (reason == Reason.HELD) {
            configs.putAll(Map.of("retention.ms", "1", "retention.hold.groups", life.topic() + "-absent"));
        }
        admin.createTopics(List.of(new NewTopic(name, 1, (short) 1).configs(configs)))
                .all()
                .get();
        for (int left = segments * recordsPerSegment; left > 0; left--) {
            producer.send(new ProducerRecord<>(name, new byte[RECORD_BYTES])).get();
        }
        if (reason == Reason.RESTORABLE) {
            admin.deleteTopics(List.of(name)).all().get();
        }
    }

    /** Returns the size of the records before the log start offset. */
    long bytesGivenUp(Admin admin) throws Exception {
        TopicPartition partition = new TopicPartition(name, 0);
        return RECORD_BYTES
                * admin.listOffsets(Map.of(partition, OffsetSpec.earliest()))
                        .partitionResult(partition)
                        .get()
                        .offset();
    }
}
