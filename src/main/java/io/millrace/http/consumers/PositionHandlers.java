package io.millrace.http.consumers;

import io.millrace.common.TopicPartition;
import io.millrace.coordinator.group.command.OffsetCommit;
import io.millrace.coordinator.group.command.OffsetFetch;
import io.millrace.coordinator.group.service.GroupService;
import io.millrace.http.ApiReply;
import io.millrace.http.ApiRequest;
import io.millrace.http.ErrorFormat;
import io.millrace.http.ProblemCode;
import io.millrace.http.Problems;
import io.millrace.http.RequestBodies;
import io.millrace.http.RequestRejectedException;
import io.millrace.http.consumers.ConsumerMessages.CommitResult;
import io.millrace.http.consumers.ConsumerMessages.ConsumerOffset;
import io.millrace.http.consumers.ConsumerMessages.ConsumerOffsets;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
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
        boolean everything = !RequestBodies.parse(request.body()).containsKey("offsets");
        // Confluent clients send the offset of the last processed record, and all others the next offset.
        int behind = request.errorFormat() == ErrorFormat.CONFLUENT ? 1 : 0;
        List<OffsetCommit.PartitionOffset> what = new ArrayList<>();
        for (ConsumerOffset offset : request.bodyAs(ConsumerOffsets.class).offsets()) {
            TopicPartition name = PartitionFields.readable(offset.topic(), offset.partition(), request);
            if (offset.offset() > Long.MAX_VALUE - behind) {
                throw new RequestRejectedException(
                        ProblemCode.UNPROCESSABLE, "The field 'offset' must be less than " + Long.MAX_VALUE + ".");
            }
            what.add(Positions.toCommit(
                    partitionFields.resolve(name, request.permissions()),
                    offset.offset() + behind,
                    Objects.requireNonNullElse(offset.metadata(), "")));
        }
        List<OffsetCommit.PartitionOffset> positions = everything ? consumer.positions.offsetsToCommit() : what;
        Future<Void> stored = everything ? consumer.positions.commitAll() : consumer.positions.commit(positions);
        return stored.map(done -> committed(positions, request.errorFormat()));
    }

    /** Confluent's REST proxy echoes the committed offsets. */
    private static ApiReply committed(List<OffsetCommit.PartitionOffset> positions, ErrorFormat errorFormat) {
        if (errorFormat != ErrorFormat.CONFLUENT) {
            return ApiReply.noContent();
        }
        return ConsumerResource.reply(positions.stream()
                .map(each -> new CommitResult(
                        each.partition().topic(), each.partition().partition(), each.offset(), each.offset()))
                .toList());
    }

    /**
     * The partitions are in the query or, for Confluent clients, in the body. The default is all assigned partitions.
     */
    Future<ConsumerOffsets> committed(ApiRequest request) {
        Consumer consumer = hub.find(request);
        List<TopicIdPartition> asked = new ArrayList<>();
        if (request.query().containsKey("topic")) {
            int partition = (int) request.queryNumber("partition", 0, 0, Integer.MAX_VALUE);
            asked.add(partitionFields.resolve(
                    request.queryParameter("topic").orElse(""), partition, request.permissions()));
        } else {
            PartitionFields.names(request)
                    .forEach(name -> asked.add(partitionFields.resolve(name, request.permissions())));
        }
        List<TopicPartition> wanted = (asked.isEmpty() ? consumer.assigned() : asked)
                .stream()
                        .map(place -> new TopicPartition(place.topic(), place.partition()))
                        .toList();
        OffsetFetch command = new OffsetFetch(consumer.groupId, Optional.empty(), -1, false, Optional.of(wanted));
        return groups.submit(consumer.groupId, command)
                .map(outcome -> new ConsumerOffsets(Problems.valueOf(outcome).offsets().stream()
                        .filter(each -> each.offset() >= 0)
                        .map(each -> new ConsumerOffset(
                                each.partition().topic(), each.partition().partition(), each.offset(), each.metadata()))
                        .toList()));
    }

    Future<Void> seek(ApiRequest request) {
        Consumer consumer = hub.find(request);
        for (ConsumerOffset offset : request.bodyAs(ConsumerOffsets.class).offsets()) {
            consumer.seek(PartitionFields.readable(offset.topic(), offset.partition(), request), offset.offset());
        }
        return Future.succeededFuture();
    }

    Future<Void> seekTo(ApiRequest request, boolean beginning) {
        Consumer consumer = hub.find(request);
        return Future.join(PartitionFields.names(request).stream()
                        .map(place -> consumer.seekTo(place, beginning))
                        .toList())
                .mapEmpty();
    }
}
