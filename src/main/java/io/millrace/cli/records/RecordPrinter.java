package io.millrace.cli.records;

import java.io.IOException;
import java.util.Optional;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/** Writes one record as one line. */
interface RecordPrinter {
    /** Prints a record, with the state of its transaction if it is not committed. */
    void print(ConsumerRecord<byte[], byte[]> record, Optional<String> transactionState) throws IOException;
}
