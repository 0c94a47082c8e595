package io.millrace.cli.records.consume;

import java.io.IOException;
import java.util.Optional;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/** Writes one record as one line. */
interface RecordPrinter {
    /** Prints a record, with the state of its transaction if it is not committed. */
    void print(ConsumerRecord<byte[], byte[]> record, Optional<String> transactionState) throws IOException;

    /** Prints the decoded form of a record. It has the stored key or value itself if that has not been decoded. */
    default void printDecoded(
            ConsumerRecord<byte[], byte[]> stored,
            ConsumerRecord<byte[], byte[]> decoded,
            Optional<String> transactionState)
            throws IOException {
        print(decoded, transactionState);
    }
}
