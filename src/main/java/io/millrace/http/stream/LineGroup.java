package io.millrace.http.stream;

import io.millrace.common.Outcome;
import io.millrace.http.Problem;
import io.millrace.http.ProblemCode;
import io.millrace.http.Problems;
import io.millrace.http.json.ApiJson;
import io.millrace.http.proxy.ProduceReply;
import io.millrace.http.records.IncomingRecord;
import io.millrace.http.records.RecordProducer;
import io.millrace.http.records.RecordProducer.RecordLocation;
import io.millrace.metadata.TopicRegistration;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;

/** A group of lines that are appended together. An invalid line is represented by its error. Confined to its stream. */
final class LineGroup {
    /** The size at which a group stops growing. */
    static final int FULL_BYTES = 1 << 20;

    /** Each line's error before the append, or empty if it is valid. */
    private final List<Optional<Problem>> lines = new ArrayList<>();

    private List<IncomingRecord> records = new ArrayList<>();
    private int sizeBytes;
    private Future<List<Outcome<RecordLocation>>> placed = Future.succeededFuture(List.of());

    void add(IncomingRecord record, int lineBytes) {
        lines.add(Optional.empty());
        records.add(record);
        sizeBytes += lineBytes;
    }

    void add(Problem problem) {
        lines.add(Optional.of(problem));
        sizeBytes += problem.detail().length();
    }

    boolean isEmpty() {
        return lines.isEmpty();
    }

    boolean isFull() {
        return sizeBytes >= FULL_BYTES;
    }

    /** Appends the records. The future completes when the results are known. */
    Future<List<Outcome<RecordLocation>>> produceTo(RecordProducer producer, TopicRegistration topic) {
        placed = records.isEmpty() ? Future.succeededFuture(List.of()) : producer.produce(topic, records);
        records = List.of(); // Their bytes have been copied into batches.
        return placed;
    }

    /** Returns one result line per input line. */
    Buffer resultLines() {
        StringBuilder text = new StringBuilder(lines.size() * 40);
        Iterator<Outcome<RecordLocation>> outcomes = placed.succeeded()
                ? placed.result().iterator()
                : List.<Outcome<RecordLocation>>of().iterator();
        for (Optional<Problem> line : lines) {
            if (line.isPresent()) {
                append(text, line.get());
            } else if (outcomes.hasNext()) {
                append(text, outcomes.next());
            } else {
                append(
                        text,
                        new Problem(
                                ProblemCode.INTERNAL,
                                "Producing this record failed with an internal error. See the broker log for details."));
            }
        }
        return Buffer.buffer(text.toString().getBytes(StandardCharsets.UTF_8));
    }

    private static void append(StringBuilder text, Outcome<RecordLocation> outcome) {
        if (outcome instanceof Outcome.Done<RecordLocation> done) {
            text.append("{\"partition\":")
                    .append(done.value().partition())
                    .append(",\"offset\":")
                    .append(done.value().offset())
                    .append("}\n");
        } else {
            append(text, Problems.of(outcome.error()));
        }
    }

    private static void append(StringBuilder text, Problem problem) {
        text.append(ApiJson.text(new ProduceReply.Failed(problem.code().code(), problem.detail(), null)))
                .append('\n');
    }
}
