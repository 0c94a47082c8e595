package io.millrace.http.consumers;

import io.millrace.common.OperationError.Reason;
import io.millrace.common.TopicPartition;
import io.millrace.http.ApiReply;
import io.millrace.http.ApiRequest;
import io.millrace.http.ErrorFormat;
import io.millrace.http.MediaTypes;
import io.millrace.http.ProblemCode;
import io.millrace.http.RequestBodies;
import io.millrace.http.RequestRejectedException;
import io.millrace.http.consumers.ConsumerMessages.CommitResult;
import io.millrace.http.consumers.ConsumerMessages.ConsumerOffset;
import io.millrace.http.consumers.ConsumerMessages.ConsumerOffsets;
import io.millrace.http.consumers.ConsumerMessages.ConsumerPartitions;
import io.millrace.http.json.ApiJson;
import io.millrace.service.hosted.ConsumerException;
import io.millrace.service.hosted.OffsetConsumer;
import io.millrace.service.hosted.OffsetConsumer.Offset;
import io.vertx.core.Future;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;

/** Translates the requests that only an {@link OffsetConsumer} supports. Stateless; called on the hub's context. */
final class OffsetHandlers {
    private OffsetHandlers() {}

    /** Returns the partitions in a request's body. */
    static List<TopicPartition> partitions(ApiRequest request) {
        return request.bodyAs(ConsumerPartitions.class).partitions().stream()
                .map(each -> new TopicPartition(each.topic(), each.partition()))
                .toList();
    }

    static Future<ApiReply> commit(OffsetConsumer consumer, ApiRequest request) {
        boolean everything = !RequestBodies.parse(request.body()).containsKey("offsets");
        // Confluent clients send the offset of the last processed record, and all others the next offset.
        boolean confluent = request.errorFormat() == ErrorFormat.CONFLUENT;
        List<Offset> offsets = request.bodyAs(ConsumerOffsets.class).offsets().stream()
                .map(each -> offset(each, confluent ? 1 : 0))
                .toList();
        return (everything
                        ? consumer.commitPositions()
                        : consumer.commit(offsets).map(offsets))
                .map(stored -> confluent ? echo(stored) : ApiReply.noContent());
    }

    private static Offset offset(ConsumerOffset sent, int increment) {
        if (sent.offset() > Long.MAX_VALUE - increment) {
            throw new RequestRejectedException(
                    ProblemCode.UNPROCESSABLE, "The field 'offset' must be less than " + Long.MAX_VALUE + ".");
        }
        return new Offset(
                new TopicPartition(sent.topic(), sent.partition()),
                sent.offset() + increment,
                Objects.requireNonNullElse(sent.metadata(), ""));
    }

    private static ApiReply echo(List<Offset> stored) {
        return ApiReply.of(
                200,
                MediaTypes.KAFKA_V2,
                ApiJson.write(stored.stream()
                        .map(each -> new CommitResult(
                                each.partition().topic(), each.partition().partition(), each.offset(), each.offset()))
                        .toList()));
    }

    /** The partitions are in the query or, for Confluent clients, in the body. */
    static Future<ConsumerOffsets> committed(OffsetConsumer consumer, ApiRequest request) {
        Future<List<Offset>> found = request.query().containsKey("topic")
                ? consumer.committed(
                        new TopicPartition(request.queryParameter("topic").orElse(""), (int)
                                request.queryNumber("partition", 0, 0, Integer.MAX_VALUE)))
                : consumer.committed(partitions(request));
        return found.map(offsets -> new ConsumerOffsets(offsets.stream()
                .map(each -> new ConsumerOffset(
                        each.partition().topic(), each.partition().partition(), each.offset(), each.metadata()))
                .toList()));
    }

    static Future<Void> seek(OffsetConsumer consumer, ApiRequest request) {
        for (ConsumerOffset offset : request.bodyAs(ConsumerOffsets.class).offsets()) {
            seekIn(new TopicPartition(offset.topic(), offset.partition()), partition -> {
                consumer.seek(partition, offset.offset());
                return Future.succeededFuture();
            });
        }
        return Future.succeededFuture();
    }

    static Future<Void> seekTo(OffsetConsumer consumer, ApiRequest request, boolean beginning) {
        return Future.join(partitions(request).stream()
                        .map(each -> seekIn(each, partition -> consumer.seekTo(partition, beginning)))
                        .toList())
                .mapEmpty();
    }

    /** The Strimzi bridge has its own message for a partition that is not assigned. */
    private static Future<Void> seekIn(TopicPartition partition, Function<TopicPartition, Future<Void>> seek) {
        try {
            return seek.apply(partition);
        } catch (ConsumerException failed) {
            throw failed.error().reason() == Reason.UNKNOWN_PARTITION
                    ? new RequestRejectedException(
                            ProblemCode.PARTITION_NOT_FOUND,
                            failed.error().message(),
                            "No current assignment for partition " + partition)
                    : failed;
        }
    }
}
