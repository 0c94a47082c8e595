package io.millrace.cli.records.consume;

import java.io.IOException;
import java.util.Optional;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/** Decodes, filters and prints the records that {@code consume} reads. */
@FunctionalInterface
interface RecordOutput {

    /** Returns whether the record was printed. */
    boolean offer(ConsumerRecord<byte[], byte[]> record, Optional<String> transactionState) throws IOException;
}
