package io.millrace.kafka.api.topic;

import static io.millrace.security.access.Operation.CREATE;
import static io.millrace.security.access.Operation.DESCRIBE;
import static io.millrace.security.access.ResourceKind.TOPIC;

import io.millrace.common.OperationError.Reason;
import io.millrace.common.Outcome;
import io.millrace.kafka.api.AdvertisedAddress;
import io.millrace.kafka.api.ApiHandler;
import io.millrace.kafka.api.AuthorizedOperations;
import io.millrace.kafka.api.ErrorCodes;
import io.millrace.kafka.api.RequestContext;
import io.millrace.kafka.api.RequestTopicResolver;
import io.millrace.kafka.api.TopicIds;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.ClusterView;
import io.millrace.metadata.PartitionRegistration;
import io.millrace.metadata.TopicRegistration;
import io.millrace.metadata.controller.CreateTopic;
import io.millrace.metadata.internaltopic.InternalTopicDefinition;
import io.millrace.metadata.internaltopic.InternalTopics;
import io.millrace.metadata.service.ConfigService;
import io.millrace.metadata.service.TopicAutoCreation;
import io.millrace.metadata.service.TopicService;
import io.millrace.metadata.topic.TopicNames;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataRequestData.MetadataRequestTopic;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponseBroker;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponsePartition;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponseTopic;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponseTopicCollection;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * Metadata (key 3), versions 0-13: all topics are requested with an empty list in v0 and with null later; v1 adds the
 * rack, controller and internal flag, v4 an opt-out from auto-creation, v5 offline replicas, v7 leader epochs, v8
 * authorized operations, v10 topic IDs in responses (KIP-516), v12 in requests, v13 a top-level error.
 *
 * <p>As in Kafka, an auto-created topic is reported as unknown in the response that triggers its creation, so that a
 * client that checks whether its topic was deleted sees that it was. Differs from Kafka: the topic exists by then, so
 * the next request finds it, and the ID of a topic that the caller may not describe is reported as unknown.
 */
final class MetadataHandler implements ApiHandler<MetadataRequestData, MetadataResponseData> {
    private static final int ALLOW_AUTO_CREATE_SINCE = 4;
    private static final int TOPIC_IDS_SINCE = 12;

    private final ClusterView cluster;
    private final TopicService topics;
    private final ConfigService configs;
    private final MissingTopicListener missingTopics;
    private final int nodeId;

    MetadataHandler(
            ClusterView cluster, TopicService topics, ConfigService configs, MissingTopicListener missingTopics) {
        this.cluster = cluster;
        this.topics = topics;
        this.configs = configs;
        this.missingTopics = missingTopics;
        this.nodeId = configs.effective().nodeId();
    }

    @Override
    public Future<MetadataResponseData> handle(RequestContext context, MetadataRequestData request) {
        if (allTopics(context, request)) {
            return Future.succeededFuture(buildResponse(context, request, Map.of()));
        }
        if (malformed(context, request)) {
            MetadataResponseData response = brokers(context, request, cluster.image());
            response.setTopics(
                    new MetadataResponseTopicCollection(request.topics().size()));
            for (MetadataRequestTopic topic : request.topics()) {
                String name = topic.name() == null ? "" : topic.name(); // Old versions cannot encode a null name.
                response.topics().add(failed(name, topic.topicId(), Errors.INVALID_REQUEST));
            }
            return Future.succeededFuture(response);
        }
        Map<String, Errors> errors = new HashMap<>();
        List<CreateTopic> missing = topicsToAutoCreate(context, request, errors);
        if (missing.isEmpty()) {
            return Future.succeededFuture(buildResponse(context, request, errors));
        }
        return topics.create(missing, false).map(outcomes -> {
            addAutoCreateErrors(context, missing, outcomes, errors);
            return buildResponse(context, request, errors);
        });
    }

    private static boolean allTopics(RequestContext context, MetadataRequestData request) {
        return request.topics() == null
                || (context.apiVersion() == 0 && request.topics().isEmpty());
    }

    private static boolean malformed(RequestContext context, MetadataRequestData request) {
        return request.topics().stream()
                .anyMatch(topic -> context.apiVersion() < TOPIC_IDS_SINCE
                        ? topic.name() == null || !topic.topicId().equals(Uuid.ZERO_UUID)
                        : topic.name() == null && topic.topicId().equals(Uuid.ZERO_UUID));
    }

