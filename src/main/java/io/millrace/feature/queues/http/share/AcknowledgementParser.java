package io.millrace.feature.queues.http.share;

import static io.millrace.http.BodySchema.listOf;
import static io.millrace.http.BodySchema.number;
import static io.millrace.http.BodySchema.object;
import static io.millrace.http.BodySchema.oneOf;
import static io.millrace.http.BodySchema.text;

import io.millrace.common.PartitionId;
import io.millrace.feature.queues.coordinator.Acknowledgement;
import io.millrace.feature.queues.coordinator.Acknowledgement.AcknowledgeType;
import io.millrace.feature.queues.coordinator.DeliveryFailure;
import io.millrace.http.BodySchema;
import io.millrace.http.CallerPermissions;
import io.millrace.http.JsonFields;
import io.millrace.http.ProblemCode;
import io.millrace.http.RequestRejectedException;
import io.millrace.http.RoutePermission;
import io.millrace.metadata.ClusterView;
import io.millrace.security.access.Operation;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Parses a client's share acknowledgements. Stateless. */
final class AcknowledgementParser {
    private static final long MAX_DELAY_MS = 24 * 3_600_000L;
    private static final int MAX_ACKNOWLEDGEMENTS = 10_000;

    static final BodySchema BODY = object().with(
                    "acknowledgements",
                    listOf(object().withRequired("topic", text())
                            .withRequired("partition", number())
                            .withRequired("offset", number())
                            .with("last_offset", number())
                            .withRequired("type", oneOf("accept", "release", "reject", "renew"))
                            .with("delay_ms", number())
                            .with("reason", text())));

    private AcknowledgementParser() {}

    static Map<PartitionId, List<Acknowledgement>> read(
            JsonFields body, ClusterView cluster, CallerPermissions callerPermissions) {
        List<JsonFields> all = body.objects("acknowledgements");
        body.rejectUnknownFields();
        if (all.isEmpty() || all.size() > MAX_ACKNOWLEDGEMENTS) {
            throw unprocessable(
                    "Specify 1 to " + MAX_ACKNOWLEDGEMENTS + " acknowledgements, for example"
                            + " {\"acknowledgements\":[{\"topic\":\"orders\",\"partition\":0,\"offset\":7,\"type\":\"accept\"}]}.");
        }
        Map<PartitionId, List<Acknowledgement>> said = new LinkedHashMap<>();
        for (JsonFields one : all) {
            String topic = one.requiredText("topic");
            callerPermissions.require(RoutePermission.onTopic(
                    Operation.READ,
                    topic)); // Authorize first, so that the response does not reveal whether the topic exists.
            int partition = (int) one.requiredNumber("partition", 0, Integer.MAX_VALUE);
            PartitionId place = cluster.image()
                    .topic(topic)
                    .map(known -> new PartitionId(known.id(), partition))
                    .orElseThrow(() -> new RequestRejectedException(
                            ProblemCode.TOPIC_NOT_FOUND, "Topic '" + topic + "' does not exist."));
            said.computeIfAbsent(place, unknown -> new ArrayList<>()).add(one(one));
            one.rejectUnknownFields();
        }
        said.values().forEach(AcknowledgementParser::order);
        return said;
    }

    private static Acknowledgement one(JsonFields fields) {
        long first = fields.requiredNumber("offset", 0, Long.MAX_VALUE);
        long last = fields.number("last_offset", first, Long.MAX_VALUE).orElse(first);
        String type = fields.requiredText("type");
        long delayMs = fields.number("delay_ms", 0, MAX_DELAY_MS).orElse(Acknowledgement.AS_CONFIGURED);
        String reason = fields.text("reason").orElse("");
        AcknowledgeType verdict = switch (type) {
            case "accept" -> AcknowledgeType.ACCEPT;
            case "release" -> AcknowledgeType.RELEASE;
            case "reject" -> AcknowledgeType.REJECT;
            case "renew" -> AcknowledgeType.RENEW;
            default ->
                throw unprocessable(
                        "Unknown acknowledgement type '" + type + "'. Valid values: accept, release, reject, renew.");
        };
        if (verdict != AcknowledgeType.RELEASE && delayMs != Acknowledgement.AS_CONFIGURED) {
            throw unprocessable("delay_ms is only valid for type release, not " + type + ".");
        }
        if (verdict != AcknowledgeType.REJECT && !reason.isEmpty()) {
            throw unprocessable("reason is only valid for type reject, not " + type + ".");
        }
        if (reason.length() > DeliveryFailure.MAX_ERROR_CHARS) {
            throw unprocessable("reason must not exceed " + DeliveryFailure.MAX_ERROR_CHARS + " characters.");
        }
        return new Acknowledgement(first, last, verdict, delayMs, reason);
    }

    private static void order(List<Acknowledgement> said) {
        said.sort(Comparator.comparingLong(Acknowledgement::first));
        for (int i = 1; i < said.size(); i++) {
            if (said.get(i).first() <= said.get(i - 1).last()) {
                throw unprocessable("Offset " + said.get(i).first() + " is acknowledged twice in one request.");
            }
        }
    }

    private static RequestRejectedException unprocessable(String sentence) {
        return new RequestRejectedException(ProblemCode.UNPROCESSABLE, sentence);
    }
}
