package io.millrace.feature.testing.await;

import io.millrace.common.TopicId;
import io.millrace.common.text.Amounts;
import io.millrace.common.text.EmbeddedMessage;
import io.millrace.common.text.OneLine;
import io.millrace.feature.HttpContext;
import io.millrace.feature.testing.common.Observation;
import io.millrace.filter.RecordFilter;
import io.millrace.http.AsyncLoop;
import io.millrace.http.ProblemCode;
import io.millrace.http.Problems;
import io.millrace.http.RequestRejectedException;
import io.millrace.http.cluster.InMemoryFetchResult;
import io.millrace.http.cluster.SequentialReads;
import io.millrace.http.decoding.DecodedRecord;
import io.millrace.http.decoding.PayloadDecoder;
import io.millrace.http.decoding.SchemaNotLoadedException;
import io.millrace.http.records.FetchedRecordExtractor;
import io.millrace.http.records.OutgoingRecord;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.TopicRegistration;
import io.millrace.partition.service.FetchIsolation;
import io.millrace.partition.service.OffsetService.OffsetQuery;
import io.millrace.partition.service.PartitionRef;
import io.vertx.core.Future;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Collects the committed records of a topic that match. Each check continues where the last one ended, and reads up to
 * the end, so that a duplicate is found too. Confined to its request, which alternates between an event loop and a
 * worker.
 */
public final class RecordScan implements AutoCloseable {
    private static final FetchIsolation COMMITTED = FetchIsolation.LAST_STABLE_OFFSET;
    private static final int RECORD_OVERHEAD_BYTES = 200;
    private static final int PREVIEW_BYTES = 200;

    private final HttpContext http;
    private final String name;
    private final RecordWait wait;
    private final RecordFilter filter;
    private final PayloadDecoder decoder;
    private final Map<Integer, Long> positions = new HashMap<>();
    private final List<OutgoingRecord> matches = new ArrayList<>();
    private TopicId topicId = TopicId.ZERO;
    private long examined;
    private long reservedBytes;
    private String lastMismatch = "";

    /** The last mismatch in the current fetch. Only this one is formatted, because that costs more than a comparison. */
    private @Nullable DecodedRecord pendingMismatch;

    private boolean hasOpenTransaction;

    public RecordScan(HttpContext http, String name, RecordWait wait, RecordFilter filter, PayloadDecoder decoder) {
        this.http = http;
        this.name = name;
        this.wait = wait;
        this.filter = filter;
        this.decoder = decoder;
    }

    public Future<Observation> check() {
        ClusterImage image = http.services().cluster().image();
        TopicRegistration topic = image.topic(name)
                .orElseThrow(() -> new RequestRejectedException(
                        ProblemCode.TOPIC_NOT_FOUND, "Topic '" + name + "' does not exist."));
        if (!topic.id().equals(topicId)) {
            close();
            topicId = topic.id();
        }
        hasOpenTransaction = false;
        return AsyncLoop.forEach(
                        topic.partitions(),
                        partition -> scan(new PartitionRef(topic.id(), name, partition.partition(), -1)))
                .map(done -> {
                    boolean met = matches.size() >= wait.wanted();
                    if (met) {
                        rejectUnknownFields();
                    }
                    return new Observation(met, summary());
                });
    }

    /** A misspelled field matches no record, or excludes none, so a test could pass whatever the records contain. */
    private void rejectUnknownFields() {
        Optional<String> error = filter.missingField()
                .map(missing ->
                        EmbeddedMessage.asSentence(missing) + " If the field is optional, test it first with has().")
                .or(this::misspelledField);
        if (error.isPresent()) {
            throw new RequestRejectedException(ProblemCode.BAD_FILTER, error.get());
        }
    }

    private Optional<String> misspelledField() {
        return filter.unseenFields().stream()
                .flatMap(unseen -> unseen.intendedName().stream()
                        .map(intended -> noRecordHad(unseen) + " Did you mean " + intended
                                + "? If the name is correct, test it with the operator 'in' instead of has()."))
                .findFirst();
    }

    private static String noRecordHad(RecordFilter.OptionalField unseen) {
        return "No record had the field " + String.join(".", unseen.field()) + ".";
    }

    /** Returns the matches by partition and offset. */
    public List<OutgoingRecord> matches() {
        return matches.stream()
                .sorted(Comparator.comparingInt(OutgoingRecord::partition))
                .toList();
    }

