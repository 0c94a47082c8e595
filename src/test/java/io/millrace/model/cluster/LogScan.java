package io.millrace.model.cluster;

import static org.apache.kafka.common.IsolationLevel.READ_UNCOMMITTED;

import io.millrace.model.state.Message;
import io.millrace.testkit.FatJarNode;
import io.millrace.testkit.WireClient;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.PriorityQueue;
import java.util.Set;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.ControlRecordType;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.utils.Utils;

/** Fetches a partition from one broker, which a stock consumer cannot be made to do. Owned by the thread of its sequence. */
public final class LogScan {
    private static final int FETCH_VERSION = 12;
    private static final int MAX_WAIT_MS = 300;

    private final Life life;
    private final TopicPartition partition;
    private final IsolationLevel isolation;
    private final int maxBytes;
    private final Map<Message, Long> timestamps = new LinkedHashMap<>();
    private long position;
    private boolean endsWithCommit;

    public LogScan(Life life, TopicPartition partition, IsolationLevel isolation, long from, int maxBytes) {
        this.life = life;
        this.partition = partition;
        this.isolation = isolation;
        this.position = from;
        this.maxBytes = maxBytes;
    }

    /** Reads what the leader has from an offset on. */
    public static LogScan tail(Life life, int partition, long from) {
        return new LogScan(life, life.partition(partition), READ_UNCOMMITTED, from, 1 << 20)
                .readTo(
                        life.brokers().node(life.describe(partition).leader().id()),
                        life.offsets().end(partition));
    }

    public LogScan readTo(FatJarNode broker, long end) {
        life.retry("fetches reach the end", () -> {
            try (WireClient wire = broker.wire()) {
                while (position < end) {
                    fetch(wire);
                }
            }
        });
        return this;
    }

    /** Returns the records in the order in which they were read, with their timestamps. */
    public Map<Message, Long> records() {
        return timestamps;
    }

    public boolean endsWithCommit() {
        return endsWithCommit;
    }

    /** Fetches once, and throws if that made no progress. */
    private void fetch(WireClient wire) {
        var response = request(wire, position);
        long before = position;
        Errors error = Errors.forCode(response.errorCode());
        // A follower that lacks the offset names its leader instead of returning the error.
        if (error == Errors.OFFSET_OUT_OF_RANGE || response.preferredReadReplica() >= 0) {
            position = Math.max(position, startOfReplica(wire));
        } else if (error == Errors.NONE) {
            read(response);
        }
        Life.expect(
                position > before,
                partition + " stays at offset " + position + " of " + response.highWatermark() + " with error "
                        + error);
    }

    /** Each replica applies retention by itself. */
    private long startOfReplica(WireClient wire) {
        long end = life.offsets().end(partition.partition());
        long start = request(wire, end).logStartOffset();
        life.model().observeStart(partition.partition(), start, end, System.currentTimeMillis());
        return start;
    }

    private FetchResponseData.PartitionData request(WireClient wire, long offset) {
        var wanted = new FetchRequestData.FetchPartition()
                .setPartition(partition.partition())
                .setFetchOffset(offset)
                .setPartitionMaxBytes(maxBytes);
        var request = new FetchRequestData()
                .setMaxWaitMs(MAX_WAIT_MS)
                .setMinBytes(1)
                .setIsolationLevel(isolation.id())
                .setTopics(List.of(new FetchRequestData.FetchTopic()
                        .setTopic(partition.topic())
                        .setPartitions(List.of(wanted))));
        return ((FetchResponseData) wire.ask(ApiKeys.FETCH, FETCH_VERSION, request))
                .responses()
                .get(0)
                .partitions()
                .get(0);
    }

    private void read(FetchResponseData.PartitionData response) {
        var ahead = new PriorityQueue<>(Comparator.comparingLong(FetchResponseData.AbortedTransaction::firstOffset));
        ahead.addAll(Objects.requireNonNullElse(response.abortedTransactions(), List.of()));
        Set<Long> abortedProducers = new HashSet<>();
        for (RecordBatch batch : ((MemoryRecords) response.records()).batches()) {
            batch.ensureValid();
            while (!ahead.isEmpty() && ahead.element().firstOffset() <= batch.lastOffset()) {
                abortedProducers.add(ahead.remove().producerId());
            }
            for (Record record : batch) {
                endsWithCommit =
                        batch.isControlBatch() && ControlRecordType.parse(record.key()) == ControlRecordType.COMMIT;
                if (batch.isControlBatch()) {
                    if (!endsWithCommit) {
                        abortedProducers.remove(batch.producerId());
                    }
                } else if (record.offset() >= position
                        && !(batch.isTransactional() && abortedProducers.contains(batch.producerId()))) {
                    String value = record.hasValue() ? Utils.utf8(record.value()) : null;
                    timestamps.put(
                            new Message(partition.partition(), record.offset(), Utils.utf8(record.key()), value),
                            record.timestamp());
                }
            }
            position = Math.max(position, batch.nextOffset());
        }
    }
}
