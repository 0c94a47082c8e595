package io.millrace.feature.schedules.delivery;

import io.millrace.common.TopicPartition;
import io.millrace.common.config.topic.ScheduleSettings;
import io.millrace.feature.schedules.index.ScheduledRecord;
import io.millrace.feature.schedules.timing.ScheduleHeaders;
import io.millrace.log.record.RecordHeader;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/** The headers of a record in the target topic and in the DLQ. Stateless. */
final class DeliveredHeaders {
    private static final String SCHEDULED_FOR = "scheduled-for";
    private static final String SCHEDULED_FROM = "scheduled-from";
    private static final int MAX_ERROR_CHARS = 1_000;

    private DeliveredHeaders() {}

    /** The {@code deliver-} headers are removed, so that an application can schedule a delivered record again. */
    static List<RecordHeader> forTarget(TopicPartition source, ScheduledRecord record) {
        List<RecordHeader> headers = withoutTiming(source, record);
        headers.removeIf(header -> header.key().equals(ScheduleSettings.PARTITION_HEADER));
        return headers;
    }

    private static List<RecordHeader> withoutTiming(TopicPartition source, ScheduledRecord record) {
        List<RecordHeader> headers = new ArrayList<>(record.headers());
        headers.removeIf(header -> ScheduleHeaders.isTiming(header.key())
                || header.key().equals(SCHEDULED_FOR)
                || header.key().equals(SCHEDULED_FROM));
        add(headers, SCHEDULED_FOR, record.due().dueMs());
        add(headers, SCHEDULED_FROM, source + "@" + record.due().offset());
        return headers;
    }

    /**
     * Adds the headers that the DLQs of groups use, so that the same tools can read and redrive the record. Its ID is
     * renamed, because a redrive would otherwise replace a newer record or end a repetition.
     */
    static List<RecordHeader> forDeadLetter(TopicPartition source, ScheduledRecord record, String error) {
        List<RecordHeader> headers = withoutTiming(source, record);
        headers.replaceAll(header ->
                header.key().equals("schedule-id") ? new RecordHeader("scheduled-id", header.value()) : header);
        add(headers, "__dlq.errors.topic", source.topic());
        add(headers, "__dlq.errors.partition", source.partition());
        add(headers, "__dlq.errors.offset", record.due().offset());
        add(headers, "__dlq.errors.message", "The scheduled record could not be delivered to its target topic.");
        add(headers, "dlq.reason", "undeliverable");
        add(headers, "dlq.error", error.substring(0, Math.min(error.length(), MAX_ERROR_CHARS)));
        add(headers, "dlq.timestamp", record.appendTimeMs());
        return headers;
    }

    private static void add(List<RecordHeader> headers, String name, Object value) {
        headers.add(new RecordHeader(name, ByteBuffer.wrap(value.toString().getBytes(StandardCharsets.UTF_8))));
    }
}