    private Future<?> scan(PartitionRef partition) {
        Future<Long> start = offset(partition, new OffsetQuery.Earliest());
        Future<Long> highWatermark = offset(partition, new OffsetQuery.Latest(FetchIsolation.HIGH_WATERMARK));
        return Future.all(start, highWatermark)
                .compose(known -> offset(partition, new OffsetQuery.Latest(COMMITTED)))
                .compose(end -> {
                    hasOpenTransaction |= end < highWatermark.result();
                    long from = positions.merge(partition.partition(), start.result(), Math::max);
                    return new SequentialReads(http.reads(), http.offsets())
                            .scan(
                                    partition,
                                    from,
                                    end,
                                    COMMITTED,
                                    (offset, found) -> examine(partition.partition(), found));
                });
    }

    private Future<Long> offset(PartitionRef partition, OffsetQuery query) {
        return http.offsets().find(partition, query).map(Problems::valueOf);
    }

    private Future<Long> examine(int partition, InMemoryFetchResult found) {
        return http.scanWorkers()
                .executeBlocking(
                        () -> {
                            FetchedRecordExtractor records = new FetchedRecordExtractor(
                                    name, partition, positions.getOrDefault(partition, 0L), found);
                            records.forEach(record -> {
                                examine(record);
                                return true;
                            });
                            describeMismatch();
                            return positions.merge(partition, records.nextOffset(), Math::max);
                        },
                        false)
                .recover(failure -> failure instanceof SchemaNotLoadedException missing
                        ? decoder.fetch(missing.tag()).compose(loaded -> examine(partition, found))
                        : Future.failedFuture(failure));
    }

    private void examine(OutgoingRecord record) {
        DecodedRecord decoded = DecodedRecord.orSchemaNeeded(record, decoder);
        if (wait.matchesText(decoded) && filter.test(decoded) == RecordFilter.Verdict.ACCEPTED) {
            keep(record);
        } else {
            pendingMismatch = decoded;
        }
        examined++;
        positions.put(record.partition(), record.offset() + 1);
    }

    private void describeMismatch() {
        DecodedRecord record = pendingMismatch;
        if (record != null) {
            lastMismatch = " The last one that did not match is at offset " + record.offset() + " of partition "
                    + record.partition() + ", with key " + preview(record.key()) + " and value "
                    + preview(record.value()) + ".";
            pendingMismatch = null;
        }
    }

    private void keep(OutgoingRecord record) {
        // The response takes about three more copies.
        long bytes = RECORD_OVERHEAD_BYTES + 4 * record.sizeBytes();
        if (matches.size() == RecordWait.MAX_RECORDS || !http.memory().tryReserve(bytes)) {
            throw new RequestRejectedException(
                    ProblemCode.REPLY_TOO_LARGE,
                    "The matching records of topic '" + name + "' exceed " + RecordWait.MAX_RECORDS
                            + " records or http.max.buffered.bytes. Wait for fewer, for example by their key.");
        }
        reservedBytes += bytes;
        matches.add(record);
    }

    private String summary() {
        return "The topic has " + Amounts.count(examined, "committed record") + ", of which " + matches.size()
                + " matched." + lastMismatch
                + (hasOpenTransaction ? " An open transaction hides further records." : "")
                + filter.missingField()
                        .or(this::misspelledField)
                        .or(filter::firstFailure)
                        .or(() -> filter.unseenFields().stream()
                                .filter(unseen -> examined > 0)
                                .map(RecordScan::noRecordHad)
                                .findFirst())
                        .map(problem -> " Filter: " + EmbeddedMessage.asSentence(problem))
                        .orElse("");
    }

    private static String preview(@Nullable ByteBuffer payload) {
        if (payload == null) {
            return "null";
        }
        int length = Math.min(PREVIEW_BYTES, payload.remaining());
        return "'"
                + OneLine.of(StandardCharsets.UTF_8
                        .decode(payload.slice(payload.position(), length))
                        .toString()) + (length < payload.remaining() ? "...'" : "'");
    }

    /** Discards what has been read, and releases its memory. */
    @Override
    public void close() {
        http.memory().release(reservedBytes);
        reservedBytes = 0;
        examined = 0;
        lastMismatch = "";
        pendingMismatch = null;
        matches.clear();
        positions.clear();
    }
}
