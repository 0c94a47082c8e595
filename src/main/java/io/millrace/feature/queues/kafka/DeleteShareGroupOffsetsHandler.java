package io.millrace.feature.queues.kafka;

import static io.millrace.security.access.Operation.READ;
import static io.millrace.security.access.ResourceKind.TOPIC;

import io.millrace.common.OperationError;
import io.millrace.feature.queues.state.ShareOffsets;
import io.millrace.kafka.api.ApiHandler;
import io.millrace.kafka.api.ErrorCodes;
import io.millrace.kafka.api.RequestContext;
import io.millrace.kafka.api.TopicIds;
import io.millrace.metadata.ClusterView;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.message.DeleteShareGroupOffsetsRequestData;
import org.apache.kafka.common.message.DeleteShareGroupOffsetsRequestData.DeleteShareGroupOffsetsRequestTopic;
import org.apache.kafka.common.message.DeleteShareGroupOffsetsResponseData;
import org.apache.kafka.common.message.DeleteShareGroupOffsetsResponseData.DeleteShareGroupOffsetsResponseTopic;
import org.apache.kafka.common.protocol.Errors;

/** DeleteShareGroupOffsets (key 92), version 0 (KIP-932), for groups without members. */
final class DeleteShareGroupOffsetsHandler
        implements ApiHandler<DeleteShareGroupOffsetsRequestData, DeleteShareGroupOffsetsResponseData> {
    private final ShareOffsets offsets;
    private final ClusterView cluster;

    DeleteShareGroupOffsetsHandler(ShareOffsets offsets, ClusterView cluster) {
        this.offsets = offsets;
        this.cluster = cluster;
    }

    @Override
    public Future<DeleteShareGroupOffsetsResponseData> handle(
            RequestContext context, DeleteShareGroupOffsetsRequestData request) {
        List<String> wanted = new ArrayList<>();
        List<DeleteShareGroupOffsetsResponseTopic> hidden = new ArrayList<>();
        for (DeleteShareGroupOffsetsRequestTopic topic : request.topics()) {
            if (context.isAuthorized(READ, TOPIC, topic.topicName())) {
                wanted.add(topic.topicName());
            } else {
                hidden.add(new DeleteShareGroupOffsetsResponseTopic()
                        .setTopicName(topic.topicName())
                        .setErrorCode(Errors.TOPIC_AUTHORIZATION_FAILED.code()));
            }
        }
        return offsets.delete(request.groupId(), wanted)
                .map(outcome -> outcome.fold(
                        result -> toResponse(result, hidden), DeleteShareGroupOffsetsHandler::errorResponse));
    }

    private static DeleteShareGroupOffsetsResponseData errorResponse(OperationError operationError) {
        return new DeleteShareGroupOffsetsResponseData()
                .setErrorCode(ErrorCodes.of(operationError.reason()).code())
                .setErrorMessage(operationError.message());
    }

    private DeleteShareGroupOffsetsResponseData toResponse(
            Map<String, Optional<OperationError>> answers, List<DeleteShareGroupOffsetsResponseTopic> hidden) {
        List<DeleteShareGroupOffsetsResponseTopic> all = new ArrayList<>();
        answers.forEach((name, refusal) -> all.add(topic(name, refusal)));
        all.addAll(hidden);
        return new DeleteShareGroupOffsetsResponseData().setResponses(all);
    }

    private DeleteShareGroupOffsetsResponseTopic topic(String name, Optional<OperationError> refusal) {
        DeleteShareGroupOffsetsResponseTopic topic = new DeleteShareGroupOffsetsResponseTopic()
                .setTopicName(name)
                .setErrorCode(ErrorCodes.of(refusal).code())
                .setErrorMessage(refusal.map(OperationError::message).orElse(null));
        cluster.image()
                .topic(name)
                .ifPresent(known -> topic.setTopicId(TopicIds.publicId(cluster.image(), known.id())));
        return topic;
    }
}
