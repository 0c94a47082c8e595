package io.millrace.kafka.api.admin;

import io.millrace.common.Outcome;
import io.millrace.kafka.api.ApiHandler;
import io.millrace.kafka.api.ErrorCodes;
import io.millrace.kafka.api.RequestContext;
import io.millrace.metadata.MetadataChange.PartitionChanged;
import io.millrace.metadata.controller.AlterReassignment;
import io.millrace.metadata.service.PartitionAdminService;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.message.AlterPartitionReassignmentsRequestData;
import org.apache.kafka.common.message.AlterPartitionReassignmentsRequestData.ReassignablePartition;
import org.apache.kafka.common.message.AlterPartitionReassignmentsRequestData.ReassignableTopic;
import org.apache.kafka.common.message.AlterPartitionReassignmentsResponseData;
import org.apache.kafka.common.message.AlterPartitionReassignmentsResponseData.ReassignablePartitionResponse;
import org.apache.kafka.common.message.AlterPartitionReassignmentsResponseData.ReassignableTopicResponse;
import org.apache.kafka.common.protocol.Errors;

/**
 * AlterPartitionReassignments (key 45), versions 0-1 (KIP-455; v1 can forbid changing the replication factor, KIP-860).
 * Responds once the reassignments have started; ListPartitionReassignments shows when they complete.
 */
final class AlterPartitionReassignmentsHandler
        implements ApiHandler<AlterPartitionReassignmentsRequestData, AlterPartitionReassignmentsResponseData> {
    private final PartitionAdminService partitions;

    AlterPartitionReassignmentsHandler(PartitionAdminService partitions) {
        this.partitions = partitions;
    }

    @Override
    public Future<AlterPartitionReassignmentsResponseData> handle(
            RequestContext context, AlterPartitionReassignmentsRequestData request) {
        List<AlterReassignment> commands = new ArrayList<>();
        for (ReassignableTopic topic : request.topics()) {
            for (ReassignablePartition partition : topic.partitions()) {
                commands.add(new AlterReassignment(
                        topic.name(),
                        partition.partitionIndex(),
                        Optional.ofNullable(partition.replicas()),
                        request.allowReplicationFactorChange()));
            }
        }
        return partitions.reassign(commands).map(outcomes -> toResponse(request, outcomes));
    }

    private static AlterPartitionReassignmentsResponseData toResponse(
            AlterPartitionReassignmentsRequestData request, List<Outcome<PartitionChanged>> outcomes) {
        Iterator<Outcome<PartitionChanged>> outcome = outcomes.iterator();
        AlterPartitionReassignmentsResponseData response = new AlterPartitionReassignmentsResponseData()
                .setErrorMessage(null)
                .setAllowReplicationFactorChange(request.allowReplicationFactorChange());
        for (ReassignableTopic topic : request.topics()) {
            ReassignableTopicResponse answered = new ReassignableTopicResponse().setName(topic.name());
            topic.partitions()
                    .forEach(partition ->
                            answered.partitions().add(toResponse(partition.partitionIndex(), outcome.next())));
            response.responses().add(answered);
        }
        return response;
    }

    private static ReassignablePartitionResponse toResponse(int partition, Outcome<PartitionChanged> outcome) {
        ReassignablePartitionResponse response =
                new ReassignablePartitionResponse().setPartitionIndex(partition).setErrorMessage(null);
        if (outcome instanceof Outcome.Refused<PartitionChanged> refused) {
            Errors error = ErrorCodes.of(refused.error().reason());
            return response.setErrorCode(error.code())
                    .setErrorMessage(refused.error().message());
        }
        return response;
    }
}
