package io.millrace.cli.records.produce;

import io.millrace.cli.records.RecordSerdes;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.header.Header;

/** What the command line of {@code produce} gives for every record, and how keys and values are serialized. */
record RecordTemplate(
        String topic,
        Optional<String> key,
        Optional<Integer> partition,
        Optional<Long> timestampMs,
        List<Header> headers,
        RecordSerdes.Encoder encoder) {}
