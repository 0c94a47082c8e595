package io.millrace.http.proxy;

import io.millrace.common.Outcome;
import io.millrace.common.config.topic.ScheduleSettings;
import io.millrace.http.ApiReply;
import io.millrace.http.ErrorFormat;
import io.millrace.http.MediaTypes;
import io.millrace.http.Problem;
import io.millrace.http.Problems;
import io.millrace.http.decoding.EncodedRecords;
import io.millrace.http.records.IncomingRecord;
import io.millrace.http.records.RecordProducer.RecordLocation;
import io.millrace.metadata.TopicRegistration;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;

/**
 * Renders the per-record results of a produce request, in order. Stateless.
 *
 * <p>A failed record has an {@code error_code} and a {@code message}, as in the Strimzi bridge. Confluent's REST proxy
 * calls the latter {@code error}, and writes inapplicable fields as null.
 */
final class ProduceReply {
    private ProduceReply() {}

    static ApiReply of(
            TopicRegistration topic,
            EncodedRecords encoded,
            List<Outcome<RecordLocation>> outcomes,
            ErrorFormat errorFormat) {
        List<IncomingRecord> records = encoded.records();
        JsonArray offsets = new JsonArray();
        for (int index = 0; index < outcomes.size(); index++) {
            JsonObject answer = toJson(outcomes.get(index), errorFormat);
            if (errorFormat == ErrorFormat.STRIMZI && answer.containsKey("message")) {
                records.get(index)
                        .partition()
                        .filter(partition -> partition >= topic.partitions().size())
                        .ifPresent(partition -> answer.put("detail", answer.getString("message"))
                                .put("message", missingPartitionMessage(topic, partition)));
            }
            offsets.add(answer);
        }
        JsonObject body = new JsonObject().put("offsets", offsets);
        if (ScheduleSettings.isEnabled(topic.overrides())) {
            body.put("schedule_topic", topic.name()); // The request may have named its target.
        }
        if (errorFormat == ErrorFormat.CONFLUENT || encoded.valueSchema().isPresent()) {
            body.put("key_schema_id", encoded.keySchema().orElse(null))
                    .put("value_schema_id", encoded.valueSchema().orElse(null));
        }
        return ApiReply.of(200, MediaTypes.KAFKA_V2, body.toBuffer());
    }

    /**
     * Returns the error that the bridge relays from its producer, which waits for the partition to appear. The broker
     * has the metadata and does not wait.
     */
    private static String missingPartitionMessage(TopicRegistration topic, int partition) {
        return "Partition " + partition + " of topic " + topic.name() + " with partition count "
                + topic.partitions().size() + " is not present in metadata after 10000 ms.";
    }

    private static JsonObject toJson(Outcome<RecordLocation> outcome, ErrorFormat errorFormat) {
        boolean everyField = errorFormat == ErrorFormat.CONFLUENT;
        if (outcome instanceof Outcome.Done<RecordLocation> done) {
            JsonObject placed = new JsonObject()
                    .put("partition", done.value().partition())
                    .put("offset", done.value().offset());
            return everyField ? placed.putNull("error_code").putNull("error") : placed;
        }
        Problem problem = Problems.of(outcome.error());
        JsonObject nowhere = everyField ? new JsonObject().putNull("partition").putNull("offset") : new JsonObject();
        return nowhere.put("error_code", problem.codeIn(errorFormat))
                .put(everyField ? "error" : "message", problem.detail());
    }
}
