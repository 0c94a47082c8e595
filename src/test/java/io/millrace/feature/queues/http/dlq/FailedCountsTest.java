package io.millrace.feature.queues.http.dlq;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.cluster.rpc.PeerCalls;
import io.millrace.cluster.rpc.PeerRequest;
import io.millrace.common.OperationError.Reason;
import io.millrace.common.Outcome;
import io.millrace.common.TopicId;
import io.millrace.feature.queues.dlq.DeadLetterHeaders;
import io.millrace.feature.queues.partition.LeaderCounts;
import io.millrace.http.records.OutgoingRecord;
import io.millrace.log.record.RecordHeader;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.ClusterState;
import io.millrace.metadata.ClusterView;
import io.millrace.metadata.MetadataChange;
import io.millrace.metadata.PartitionRegistration;
import io.millrace.metadata.TopicRegistration;
import io.vertx.core.Future;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

class FailedCountsTest {
    @Test
    void requiresALeaderThatResponds() {
        assertThat(requireLeader(0, Set.of()).cause()).hasMessageContaining("Cannot update the failed jobs");
    }

    @Test
    void acceptsALeaderThatReturnsItsCounts() {
        assertThat(requireLeader(0, Set.of("share-counts")).succeeded()).isTrue();
    }

    @Test
    void needsNoLeaderForAPartitionThatTheTopicDoesNotHave() {
        assertThat(requireLeader(1, Set.of()).succeeded()).isTrue();
    }

    /** Checks a DLQ record without a topic ID against a topic with one partition, whose leader serves the named requests. */
    private static Future<?> requireLeader(int partition, Set<String> served) {
        TopicRegistration topic = new TopicRegistration(
                new TopicId(1, 1),
                "jobs",
                Map.of(),
                List.of(new PartitionRegistration(0, 1, 0, 0, List.of(1), List.of(1))));
        ClusterImage image = ClusterState.empty(1)
                .apply(List.of(new MetadataChange.TopicCreated(topic)))
                .image();
        ClusterView cluster = () -> image;
        List<RecordHeader> headers = List.of(
                header("topic", "jobs"),
                header("partition", partition),
                header("offset", 0),
                header("group", "workers"));
        DeadLetterRecord record = new DeadLetterRecord(
                new OutgoingRecord("dlq.jobs", 0, 0, 0, null, null, headers),
                DeadLetterHeaders.read(headers).orElseThrow());
        return new FailedCounts(cluster, new LeaderCounts(new Leader(served), cluster)).requireLeaders(List.of(record));
    }

    private static RecordHeader header(String name, Object value) {
        return new RecordHeader(
                "__dlq.errors." + name, ByteBuffer.wrap(value.toString().getBytes(UTF_8)));
    }

    private record Leader(Set<String> served) implements PeerCalls {
        @Override
        @SuppressWarnings("unchecked") // The response to a request for the counts is optional.
        public <Q, R> Future<Outcome<R>> call(int nodeId, PeerRequest<Q, R> kind, Q request, long timeoutMs) {
            return Future.succeededFuture(
                    served.contains(kind.name())
                            ? Outcome.done((R) Optional.empty())
                            : Outcome.refused(Reason.NODE_NOT_AVAILABLE, "The broker did not respond."));
        }

        @Override
        public <Q, R> Future<Void> serve(PeerRequest<Q, R> kind, Function<Q, Future<Outcome<R>>> handler) {
            throw new AssertionError("no other broker sends requests");
        }
    }
}
