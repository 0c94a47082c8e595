package io.millrace.feature.schedules.http;

import io.millrace.feature.schedules.http.ScheduleJson.PendingRecord;
import io.millrace.feature.schedules.index.ScheduledRecord;
import io.millrace.feature.schedules.timing.Instruction;
import io.millrace.feature.schedules.timing.InstructionParser;
import io.millrace.feature.schedules.timing.Repetition;
import io.millrace.feature.schedules.timing.ScheduleHeaders;
import io.millrace.filter.CandidateRecord;
import io.millrace.filter.PayloadFormat;
import io.millrace.filter.Payloads;
import io.millrace.filter.RecordFilter;
import io.millrace.filter.TextFilter;
import io.millrace.http.ApiRequest;
import io.millrace.http.decoding.DecodedRecord;
import io.millrace.http.decoding.PayloadDecoder;
import io.millrace.http.masking.RecordMask;
import io.millrace.log.record.RecordHeader;
import io.vertx.core.Future;
import io.vertx.core.WorkerExecutor;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Decodes, masks and searches pending records for one request. The mask is applied first, so that a search cannot probe a
 * masked field. Confined to one worker at a time.
 */
final class PendingPreviews {
    private static final int MAX_PREVIEW_BYTES = 512;

    private final PayloadDecoder decoder;
    private final RecordMask mask;
    private final WorkerExecutor workers;
    private final Optional<TextFilter> search;
    private final boolean withContent;
    private final boolean byId;

    private record Stored(
            int partition,
            long offset,
            long timestampMs,
            @Nullable ByteBuffer key,
            @Nullable ByteBuffer value,
            List<RecordHeader> headers)
            implements CandidateRecord {
        Stored(int partition, ScheduledRecord record) {
            this(
                    partition,
                    record.due().offset(),
                    record.appendTimeMs(),
                    record.key(),
                    record.value(),
                    record.headers());
        }
    }

    PendingPreviews(ApiRequest request, PayloadDecoder decoder, RecordMask mask, WorkerExecutor workers) {
        this.decoder = decoder;
        this.mask = mask;
        this.workers = workers;
        this.search = search(request).map(text -> new TextFilter(TextFilter.Part.TEXT, text));
        this.withContent = request.queryFlag("content");
        this.byId = request.queryParameter("id").isPresent();
    }

    static Optional<String> search(ApiRequest request) {
        return request.queryParameter("search").filter(text -> !text.isEmpty());
    }

    /** Returns the records that match. */
    Future<List<PendingRecord>> of(int partition, List<ScheduledRecord> records) {
        Future<Void> schemas = withContent || search.isPresent()
                ? decoder.fetchFor(records.stream()
                        .map(record -> new Stored(partition, record))
                        .toList())
                : Future.succeededFuture();
        return schemas.compose(fetched -> workers.executeBlocking(
                () -> records.stream()
                        .flatMap(record -> describe(partition, record).stream())
                        .toList(),
                false));
    }

    private Optional<PendingRecord> describe(int partition, ScheduledRecord record) {
        CandidateRecord shown = mask.apply(new DecodedRecord(new Stored(partition, record), decoder));
        Optional<Instruction.Deliver> instruction =
                record.instruction(new InstructionParser()).fold(Optional::of, invalid -> Optional.empty());
        List<String> masked = shown.headers().stream()
                .filter(header -> mask.hidesFields() && !record.headers().contains(header))
                .map(RecordHeader::key)
                .toList();
        boolean hidesId = masked.contains(ScheduleHeaders.ID);
        if ((byId && hidesId)
                || search.filter(filter -> filter.test(shown) != RecordFilter.Verdict.ACCEPTED)
                        .isPresent()) {
            return Optional.empty();
        }
        return Optional.of(new PendingRecord(
                partition,
                shown.offset(),
                record.due().dueMs(),
                hidesId ? null : instruction.flatMap(Instruction.Deliver::id).orElse(null),
                masked.stream().anyMatch(ScheduleHeaders::isTiming)
                        ? null
                        : instruction
                                .flatMap(Instruction.Deliver::repetition)
                                .map(Repetition::describe)
                                .orElse(null),
                withContent ? preview(shown.key()) : null,
                withContent ? preview(shown.value()) : null));
    }

    private static PendingRecord.Preview preview(@Nullable ByteBuffer payload) {
        PayloadFormat format = PayloadFormat.of(payload);
        return new PendingRecord.Preview(
                format.lowerName(),
                Payloads.text(payload, format, MAX_PREVIEW_BYTES),
                payload != null && payload.remaining() > MAX_PREVIEW_BYTES);
    }
}
