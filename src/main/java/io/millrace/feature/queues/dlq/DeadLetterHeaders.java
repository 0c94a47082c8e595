package io.millrace.feature.queues.dlq;

import io.millrace.common.TopicId;
import io.millrace.common.TopicPartition;
import io.millrace.log.record.RecordHeader;
import io.millrace.log.record.delay.DelayHeaders;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Reads and writes the headers of DLQ records: first the unchanged source headers, then Kafka's six, then Millrace's
 * own. All added values are text. Stateless.
 *
 * <pre>
 *  __dlq.errors.topic, .partition, .offset   the source record    dlq.reason      a machine-readable label
 *  __dlq.errors.group                        the group ID         dlq.error       the consumer's error text
 *  __dlq.errors.delivery.count               the delivery count   dlq.member      the last consumer
 *  __dlq.errors.message                      a readable reason    dlq.timestamp   the source timestamp, in ms
 *                                                                 dlq.redrives    the number of earlier redrives
 *                                                                 dlq.topic.id    the storage ID of the source topic
 * </pre>
 */
public final class DeadLetterHeaders {
    public static final String TOPIC = DelayHeaders.DLQ_TOPIC;
    static final String PARTITION = "__dlq.errors.partition";
    static final String OFFSET = "__dlq.errors.offset";
    static final String GROUP = "__dlq.errors.group";
    static final String DELIVERIES = "__dlq.errors.delivery.count";
    static final String MESSAGE = "__dlq.errors.message";
    static final String REASON = "dlq.reason";
    static final String ERROR = "dlq.error";
    static final String MEMBER = "dlq.member";
    static final String TIMESTAMP = "dlq.timestamp";
    static final String REDRIVES = "dlq.redrives";
    static final String TOPIC_ID = "dlq.topic.id";

    /** An upper bound on the record framing plus these headers, excluding the error text. */
    private static final int OVERHEAD_BYTES = 1_000;

    private DeadLetterHeaders() {}

    /** Returns an upper bound on what a DLQ record with this error adds to the size of its original. */
    public static long maxAddedBytes(String error) {
        return OVERHEAD_BYTES + 3L * error.length();
    }

    static List<RecordHeader> write(List<RecordHeader> own, DeadLetterMetadata of, long offset, long timestampMs) {
        List<RecordHeader> headers = new ArrayList<>(own);
        add(headers, TOPIC, of.source().topic());
        add(headers, PARTITION, Integer.toString(of.source().partition()));
        add(headers, OFFSET, Long.toString(offset));
        add(headers, GROUP, of.groupId());
        add(headers, DELIVERIES, Integer.toString(of.deliveries()));
        add(headers, MESSAGE, of.reason().message());
        add(headers, REASON, of.reason().label());
        if (!of.error().isEmpty()) {
            add(headers, ERROR, of.error());
        }
        if (!of.member().isEmpty()) {
            add(headers, MEMBER, of.member());
        }
        add(headers, TIMESTAMP, Long.toString(timestampMs));
        add(headers, TOPIC_ID, of.sourceId().toString());
        if (of.redrives() > 0) {
            add(headers, REDRIVES, Integer.toString(of.redrives()));
        }
        return headers;
    }

    private static void add(List<RecordHeader> headers, String key, String value) {
        headers.add(new RecordHeader(key, ByteBuffer.wrap(value.getBytes(StandardCharsets.UTF_8))));
    }

    /**
     * The parsed headers of a DLQ record written by Millrace or Kafka. Immutable.
     *
     * @param originalHeaders the headers of the source record
     * @param sourceId empty in DLQ records written by Kafka or an earlier version
     * @param timestampMs the source record's timestamp; -1 if absent
     * @param reason empty in DLQ records written by Kafka
     */
    public record Parsed(
            List<RecordHeader> originalHeaders,
            TopicPartition source,
            Optional<TopicId> sourceId,
            long offset,
            String groupId,
            int deliveries,
            String message,
            String reason,
            String error,
            String member,
            long timestampMs,
            int redrives) {}

    /**
     * Parses the headers, or returns empty if they are not those of a DLQ record. If the record was sent to a DLQ more
     * than once, the latest headers apply.
     */
    public static Optional<Parsed> read(List<RecordHeader> headers) {
        return new DeadLetterHeaderParser(id -> Optional.empty()).parse(headers);
    }

    /** Returns the headers without those of the source record. */
    public static List<RecordHeader> withoutOriginal(List<RecordHeader> headers) {
        int begin = lastStart(headers);
        return begin < 0 ? List.of() : headers.subList(begin, headers.size());
    }

    static int lastStart(List<RecordHeader> headers) {
        int begin = headers.size() - 1;
        while (begin >= 0 && !headers.get(begin).key().equals(TOPIC)) {
            begin--;
        }
        return begin;
    }
}
