package io.millrace.feature.queues.dlq;

import io.millrace.common.TopicId;
import io.millrace.common.TopicPartition;
import io.millrace.log.record.RecordHeader;
import io.millrace.log.record.delay.DelayHeaders;
import io.millrace.metadata.ClusterImage;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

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
    private static final String PARTITION = "__dlq.errors.partition";
    private static final String OFFSET = "__dlq.errors.offset";
    private static final String GROUP = "__dlq.errors.group";
    private static final String DELIVERIES = "__dlq.errors.delivery.count";
    private static final String MESSAGE = "__dlq.errors.message";
    private static final String REASON = "dlq.reason";
    private static final String ERROR = "dlq.error";
    private static final String MEMBER = "dlq.member";
    private static final String TIMESTAMP = "dlq.timestamp";
    private static final String REDRIVES = "dlq.redrives";
    private static final String TOPIC_ID = "dlq.topic.id";
    private static final int MAX_DIGITS = 18;

    private DeadLetterHeaders() {}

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
            int redrives) {
        /**
         * Returns these headers with the present name of the source topic, which may have been restored under another one. They
         * share equal values with those of the previous record, which makes thousands of them smaller and faster to compare.
         */
        public Parsed following(ClusterImage image, Parsed previous) {
            TopicPartition now = sourceId.flatMap(image::topic)
                    .map(topic -> new TopicPartition(topic.name(), source.partition()))
                    .orElse(source);
            return new Parsed(
                    originalHeaders,
                    shared(now, previous.source),
                    shared(sourceId, previous.sourceId),
                    offset,
                    shared(groupId, previous.groupId),
                    deliveries,
                    shared(message, previous.message),
                    shared(reason, previous.reason),
                    shared(error, previous.error),
                    shared(member, previous.member),
                    timestampMs,
                    redrives);
        }

        private static <T> T shared(T value, T previous) {
            return value.equals(previous) ? previous : value;
        }
    }

    /**
     * Parses the headers, or returns empty if they are not those of a DLQ record. If the record was sent to a DLQ more
     * than once, the latest headers apply.
     */
    public static Optional<Parsed> read(List<RecordHeader> headers) {
        int begin = lastStart(headers);
        if (begin < 0) {
            return Optional.empty();
        }
        Map<String, @Nullable ByteBuffer> values = new HashMap<>();
        for (int index = begin; index < headers.size(); index++) {
            values.put(headers.get(index).key(), headers.get(index).value());
        }
        long partition = number(values, PARTITION, -1);
        long offset = number(values, OFFSET, -1);
        if (partition < 0 || offset < 0) {
            return Optional.empty();
        }
        return Optional.of(new Parsed(
                List.copyOf(headers.subList(0, begin)),
                new TopicPartition(text(values, TOPIC), (int) partition),
                TopicId.parse(text(values, TOPIC_ID)),
                offset,
                text(values, GROUP),
                (int) number(values, DELIVERIES, 0),
                text(values, MESSAGE),
                text(values, REASON),
                text(values, ERROR),
                text(values, MEMBER),
                number(values, TIMESTAMP, -1),
                (int) number(values, REDRIVES, 0)));
    }

    /** Returns the headers without those of the source record. */
    public static List<RecordHeader> withoutOriginal(List<RecordHeader> headers) {
        int begin = lastStart(headers);
        return begin < 0 ? List.of() : headers.subList(begin, headers.size());
    }

    private static int lastStart(List<RecordHeader> headers) {
        int begin = headers.size() - 1;
        while (begin >= 0 && !headers.get(begin).key().equals(TOPIC)) {
            begin--;
        }
        return begin;
    }

    private static String text(Map<String, @Nullable ByteBuffer> values, String key) {
        ByteBuffer value = values.get(key);
        if (value == null) {
            return "";
        }
        byte[] bytes = new byte[value.remaining()];
        value.get(value.position(), bytes);
        return new String(bytes, StandardCharsets.UTF_8);
    }

    private static long number(Map<String, @Nullable ByteBuffer> values, String key, long otherwise) {
        ByteBuffer digits = values.get(key);
        if (digits == null || !digits.hasRemaining() || digits.remaining() > MAX_DIGITS) {
            return otherwise;
        }
        long number = 0;
        for (int at = digits.position(); at < digits.limit(); at++) {
            int digit = digits.get(at) - '0';
            if (digit < 0 || digit > 9) {
                return otherwise;
            }
            number = 10 * number + digit;
        }
        return number;
    }
}
