package io.millrace.kafka.api.admin;

import io.millrace.common.Outcome;
import io.millrace.kafka.api.ApiHandler;
import io.millrace.kafka.api.ErrorCodes;
import io.millrace.kafka.api.RequestContext;
import io.millrace.metadata.MetadataChange.PartitionChanged;
import io.millrace.metadata.controller.ElectLeader;
import io.millrace.metadata.controller.ElectLeader.Kind;
import io.millrace.metadata.service.PartitionAdminService;
import io.millrace.metadata.service.PartitionAdminService.Election;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.message.ElectLeadersRequestData;
import org.apache.kafka.common.message.ElectLeadersRequestData.TopicPartitions;
import org.apache.kafka.common.message.ElectLeadersResponseData;
import org.apache.kafka.common.message.ElectLeadersResponseData.PartitionResult;
import org.apache.kafka.common.message.ElectLeadersResponseData.ReplicaElectionResult;
import org.apache.kafka.common.protocol.Errors;

/**
 * ElectLeaders (key 43), versions 0-2: v1 adds unclean elections (KIP-460). A request for all partitions returns only
 * those that needed an election, as in Kafka.
 */
final class ElectLeadersHandler implements ApiHandler<ElectLeadersRequestData, ElectLeadersResponseData> {
    private static final byte PREFERRED = 0;
    private static final byte UNCLEAN = 1;

    private final PartitionAdminService partitions;

    ElectLeadersHandler(PartitionAdminService partitions) {
        this.partitions = partitions;
    }

    @Override
    public Future<ElectLeadersResponseData> handle(RequestContext context, ElectLeadersRequestData request) {
        if (request.electionType() != PREFERRED && request.electionType() != UNCLEAN) {
            return Future.succeededFuture(unknownType(request));
        }
        Kind kind = request.electionType() == UNCLEAN ? Kind.UNCLEAN : Kind.PREFERRED;
        if (request.topicPartitions() == null) {
            return partitions.electWhereNeeded(kind, context.access()).map(ElectLeadersHandler::toResponse);
        }
        List<ElectLeader> commands = new ArrayList<>();
        for (TopicPartitions topic : request.topicPartitions()) {
            topic.partitions().forEach(partition -> commands.add(new ElectLeader(topic.topic(), partition, kind)));
        }
        return partitions.elect(commands).map(ElectLeadersHandler::toResponse);
    }

    private static ElectLeadersResponseData unknownType(ElectLeadersRequestData request) {
        short error = Errors.INVALID_REQUEST.code();
        String message = "Unknown election type " + request.electionType()
                + ". The valid types are 0 (preferred) and 1 (unclean).";
        ElectLeadersResponseData response = new ElectLeadersResponseData().setErrorCode(error);
        if (request.topicPartitions() != null) {
            request.topicPartitions()
                    .forEach(topic -> response.replicaElectionResults()
                            .add(new ReplicaElectionResult()
                                    .setTopic(topic.topic())
                                    .setPartitionResult(topic.partitions().stream()
                                            .map(partition -> new PartitionResult()
                                                    .setPartitionId(partition)
                                                    .setErrorCode(error)
                                                    .setErrorMessage(message))
                                            .toList())));
        }
        return response;
    }

    private static ElectLeadersResponseData toResponse(Outcome<List<Election>> outcome) {
        if (outcome instanceof Outcome.Refused<List<Election>> refused) {
            return new ElectLeadersResponseData()
                    .setErrorCode(ErrorCodes.of(refused.error().reason()).code());
        }
        return toResponse(outcome.orElseThrow());
    }

    private static ElectLeadersResponseData toResponse(List<Election> elections) {
        Map<String, ReplicaElectionResult> topics = new LinkedHashMap<>();
        for (Election election : elections) {
            topics.computeIfAbsent(election.command().topic(), topic -> new ReplicaElectionResult().setTopic(topic))
                    .partitionResult()
                    .add(result(election));
        }
        return new ElectLeadersResponseData().setReplicaElectionResults(new ArrayList<>(topics.values()));
    }

    private static PartitionResult result(Election election) {
        Optional<Outcome.Refused<PartitionChanged>> refused =
                election.outcome() instanceof Outcome.Refused<PartitionChanged> no ? Optional.of(no) : Optional.empty();
        return new PartitionResult()
                .setPartitionId(election.command().partition())
                .setErrorCode(refused.map(no -> ErrorCodes.of(no.error().reason()))
                        .orElse(Errors.NONE)
                        .code())
                .setErrorMessage(refused.map(no -> no.error().message()).orElse(null));
    }
}