    /**
     * Returns the topics to auto-create; none unless both the client and the broker allow it.
     *
     * @param errors collects the names that the caller may not create
     */
    private List<CreateTopic> topicsToAutoCreate(
            RequestContext context, MetadataRequestData request, Map<String, Errors> errors) {
        boolean clientAllows = context.apiVersion() < ALLOW_AUTO_CREATE_SINCE || request.allowAutoTopicCreation();

        ClusterImage image = cluster.image();
        boolean everywhere = clientAllows && context.access().allowsOnCluster(CREATE);
        Set<String> names = new LinkedHashSet<>();
        for (MetadataRequestTopic topic : request.topics()) {
            if (topic.topicId().equals(Uuid.ZERO_UUID)
                    && image.topic(topic.name()).isEmpty()
                    && context.isAuthorized(DESCRIBE, TOPIC, topic.name())) {
                names.add(topic.name());
            }
        }
        List<CreateTopic> missing = new ArrayList<>();
        for (String name : names) {
            Optional<CreateTopic> creation = TopicAutoCreation.createCommand(configs.effective(), name);
            if (creation.isEmpty() || !clientAllows) {
                reportMissing(context, name, advice(creation.isPresent(), clientAllows));
            } else if (!everywhere && !context.isAuthorized(CREATE, TOPIC, name)) {
                errors.put(name, Errors.TOPIC_AUTHORIZATION_FAILED);
            } else {
                missing.add(creation.get());
            }
        }
        return missing;
    }

    private static String advice(boolean brokerAllows, boolean clientAllows) {
        if (clientAllows) {
            return "Create it, or set auto.create.topics.enable=true on the brokers.";
        }
        return "Create it. The client does not allow automatic creation (allow.auto.create.topics)"
                + (brokerAllows ? "." : ", and neither does the broker (auto.create.topics.enable).");
    }

    /** Clients report an invalid name themselves, and internal topics are created on first use. */
    private void reportMissing(RequestContext context, String topic, String advice) {
        if (TopicNames.validationError(topic).isEmpty()
                && InternalTopicDefinition.of(topic).isEmpty()) {
            missingTopics.onRequest(topic, context.clientId(), context.clientHost(), advice);
        }
    }

    /** Collects the errors for topics that did not exist, except those that another request created meanwhile. */
    private void addAutoCreateErrors(
            RequestContext context,
            List<CreateTopic> wanted,
            List<Outcome<TopicRegistration>> outcomes,
            Map<String, Errors> unknown) {
        for (int index = 0; index < wanted.size(); index++) {
            String name = wanted.get(index).name();
            if (!(outcomes.get(index) instanceof Outcome.Refused<TopicRegistration> refused)) {
                unknown.put(name, Errors.UNKNOWN_TOPIC_OR_PARTITION);
            } else if (refused.error().reason() != Reason.TOPIC_ALREADY_EXISTS) {
                unknown.put(name, ErrorCodes.of(refused.error().reason()));
                reportMissing(
                        context,
                        name,
                        "Its automatic creation failed: " + refused.error().message());
            }
        }
    }

    private MetadataResponseData buildResponse(
            RequestContext context, MetadataRequestData request, Map<String, Errors> unknownYet) {
        ClusterImage image = cluster.image();
        MetadataResponseData response = brokers(context, request, image);
        RequestTopicResolver asked = new RequestTopicResolver(image, context);
        boolean operations = request.includeTopicAuthorizedOperations();
        if (allTopics(context, request)) {
            image.topicsAndViews()
                    .filter(topic -> context.isAuthorized(DESCRIBE, TOPIC, topic.name()))
                    .forEach(topic -> response.topics().add(found(asked, topic, operations)));
            return response;
        }
        // Some clients repeat a topic and count the results. If an ID is given, the name is ignored.
        Set<Uuid> answeredIds = new HashSet<>();
        Set<String> answeredNames = new HashSet<>();
        for (MetadataRequestTopic topic : request.topics()) {
            boolean byId = !topic.topicId().equals(Uuid.ZERO_UUID);
            if (byId ? answeredIds.add(topic.topicId()) : answeredNames.add(topic.name())) {
                response.topics().add(describe(asked, topic, operations, unknownYet));
            }
        }
        return response;
    }

