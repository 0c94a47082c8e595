package io.millrace.http.app;

import io.millrace.common.OperationError;
import io.millrace.common.Outcome;
import io.millrace.common.text.EmbeddedMessage;
import io.millrace.http.ApiReply;
import io.millrace.http.Problem;
import io.millrace.http.ProblemCode;
import io.millrace.http.Problems;
import io.millrace.http.app.ProduceShapes.PartialBatch;
import io.millrace.http.app.ProduceShapes.ProducedRecord;
import io.millrace.http.json.ApiJson;
import io.millrace.http.records.RecordProducer.RecordLocation;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Chooses the response to a produce request: 200 if all records are stored, 4xx if none is, and otherwise 5xx. Stateless. */
final class ProduceStatus {
    private static final int SERVER_ERROR = 500;

    private ProduceStatus() {}

    /** Returns the response. {@code success} creates its body if all records are stored. */
    static ApiReply reply(List<Outcome<RecordLocation>> outcomes, Function<List<ProducedRecord>, Object> success) {
        List<Problem> problems = outcomes.stream()
                .filter(Outcome.Refused.class::isInstance)
                .map(outcome -> problemOf(outcome.error()))
                .toList();
        if (problems.isEmpty()) {
            return ApiReply.ok(
                    success.apply(outcomes.stream().map(ProduceStatus::location).toList()));
        }
        Problem worst = Collections.max(
                problems, Comparator.comparingInt(problem -> problem.code().status()));
        if (problems.size() == outcomes.size() && worst.code().status() < SERVER_ERROR) {
            return worst.toReply();
        }
        List<@Nullable ProducedRecord> offsets = new ArrayList<>();
        outcomes.forEach(outcome -> offsets.add(outcome instanceof Outcome.Done ? location(outcome) : null));
        return new Problem(
                        worst.code() == ProblemCode.DISK_FULL ? ProblemCode.DISK_FULL : ProblemCode.NOT_ACKNOWLEDGED,
                        "%s of %s records were not acknowledged: %s A retry can store records twice, unless every attempt has the same Idempotency-Key."
                                .formatted(
                                        problems.size(), outcomes.size(), EmbeddedMessage.asSentence(worst.detail())))
                .toReplyWith(ApiJson.write(new PartialBatch(offsets)));
    }

    private static ProducedRecord location(Outcome<RecordLocation> outcome) {
        RecordLocation location = outcome.orElseThrow();
        return new ProducedRecord(location.partition(), location.offset());
    }

    private static Problem problemOf(OperationError error) {
        return switch (error.reason()) {
            case OUT_OF_ORDER_SEQUENCE, INVALID_PRODUCER_EPOCH ->
                new Problem(
                        ProblemCode.IDEMPOTENCY_KEY_IN_USE,
                        "Another request has stored a different batch with this Idempotency-Key. Either it ran at the same"
                                + " time, or the topic's max.message.bytes or schema has changed since. Check the topic"
                                + " before you send the records with a new key.");
            // The topic existed when the request began, so the leader may only be behind.
            case UNKNOWN_TOPIC_OR_PARTITION, UNKNOWN_TOPIC_ID -> new Problem(ProblemCode.NO_LEADER, error.message());
            default -> Problems.of(error);
        };
    }
}
