package io.millrace.kafka.api.streams;

import static io.millrace.security.access.Operation.DESCRIBE;
import static io.millrace.security.access.ResourceKind.TOPIC;

import io.millrace.common.Outcome;
import io.millrace.coordinator.group.command.StreamsGroupHeartbeat;
import io.millrace.coordinator.group.command.StreamsGroupHeartbeat.Reply;
import io.millrace.coordinator.group.service.GroupService;
import io.millrace.kafka.api.ApiHandler;
import io.millrace.kafka.api.ErrorCodes;
import io.millrace.kafka.api.RequestContext;
import io.millrace.kafka.api.RequestDeniedException;
import io.vertx.core.Future;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData.Subtopology;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData.Topology;
import org.apache.kafka.common.message.StreamsGroupHeartbeatResponseData;
import org.apache.kafka.common.protocol.Errors;

/**
 * StreamsGroupHeartbeat (key 88), versions 0-1 (KIP-1071): v1 can report missing client tags.
 *
 * <p>Differs from Kafka: the application's internal topics are created before the first response, and a member that is
 * waiting for others gets a heartbeat interval of 100 ms, so that an application starts within a second instead of
 * after two heartbeats. The topology may change while the group is empty.
 */
final class StreamsGroupHeartbeatHandler
        implements ApiHandler<StreamsGroupHeartbeatRequestData, StreamsGroupHeartbeatResponseData> {
    /** The heartbeat interval of a member whose topics were created but are not yet known to this broker. */
    private static final int RETRY_INTERVAL_MS = 100;

    private final GroupService groups;
    private final ApplicationTopics topics;

    StreamsGroupHeartbeatHandler(GroupService groups, ApplicationTopics topics) {
        this.groups = groups;
        this.topics = topics;
    }

    @Override
    public Future<StreamsGroupHeartbeatResponseData> handle(
            RequestContext context, StreamsGroupHeartbeatRequestData request) {
        Optional<StreamsGroupHeartbeatResponseData> refusal = validationError(request)
                .or(() -> Optional.ofNullable(request.topology()).flatMap(topology -> rejection(context, topology)));
        if (refusal.isPresent()) {
            return Future.succeededFuture(refusal.get());
        }
        StreamsGroupHeartbeat command = StreamsHeartbeatFields.command(context, request);
        return groups.submit(request.groupId(), command)
                .compose(outcome -> outcome instanceof Outcome.Done<Reply> done
                                && !done.value().missingTopics().isEmpty()
                        ? withTopics(context, command, done.value())
                        : Future.succeededFuture(toResponse(context, outcome, "")));
    }

    /** Creates missing topics before the coordinator acts, which saves the application one epoch. */
    private Future<StreamsGroupHeartbeatResponseData> withTopics(
            RequestContext context, StreamsGroupHeartbeat command, Reply reply) {
        return topics.create(context, reply.missingTopics())
                .compose(complaint -> groups.submit(command.groupId(), command.afterTopicCreation())
                        .map(outcome -> {
                            StreamsGroupHeartbeatResponseData answer = toResponse(
                                    context,
                                    outcome,
                                    complaint.map(why -> "; " + why).orElse(""));
                            boolean onTheirWay = complaint.isEmpty()
                                    && outcome instanceof Outcome.Done<Reply> done
                                    && !done.value().missingTopics().isEmpty();
                            return onTheirWay ? answer.setHeartbeatIntervalMs(RETRY_INTERVAL_MS) : answer;
                        }));
    }

    private static StreamsGroupHeartbeatResponseData toResponse(
            RequestContext context, Outcome<Reply> outcome, String aboutTopics) {
        return outcome instanceof Outcome.Done<Reply> done
                ? StreamsHeartbeatFields.response(done.value(), context.apiVersion(), aboutTopics)
                : errorResponse(ErrorCodes.of(outcome), outcome.error().message());
    }

    private static Optional<StreamsGroupHeartbeatResponseData> validationError(
            StreamsGroupHeartbeatRequestData request) {
        boolean some = request.activeTasks() != null || request.standbyTasks() != null || request.warmupTasks() != null;
        boolean all = request.activeTasks() != null && request.standbyTasks() != null && request.warmupTasks() != null;
        return some && !all
                ? Optional.of(
                        errorResponse(Errors.INVALID_REQUEST, "If one task-type is non-null, all must be non-null."))
                : Optional.empty();
    }

    private static Optional<StreamsGroupHeartbeatResponseData> rejection(RequestContext context, Topology topology) {
        SortedSet<String> names = new TreeSet<>();
        topology.subtopologies().forEach(part -> addTopics(part, names));
        List<String> internal = names.stream().filter(Topic::isInternal).toList();
        if (!internal.isEmpty()) {
            return Optional.of(errorResponse(
                    Errors.STREAMS_INVALID_TOPOLOGY,
                    "Use of Kafka internal topics " + String.join(",", internal)
                            + " in a Kafka Streams topology is prohibited."));
        }
        List<String> invalid =
                names.stream().filter(name -> !Topic.isValid(name)).toList();
        if (!invalid.isEmpty()) {
            return Optional.of(errorResponse(
                    Errors.STREAMS_INVALID_TOPOLOGY,
                    "Topic names " + String.join(",", invalid) + " are not valid topic names."));
        }
        return names.stream()
                .filter(name -> !context.isAuthorized(DESCRIBE, TOPIC, name))
                .findFirst()
                .map(name -> errorResponse(
                        Errors.TOPIC_AUTHORIZATION_FAILED,
                        RequestDeniedException.denialMessage(context, DESCRIBE, TOPIC, name)));
    }

    private static void addTopics(Subtopology part, SortedSet<String> names) {
        names.addAll(part.sourceTopics());
        names.addAll(part.repartitionSinkTopics());
        part.repartitionSourceTopics().forEach(topic -> names.add(topic.name()));
        part.stateChangelogTopics().forEach(topic -> names.add(topic.name()));
    }

    private static StreamsGroupHeartbeatResponseData errorResponse(Errors error, String message) {
        return new StreamsGroupHeartbeatResponseData()
                .setErrorCode(error.code())
                .setErrorMessage(message)
                .setStatus(List.of());
    }
}
