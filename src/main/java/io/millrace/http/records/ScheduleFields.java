package io.millrace.http.records;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.millrace.common.config.topic.ScheduleSettings;
import io.millrace.http.ProblemCode;
import io.millrace.http.RequestRejectedException;
import io.millrace.log.record.RecordHeader;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Turns the scheduling fields of a request's records, such as {@code deliver_at}, into the headers of a schedule topic.
 * The topic's leader validates their values. Confined to one request.
 */
public final class ScheduleFields {
    /** Each is the name of its header, with '_' for '-'. */
    public static final List<String> NAMES =
            List.of("deliver_at", "deliver_after", "deliver_every", "deliver_cron", "deliver_zone", "schedule_id");

    private boolean used;

    /** Returns whether any record had such a field. */
    public boolean isUsed() {
        return used;
    }

    /** Returns the header for the parser's current value, or empty if that is null. */
    Optional<RecordHeader> read(JsonParser parser, String field) throws IOException {
        JsonToken token = parser.currentToken();
        if (token == JsonToken.VALUE_NULL) {
            return Optional.empty();
        }
        if (token != JsonToken.VALUE_STRING && !token.isNumeric()) {
            throw new RequestRejectedException(
                    ProblemCode.BAD_RECORD, "The field " + field + " must be a string or a number.");
        }
        used = true;
        return Optional.of(new RecordHeader(
                field.replace('_', '-'), ByteBuffer.wrap(parser.getText().getBytes(StandardCharsets.UTF_8))));
    }

    /** Readdresses a record that names a partition of the target to a schedule topic with this many partitions. */
    public static IncomingRecord viaScheduleTopic(IncomingRecord record, int schedulePartitions) {
        if (record.partition().isEmpty()) {
            return record;
        }
        int target = record.partition().get();
        List<RecordHeader> headers = new ArrayList<>(record.headers());
        headers.add(new RecordHeader(
                ScheduleSettings.PARTITION_HEADER, StandardCharsets.UTF_8.encode(Integer.toString(target))));
        return new IncomingRecord(
                Optional.of(target % schedulePartitions), record.timestampMs(), record.key(), record.value(), headers);
    }
}
