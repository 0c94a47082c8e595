package io.millrace.cli.records.consume;

import io.millrace.cli.client.TopicWatch;
import io.millrace.cli.terminal.CommandFailure;
import io.millrace.common.text.EmbeddedMessage;
import java.time.Duration;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;

/** Polls a consumer, and reports the position of a record that the client cannot parse. Stateless. */
final class RecordPolls {
    private static final Duration TIMEOUT = Duration.ofMillis(200);

    private RecordPolls() {}

    /**
     * Returns only records of the watched topics, and not of later ones with their names. A consumer fetches by the topic IDs
     * in its metadata, so it suffices to verify them after each update.
     */
    static ConsumerRecords<byte[], byte[]> poll(BoundedConsumer consumer, TopicWatch topics) {
        ConsumerRecords<byte[], byte[]> records;
        try {
            records = poll(consumer);
        } catch (KafkaException failure) {
            topics.verifyIf(consumer.takeNewMetadata()); // The old offset may be out of range in a new topic.
            throw failure;
        }
        if (topics.verifyIf(consumer.takeNewMetadata())) {
            return records;
        }
        for (TopicPartition partition : records.partitions()) {
            var first = records.records(partition).get(0);
            consumer.seek(partition, first.offset());
        }
        return ConsumerRecords.empty();
    }

    static ConsumerRecords<byte[], byte[]> poll(Consumer<byte[], byte[]> consumer) {
        try {
            return consumer.poll(TIMEOUT);
        } catch (OutOfMemoryError full) {
            // Only values count toward the limit of a poll.
            throw CommandFailure.failed(
                    "The records of one poll do not fit in this command's heap. Add -X max.poll.records=1, or set a larger"
                            + " heap, such as MILLRACE_JAVA_OPTS=-Xmx2g.",
                    full);
        } catch (KafkaException failure) {
            Throwable cause = failure.getCause();
            for (TopicPartition partition : consumer.assignment()) {
                // The client names the partition only in its message.
                if (cause != null
                        && String.valueOf(failure.getMessage()).contains("next record from " + partition + ". ")) {
                    throw CommandFailure.failed(
                            "Cannot parse the stored record at offset " + consumer.position(partition) + " of "
                                    + partition + ": "
                                    + EmbeddedMessage.asSentence(String.valueOf(cause.getMessage()))
                                    + " To skip its batch, use --partition and --from with a later offset, or run"
                                    + " 'millrace group reset-offsets' for a group.",
                            failure);
                }
            }
            throw failure;
        }
    }
}
