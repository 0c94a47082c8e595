package io.millrace.kafka.api.topic;

import static io.millrace.security.access.Operation.CREATE;
import static io.millrace.security.access.Operation.DESCRIBE_CONFIGS;
import static io.millrace.security.access.Operation.READ;
import static io.millrace.security.access.Operation.WRITE;
import static io.millrace.security.access.ResourceKind.TOPIC;

import io.millrace.common.OperationError;
import io.millrace.common.Outcome;
import io.millrace.common.config.ConfigValue;
import io.millrace.kafka.api.ApiHandler;
import io.millrace.kafka.api.ConfigCodes;
import io.millrace.kafka.api.ErrorCodes;
import io.millrace.kafka.api.RequestContext;
import io.millrace.kafka.api.RequestDeniedException;
import io.millrace.kafka.api.TopicIds;
import io.millrace.metadata.TopicRegistration;
import io.millrace.metadata.controller.ConfigOperation;
import io.millrace.metadata.controller.CreateTopic;
import io.millrace.metadata.service.ConfigService;
import io.millrace.metadata.service.TopicService;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopic;
import org.apache.kafka.common.message.CreateTopicsResponseData;
import org.apache.kafka.common.message.CreateTopicsResponseData.CreatableTopicConfigs;
import org.apache.kafka.common.message.CreateTopicsResponseData.CreatableTopicResult;
import org.apache.kafka.common.protocol.Errors;

/**
 * CreateTopics (key 19), versions 2-7: v5 returns counts and configs (KIP-525) and accepts -1 for default counts
 * (KIP-464), v7 returns topic IDs. Responds when the topics can be produced to. The request's timeout is not used.
 *
 * <p>Differs from Kafka: if two names in one request collide in '.' and '_', the second is rejected.
 */
final class CreateTopicsHandler implements ApiHandler<CreateTopicsRequestData, CreateTopicsResponseData> {
    private final TopicService topics;
    private final ConfigService configs;
    private final MutationQuota quota;

    CreateTopicsHandler(TopicService topics, ConfigService configs, MutationQuota quota) {
        this.quota = quota;
        this.topics = topics;
        this.configs = configs;
    }

    @Override
    public Future<CreateTopicsResponseData> handle(RequestContext context, CreateTopicsRequestData request) {
        CreateTopicsResponseData response = new CreateTopicsResponseData();
        Set<String> seen = new HashSet<>();
        Set<String> twice = new HashSet<>();
        request.topics().stream()
                .map(CreatableTopic::name)
                .filter(name -> !seen.add(name))
                .forEach(twice::add);
        twice.forEach(name -> response.topics()
                .add(failed(
                        name, Errors.INVALID_REQUEST, "Topic '" + name + "' appears more than once in the request.")));
        boolean everywhere = context.access().allowsOnCluster(CREATE);
        List<CreateTopic> commands = new ArrayList<>();
        for (CreatableTopic topic : request.topics()) {
            if (!twice.contains(topic.name())) {
                rejection(context, topic, everywhere)
                        .or(() -> validationError(topic))
                        .or(() -> overQuota(context, topic, request.validateOnly()))
                        .ifPresentOrElse(
                                failed -> response.topics().add(failed),
                                () -> commands.add(command(topic)
                                        .byReaderOf(name -> context.isAuthorized(READ, TOPIC, name))
                                        .byWriterOf(name -> context.isAuthorized(WRITE, TOPIC, name))));
            }
        }
        return topics.create(commands, request.validateOnly()).map(outcomes -> {
            for (int index = 0; index < commands.size(); index++) {
                response.topics().add(result(context, commands.get(index).name(), outcomes.get(index)));
            }
            return response;
        });
    }

    private static Optional<CreatableTopicResult> rejection(
            RequestContext context, CreatableTopic topic, boolean everywhere) {
        return everywhere || context.isAuthorized(CREATE, TOPIC, topic.name())
                ? Optional.empty()
                : Optional.of(failed(
                        topic.name(),
                        Errors.TOPIC_AUTHORIZATION_FAILED,
                        RequestDeniedException.denialMessage(context, CREATE, TOPIC, topic.name())));
    }

    private Optional<CreatableTopicResult> overQuota(
            RequestContext context, CreatableTopic topic, boolean validateOnly) {
        return validateOnly || quota.allowsCreate(context, topic)
                ? Optional.empty()
                : Optional.of(failed(
                        topic.name(),
                        ErrorCodes.of(MutationQuota.QUOTA_EXCEEDED.reason()),
                        MutationQuota.QUOTA_EXCEEDED.message()));
    }

    /** Returns the error that is evident from the request alone, if any. */
    private static Optional<CreatableTopicResult> validationError(CreatableTopic topic) {
        Set<Integer> partitions = new HashSet<>();
        return topic.assignments().stream().allMatch(assignment -> partitions.add(assignment.partitionIndex()))
                ? Optional.empty()
                : Optional.of(failed(
                        topic.name(),
                        Errors.INVALID_REPLICA_ASSIGNMENT,
                        "The replica assignment lists a partition more than once."));
    }

    private static CreateTopic command(CreatableTopic topic) {
        Map<Integer, List<Integer>> assignments = new HashMap<>();
        topic.assignments().forEach(assignment -> assignments.put(assignment.partitionIndex(), assignment.brokerIds()));
        List<ConfigOperation> configs = topic.configs().stream()
                .map(config -> new ConfigOperation(
                        ConfigOperation.Kind.SET, config.name(), Optional.ofNullable(config.value())))
                .toList();
        return new CreateTopic(topic.name(), topic.numPartitions(), topic.replicationFactor(), assignments, configs);
    }

    /** Omits the new topic's configs if the caller may not describe them. */
    private CreatableTopicResult result(RequestContext context, String name, Outcome<TopicRegistration> outcome) {
        if (outcome instanceof Outcome.Refused<TopicRegistration> refused) {
            OperationError operationError = refused.error();
            return failed(name, ErrorCodes.of(operationError.reason()), operationError.message());
        }
        TopicRegistration topic = outcome.orElseThrow();
        CreatableTopicResult result = new CreatableTopicResult()
                .setName(name)
                .setTopicId(TopicIds.toUuid(topic.id()))
                .setErrorMessage(null);
        if (!context.isAuthorized(DESCRIBE_CONFIGS, TOPIC, name)) {
            return result.setConfigs(List.of()).setTopicConfigErrorCode(Errors.TOPIC_AUTHORIZATION_FAILED.code());
        }
        return result.setNumPartitions(topic.partitions().size())
                .setReplicationFactor(
                        (short) topic.partitions().get(0).replicas().size())
                .setConfigs(configs.describe(topic).stream()
                        .map(CreateTopicsHandler::config)
                        .toList());
    }

    private static CreatableTopicConfigs config(ConfigValue config) {
        return new CreatableTopicConfigs()
                .setName(config.key().name())
                .setValue(config.value().orElse(null))
                .setReadOnly(!config.key().isDynamic())
                .setConfigSource(ConfigCodes.of(config.source()))
                .setIsSensitive(config.key().sensitive());
    }

    private static CreatableTopicResult failed(String name, Errors error, String message) {
        return new CreatableTopicResult()
                .setName(name)
                .setErrorCode(error.code())
                .setErrorMessage(message)
                .setConfigs(List.of());
    }
}
