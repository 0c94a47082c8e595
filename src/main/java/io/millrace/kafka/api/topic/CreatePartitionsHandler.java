package io.millrace.kafka.api.topic;

import static io.millrace.security.access.Operation.ALTER;
import static io.millrace.security.access.ResourceKind.TOPIC;

import io.millrace.common.OperationError;
import io.millrace.common.Outcome;
import io.millrace.kafka.api.ApiHandler;
import io.millrace.kafka.api.ErrorCodes;
import io.millrace.kafka.api.RequestContext;
import io.millrace.kafka.api.RequestDeniedException;
import io.millrace.metadata.MetadataChange.PartitionsAdded;
import io.millrace.metadata.controller.AddPartitions;
import io.millrace.metadata.service.TopicService;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.common.message.CreatePartitionsRequestData;
import org.apache.kafka.common.message.CreatePartitionsRequestData.CreatePartitionsAssignment;
import org.apache.kafka.common.message.CreatePartitionsRequestData.CreatePartitionsTopic;
import org.apache.kafka.common.message.CreatePartitionsResponseData;
import org.apache.kafka.common.message.CreatePartitionsResponseData.CreatePartitionsTopicResult;
import org.apache.kafka.common.protocol.Errors;

/**
 * CreatePartitions (key 37), versions 0-3, which differ in encoding only (KIP-195). Responds when the new partitions
 * can be produced to. No known difference from Kafka.
 */
final class CreatePartitionsHandler implements ApiHandler<CreatePartitionsRequestData, CreatePartitionsResponseData> {
    private final TopicService topics;
    private final MutationQuota quota;

    CreatePartitionsHandler(TopicService topics, MutationQuota quota) {
        this.quota = quota;
        this.topics = topics;
    }

    @Override
    public Future<CreatePartitionsResponseData> handle(RequestContext context, CreatePartitionsRequestData request) {
        CreatePartitionsResponseData response = new CreatePartitionsResponseData();
        Set<String> seen = new HashSet<>();
        Set<String> twice = new HashSet<>();
        request.topics().stream()
                .map(CreatePartitionsTopic::name)
                .filter(name -> !seen.add(name))
                .forEach(twice::add);
        twice.forEach(name -> response.results()
                .add(result(name, Errors.INVALID_REQUEST)
                        .setErrorMessage("Topic '" + name + "' appears more than once in the request.")));
        List<AddPartitions> commands = new ArrayList<>();
        for (CreatePartitionsTopic topic : request.topics()) {
            String name = topic.name();
            if (twice.contains(name)) {
                continue;
            }
            if (!context.isAuthorized(ALTER, TOPIC, name)) {
                response.results()
                        .add(result(name, Errors.TOPIC_AUTHORIZATION_FAILED)
                                .setErrorMessage(RequestDeniedException.denialMessage(context, ALTER, TOPIC, name)));
            } else if (request.validateOnly() || quota.allowsAddPartitions(context, name, topic.count())) {
                commands.add(command(topic));
            } else {
                response.results().add(result(name, new Outcome.Refused<>(MutationQuota.QUOTA_EXCEEDED)));
            }
        }
        return topics.addPartitions(commands, request.validateOnly()).map(outcomes -> {
            for (int index = 0; index < commands.size(); index++) {
                response.results().add(result(commands.get(index).topic(), outcomes.get(index)));
            }
            return response;
        });
    }

    private static AddPartitions command(CreatePartitionsTopic topic) {
        Optional<List<List<Integer>>> assignments = Optional.ofNullable(topic.assignments())
                .map(chosen -> chosen.stream()
                        .map(CreatePartitionsAssignment::brokerIds)
                        .toList());
        return new AddPartitions(topic.name(), topic.count(), assignments);
    }

    private static CreatePartitionsTopicResult result(String name, Outcome<PartitionsAdded> outcome) {
        if (outcome instanceof Outcome.Refused<PartitionsAdded> refused) {
            OperationError operationError = refused.error();
            return result(name, ErrorCodes.of(operationError.reason())).setErrorMessage(operationError.message());
        }
        return result(name, Errors.NONE);
    }

    private static CreatePartitionsTopicResult result(String name, Errors error) {
        return new CreatePartitionsTopicResult().setName(name).setErrorCode(error.code());
    }
}