    private static MetadataResponseTopic describe(
            RequestTopicResolver asked,
            MetadataRequestTopic topic,
            boolean operations,
            Map<String, Errors> unknownYet) {
        boolean byId = !topic.topicId().equals(Uuid.ZERO_UUID);
        Outcome<TopicRegistration> found = asked.find(DESCRIBE, byId, topic.name(), topic.topicId());
        if (found instanceof Outcome.Done<TopicRegistration> known && !unknownYet.containsKey(topic.name())) {
            return found(asked, known.value(), operations);
        }
        if (byId) {
            return failed(null, topic.topicId(), Errors.UNKNOWN_TOPIC_ID);
        }
        String name = topic.name();
        if (!asked.context().isAuthorized(DESCRIBE, TOPIC, name)) {
            return failed(name, Uuid.ZERO_UUID, Errors.TOPIC_AUTHORIZATION_FAILED);
        }
        Errors error = unknownYet.getOrDefault(name, unknown(name));
        return failed(name, Uuid.ZERO_UUID, error)
                .setTopicAuthorizedOperations(operations(asked.context(), name, operations));
    }

    /** A topic that does not exist also has authorized operations, in case it is to be created. */
    private static int operations(RequestContext context, String topic, boolean asked) {
        return asked ? AuthorizedOperations.of(context.access(), TOPIC, topic) : AuthorizedOperations.OMITTED;
    }

    private static Errors unknown(String name) {
        return TopicNames.validationError(name).isPresent()
                ? Errors.INVALID_TOPIC_EXCEPTION
                : Errors.UNKNOWN_TOPIC_OR_PARTITION;
    }

    private static MetadataResponseTopic failed(@Nullable String name, Uuid id, Errors error) {
        return new MetadataResponseTopic()
                .setName(name)
                .setTopicId(id)
                .setErrorCode(error.code())
                .setIsInternal(name != null && InternalTopics.contains(name));
    }

    private static MetadataResponseTopic found(
            RequestTopicResolver asked, TopicRegistration topic, boolean operations) {
        List<MetadataResponsePartition> partitions =
                new ArrayList<>(topic.partitions().size());
        topic.partitions().forEach(partition -> partitions.add(partition(asked.image(), partition)));
        return new MetadataResponseTopic()
                .setName(topic.name())
                .setTopicId(TopicIds.publicId(asked.image(), topic.id()))
                .setIsInternal(InternalTopics.contains(topic.name()))
                .setTopicAuthorizedOperations(operations(asked.context(), topic.name(), operations))
                .setPartitions(partitions);
    }

    private static MetadataResponsePartition partition(ClusterImage image, PartitionRegistration partition) {
        Errors error =
                partition.leader() == PartitionRegistration.NO_LEADER ? Errors.LEADER_NOT_AVAILABLE : Errors.NONE;
        return new MetadataResponsePartition()
                .setErrorCode(error.code())
                .setPartitionIndex(partition.partition())
                .setLeaderId(partition.leader())
                .setLeaderEpoch(partition.leaderEpoch())
                .setReplicaNodes(partition.replicas())
                .setIsrNodes(partition.isr())
                .setOfflineReplicas(image.offlineReplicas(partition));
    }

    private MetadataResponseData brokers(RequestContext context, MetadataRequestData request, ClusterImage image) {
        MetadataResponseData response = new MetadataResponseData()
                .setClusterId(image.clusterId())
                .setControllerId(image.advertisedControllerId())
                .setClusterAuthorizedOperations(
                        request.includeClusterAuthorizedOperations()
                                ? AuthorizedOperations.ofCluster(context.access())
                                : AuthorizedOperations.OMITTED);
        image.brokersAdvertisedBy(nodeId).stream()
                .filter(broker -> !broker.controllerOnly())
                .forEach(broker -> {
                    AdvertisedAddress address = AdvertisedAddress.of(broker, context);
                    response.brokers()
                            .add(new MetadataResponseBroker()
                                    .setNodeId(broker.nodeId())
                                    .setHost(address.host())
                                    .setPort(address.port())
                                    .setRack(broker.rack().orElse(null)));
                });
        return response;
    }
}
