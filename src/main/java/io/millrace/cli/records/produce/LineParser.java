package io.millrace.cli.records.produce;

import io.millrace.cli.records.InputPlace;
import org.apache.kafka.clients.producer.ProducerRecord;

/** Converts a line of input, or a value argument, to a record. */
@FunctionalInterface
interface LineParser {

    /** Fails the command if the line is invalid. */
    ProducerRecord<byte[], byte[]> parse(byte[] line, InputPlace place);
}
