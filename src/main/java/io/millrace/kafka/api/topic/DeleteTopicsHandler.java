package io.millrace.kafka.api.topic;

import static io.millrace.security.access.Operation.DELETE;
import static io.millrace.security.access.Operation.DESCRIBE;

import io.millrace.common.OperationError;
import io.millrace.common.OperationError.Reason;
import io.millrace.common.Outcome;
import io.millrace.kafka.api.ApiHandler;
import io.millrace.kafka.api.ErrorCodes;
import io.millrace.kafka.api.RequestContext;
import io.millrace.kafka.api.RequestTopicResolver;
import io.millrace.kafka.api.TopicIds;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.ClusterView;
import io.millrace.metadata.TopicRegistration;
import io.millrace.metadata.controller.TopicSelector;
import io.millrace.metadata.service.TopicService;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.DeleteTopicsRequestData;
import org.apache.kafka.common.message.DeleteTopicsRequestData.DeleteTopicState;
import org.apache.kafka.common.message.DeleteTopicsResponseData;
import org.apache.kafka.common.message.DeleteTopicsResponseData.DeletableTopicResult;
import org.apache.kafka.common.protocol.Errors;

/**
 * DeleteTopics (key 20), versions 1-6: v5 adds error messages, v6 accepts topic IDs instead of names. Responds when the
 * partitions are closed. Differs from Kafka: a topic that is given by both name and ID gets an error for each, not just
 * one.
 */
final class DeleteTopicsHandler implements ApiHandler<DeleteTopicsRequestData, DeleteTopicsResponseData> {
    private static final int TOPIC_STATES_SINCE = 6;
    private static final int DELETION_DISABLED_SINCE = 3;

    private static final Comparator<DeleteTopicState> BY_NAME_AND_ID = Comparator.comparing(
                    DeleteTopicState::name, Comparator.nullsFirst(Comparator.<String>naturalOrder()))
            .thenComparing(DeleteTopicState::topicId);

    private final TopicService topics;
    private final ClusterView cluster;
    private final MutationQuota quota;

    DeleteTopicsHandler(TopicService topics, ClusterView cluster, MutationQuota quota) {
        this.topics = topics;
        this.cluster = cluster;
        this.quota = quota;
    }

    @Override
    public Future<DeleteTopicsResponseData> handle(RequestContext context, DeleteTopicsRequestData request) {
        DeleteTopicsResponseData response = new DeleteTopicsResponseData();
        List<DeleteTopicState> accepted = new ArrayList<>();
        List<DeleteTopicState> requested = requestedTopics(context, request);
        // A hash map takes quadratic time if these keys collide.
        Map<DeleteTopicState, Long> mentions = requested.stream()
                .collect(Collectors.groupingBy(
                        Function.identity(), () -> new TreeMap<>(BY_NAME_AND_ID), Collectors.counting()));
        RequestTopicResolver asked = new RequestTopicResolver(cluster.image(), context);
        for (DeleteTopicState wanted : requested) {
            Long count = mentions.remove(wanted);
            if (count == null) {
                continue;
            }
            Optional<OperationError> refusal = validationError(wanted, count)
                    .or(() -> rejection(asked, wanted))
                    .or(() -> overQuota(context, wanted));
            if (refusal.isEmpty()) {
                accepted.add(wanted);
            } else {
                response.responses()
                        .add(failed(
                                wanted,
                                ErrorCodes.of(refusal.get().reason()),
                                refusal.get().message()));
            }
        }
        List<TopicSelector> selectors = accepted.stream().map(this::selector).toList();
        return topics.delete(selectors).map(outcomes -> {
            for (int index = 0; index < accepted.size(); index++) {
                response.responses().add(result(context, accepted.get(index), outcomes.get(index)));
            }
            return response;
        });
    }

    private static List<DeleteTopicState> requestedTopics(RequestContext context, DeleteTopicsRequestData request) {
        return context.apiVersion() >= TOPIC_STATES_SINCE
                ? request.topics()
                : request.topicNames().stream()
                        .map(name -> new DeleteTopicState().setName(name))
                        .toList();
    }

    private static Optional<OperationError> validationError(DeleteTopicState requestedTopics, long mentions) {
        boolean hasId = !requestedTopics.topicId().equals(Uuid.ZERO_UUID);
        if (requestedTopics.name() == null && !hasId) {
            return invalid("Neither a topic name nor a topic ID was specified.");
        }
        if (requestedTopics.name() != null && hasId) {
            return invalid("Specify either a topic name or a topic ID, not both.");
        }
        return mentions == 1
                ? Optional.empty()
                : invalid("The topic appears more than once in the request and was not deleted.");
    }

    private static Optional<OperationError> invalid(String message) {
        return Optional.of(new OperationError(Reason.INVALID_REQUEST, message));
    }

    /**
     * Returns the reason why the topic cannot be deleted, if any. Its existence is revealed only to a caller that may
     * describe it.
     */
    private static Optional<OperationError> rejection(RequestTopicResolver asked, DeleteTopicState requestedTopics) {
        if (asked.context().access().allowsOnCluster(DELETE)) {
            return Optional.empty();
        }
        boolean byId = requestedTopics.name() == null;
        Outcome<TopicRegistration> seen = asked.find(DESCRIBE, byId, requestedTopics.name(), requestedTopics.topicId());
        Outcome<TopicRegistration> topic = seen instanceof Outcome.Refused<TopicRegistration>
                ? seen
                : asked.find(DELETE, byId, requestedTopics.name(), requestedTopics.topicId());
        return topic instanceof Outcome.Refused<TopicRegistration> refused
                ? Optional.of(refused.error())
                : Optional.empty();
    }

    private Optional<OperationError> overQuota(RequestContext context, DeleteTopicState requestedTopics) {
        ClusterImage image = cluster.image();
        int partitions = (requestedTopics.name() == null
                        ? image.topic(TopicIds.storageId(image, requestedTopics.topicId()))
                        : image.topic(requestedTopics.name()))
                .map(topic -> topic.partitions().size())
                .orElse(0);
        return quota.allowsDelete(context, partitions) ? Optional.empty() : Optional.of(MutationQuota.QUOTA_EXCEEDED);
    }

    private TopicSelector selector(DeleteTopicState requestedTopics) {
        Uuid id = requestedTopics.topicId();
        return requestedTopics.name() != null
                ? new TopicSelector.ByName(requestedTopics.name())
                : new TopicSelector.ById(TopicIds.storageId(cluster.image(), id));
    }

    private DeletableTopicResult result(
            RequestContext context, DeleteTopicState requestedTopics, Outcome<TopicRegistration> outcome) {
        if (outcome instanceof Outcome.Done<TopicRegistration> done) {

            return new DeletableTopicResult()
                    .setName(done.value().name())
                    .setTopicId(TopicIds.publicId(cluster.image(), done.value().id()));
        }
        OperationError operationError = outcome.error();
        boolean tooOldToKnow = operationError.reason() == Reason.TOPIC_DELETION_DISABLED
                && context.apiVersion() < DELETION_DISABLED_SINCE;
        return failed(
                requestedTopics,
                tooOldToKnow ? Errors.INVALID_REQUEST : ErrorCodes.of(operationError.reason()),
                operationError.message());
    }

    private static DeletableTopicResult failed(DeleteTopicState requestedTopics, Errors error, String message) {
        return new DeletableTopicResult()
                .setName(requestedTopics.name())
                .setTopicId(requestedTopics.topicId())
                .setErrorCode(error.code())
                .setErrorMessage(message);
    }
}
