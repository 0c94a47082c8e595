package io.millrace.http.consumers;

import io.millrace.common.TopicPartition;
import io.millrace.coordinator.group.command.OffsetCommit;
import io.millrace.coordinator.group.command.OffsetFetch;
import io.millrace.coordinator.group.service.GroupService;
import io.millrace.http.ApiReply;
import io.millrace.http.ApiRequest;
import io.millrace.http.ErrorFormat;
import io.millrace.http.JsonFields;
import io.millrace.http.MediaTypes;
import io.millrace.http.Problems;
import io.vertx.core.Future;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Handles the offset requests of HTTP consumers: commit, fetch committed offsets and seek. Confined to the hub's
 * context.
 */
final class PositionHandlers {
    private final ConsumerHub hub;
    private final GroupService groups;
    private final PartitionFields partitionFields;

    PositionHandlers(ConsumerHub hub, GroupService groups, PartitionFields partitionFields) {
        this.hub = hub;
        this.groups = groups;
        this.partitionFields = partitionFields;
    }

    Future<ApiReply> commit(ApiRequest request) {
        Consumer consumer = hub.find(request);
        JsonFields body = request.json();
        boolean everything = !body.has("offsets");
        // Confluent clients send the offset of the last processed record, and all others the next offset.
        int behind = request.errorFormat() == ErrorFormat.CONFLUENT ? 1 : 0;
        List<OffsetCommit.PartitionOffset> what = new ArrayList<>();
        for (JsonFields offset : body.objects("offsets")) {
            TopicIdPartition place = partitionFields.resolve(offset, request.permissions());
            what.add(Positions.toCommit(
                    place,
                    offset.requiredNumber("offset", 0, Long.MAX_VALUE - behind) + behind,
                    offset.text("metadata").orElse("")));
            offset.rejectUnknownFields();
        }
        body.rejectUnknownFields();
        List<OffsetCommit.PartitionOffset> positions = everything ? consumer.positions.offsetsToCommit() : what;
        Future<Void> stored = everything ? consumer.positions.commitAll() : consumer.positions.commit(positions);
        return stored.map(done -> committed(positions, request.errorFormat()));
    }

    /** Confluent's REST proxy echoes the committed offsets. */
    private static ApiReply committed(List<OffsetCommit.PartitionOffset> positions, ErrorFormat errorFormat) {
        if (errorFormat != ErrorFormat.CONFLUENT) {
            return ApiReply.noContent();
        }
        JsonArray offsets = new JsonArray();
        positions.forEach(position -> offsets.add(new JsonObject()
                .put("topic", position.partition().topic())
                .put("partition", position.partition().partition())
                .put("consumed", position.offset())
                .put("committed", position.offset())));
        return ApiReply.of(200, MediaTypes.KAFKA_V2, offsets.toBuffer());
    }

    /**
     * The partitions are in the query or, for Confluent clients, in the body. The default is all assigned partitions.
     */
    Future<ApiReply> committed(ApiRequest request) {
        Consumer consumer = hub.find(request);
        List<TopicIdPartition> asked = new ArrayList<>();
        if (request.query().containsKey("topic")) {
            int partition = (int) request.queryNumber("partition", 0, 0, Integer.MAX_VALUE);
            asked.add(partitionFields.resolve(
                    request.queryParameter("topic").orElse(""), partition, request.permissions()));
        } else {
            JsonFields body = request.json();
            asked.addAll(partitionFields.resolveAll(body, request.permissions()));
            body.rejectUnknownFields();
        }
        List<TopicPartition> wanted = (asked.isEmpty() ? consumer.assigned() : asked)
                .stream()
                        .map(place -> new TopicPartition(place.topic(), place.partition()))
                        .toList();
        OffsetFetch command = new OffsetFetch(consumer.groupId, Optional.empty(), -1, false, Optional.of(wanted));
        return groups.submit(consumer.groupId, command).compose(outcome -> {
            JsonArray offsets = new JsonArray();
            Problems.valueOf(outcome).offsets().stream()
                    .filter(position -> position.offset() >= 0)
                    .forEach(position -> offsets.add(new JsonObject()
                            .put("topic", position.partition().topic())
                            .put("partition", position.partition().partition())
                            .put("offset", position.offset())
                            .put("metadata", position.metadata())));
            return ConsumerResource.reply(new JsonObject().put("offsets", offsets));
        });
    }

    Future<ApiReply> seek(ApiRequest request) {
        Consumer consumer = hub.find(request);
        JsonFields body = request.json();
        for (JsonFields offset : body.objects("offsets")) {
            TopicPartition place = PartitionFields.name(offset, request.permissions());
            long target = offset.requiredNumber("offset", 0, Long.MAX_VALUE);
            offset.text("metadata");
            offset.rejectUnknownFields();
            consumer.seek(place, target);
        }
        body.rejectUnknownFields();
        return Future.succeededFuture(ApiReply.noContent());
    }

    Future<ApiReply> seekTo(ApiRequest request, boolean beginning) {
        Consumer consumer = hub.find(request);
        JsonFields body = request.json();
        List<TopicPartition> asked = PartitionFields.names(body, request.permissions());
        body.rejectUnknownFields();
        return Future.join(asked.stream()
                        .map(place -> consumer.seekTo(place, beginning))
                        .toList())
                .map(done -> ApiReply.noContent());
    }
}
