package io.millrace.cli.records.consume;

import io.millrace.cli.client.BrokerProbe;
import io.millrace.cli.client.ReadPlan;
import io.millrace.common.AbortedTransaction;
import io.millrace.log.record.CorruptRecordException;
import io.millrace.log.record.LogCursor;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.PartitionInfo;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.requests.FetchRequest;
import org.apache.kafka.common.requests.FetchResponse;

/** Fetches the batches of a plan from their leaders in turn. It leaves a partition at its first error. Confined to one thread at a time. */
final class BulkFetcher implements AutoCloseable {
    /** The first version that identifies topics by ID. */
    private static final short FETCH_VERSION = 13;

    private static final int MAX_RESPONSE_BYTES = 3 << 20;
    private static final int MAX_REQUEST_PARTITIONS = 500;
    private static final int TIMEOUT_MS = 2_000;

    private final ResponseBuffers buffers = new ResponseBuffers();
    private final BrokerProbe brokers;
    private final ReadPlan plan;
    private final Map<String, Uuid> topicIds;
    private final Map<Uuid, String> topicNames = new HashMap<>();

    /** The next offsets by leader. A leader or a partition that has had its turn goes last. */
    private final Map<Node, Map<TopicPartition, Long>> unread = new LinkedHashMap<>();

    /** The batches of one partition, and the range of their offsets that the plan wants. */
    record Chunk(
            TopicPartition partition,
            long start,
            long endExclusive,
            ByteBuffer batches,
            List<AbortedTransaction> aborted) {}

    BulkFetcher(Map<String, Object> settings, ReadPlan plan, List<PartitionInfo> leaders, Map<String, Uuid> topicIds) {
        this.brokers = new BrokerProbe(settings, TIMEOUT_MS, buffers);
        this.plan = plan;
        this.topicIds = topicIds;
        topicIds.forEach((name, id) -> topicNames.put(id, name));
        for (PartitionInfo info : leaders) {
            TopicPartition partition = new TopicPartition(info.topic(), info.partition());
            Long start = plan.starts().get(partition);
            if (start != null
                    && !plan.isDone(partition, start)
                    && info.leader() != null
                    && !info.leader().isEmpty()) {
                unread.computeIfAbsent(info.leader(), leader -> new LinkedHashMap<>())
                        .put(partition, start);
            }
        }
    }

    /** Returns the next chunks, or none at the end. Those of the previous call stay valid, but not those of earlier ones. */
    List<Chunk> next() {
        buffers.swap();
        List<Chunk> chunks = new ArrayList<>();
        while (chunks.isEmpty() && !unread.isEmpty()) {
            Node leader = unread.keySet().iterator().next();
            Map<TopicPartition, Long> positions = Objects.requireNonNull(unread.remove(leader));
            int partitions = positions.size();
            if (brokers.ask(List.of(leader), request(positions), 0).received().get(leader)
                    instanceof FetchResponse response) {
                for (var topic : response.data().responses()) {
                    String name = topicNames.getOrDefault(topic.topicId(), topic.topic());
                    for (var data : topic.partitions()) {
                        advance(new TopicPartition(name, data.partitionIndex()), data, positions)
                                .ifPresent(chunks::add);
                    }
                }
            } else {
                unread.clear(); // A late response would share its buffer with that of the next leader.
                break;
            }
            if (!positions.isEmpty() && (!chunks.isEmpty() || positions.size() < partitions)) {
                unread.put(leader, positions);
            }
        }
        return chunks;
    }

    private Optional<Chunk> advance(
            TopicPartition partition, FetchResponseData.PartitionData data, Map<TopicPartition, Long> positions) {
        if (data.errorCode() != Errors.NONE.code()) {
            positions.remove(partition);
            return Optional.empty();
        }
        long start = Objects.requireNonNull(positions.get(partition), "only requested partitions respond");
        ByteBuffer batches = ((MemoryRecords) FetchResponse.recordsOrFail(data)).buffer();
        long end;
        try (LogCursor cursor = LogCursor.over(batches, start).until(plan.endExclusive(partition))) {
            end = cursor.skipToEnd();
        } catch (CorruptRecordException leftToTheConsumer) {
            positions.remove(partition);
            return Optional.empty();
        }
        if (end == start) {
            return Optional.empty();
        }
        positions.remove(partition);
        if (!plan.isDone(partition, end)) {
            positions.put(partition, end);
        }
        return Optional.of(new Chunk(partition, start, end, batches, aborted(data)));
    }

    private FetchRequest.Builder request(Map<TopicPartition, Long> positions) {
        Map<TopicPartition, FetchRequest.PartitionData> reads = new LinkedHashMap<>();
        for (Map.Entry<TopicPartition, Long> position : positions.entrySet()) {
            if (reads.size() == MAX_REQUEST_PARTITIONS) {
                break;
            }
            reads.put(
                    position.getKey(),
                    new FetchRequest.PartitionData(
                            topicIds.get(position.getKey().topic()),
                            position.getValue(),
                            FetchRequest.INVALID_LOG_START_OFFSET,
                            ConsumerConfig.DEFAULT_MAX_PARTITION_FETCH_BYTES,
                            Optional.empty()));
        }
        return FetchRequest.Builder.forConsumer(FETCH_VERSION, ConsumerConfig.DEFAULT_FETCH_MAX_WAIT_MS, 1, reads)
                .isolationLevel(IsolationLevel.READ_COMMITTED)
                .setMaxBytes(MAX_RESPONSE_BYTES);
    }

    private static List<AbortedTransaction> aborted(FetchResponseData.PartitionData data) {
        return data.abortedTransactions() == null
                ? List.of()
                : data.abortedTransactions().stream()
                        .map(aborted -> new AbortedTransaction(
                                aborted.producerId(), aborted.firstOffset(), LogCursor.AT_NEXT_MARKER, -1))
                        .toList();
    }

    @Override
    public void close() {
        brokers.close();
    }
}
