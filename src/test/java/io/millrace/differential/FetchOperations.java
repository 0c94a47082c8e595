package io.millrace.differential;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.StreamSupport;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchRequestData.FetchPartition;
import org.apache.kafka.common.message.FetchRequestData.FetchTopic;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.FetchResponseData.PartitionData;
import org.apache.kafka.common.message.ListOffsetsRequestData;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsPartition;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsTopic;
import org.apache.kafka.common.message.ListOffsetsResponseData;
import org.apache.kafka.common.message.OffsetForLeaderEpochRequestData;
import org.apache.kafka.common.message.OffsetForLeaderEpochRequestData.OffsetForLeaderPartition;
import org.apache.kafka.common.message.OffsetForLeaderEpochRequestData.OffsetForLeaderTopic;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.ControlRecordType;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.requests.FetchResponse;

/** Requests that read a log or its offsets. */
final class FetchOperations {
    static final List<Operation> ALL = List.of(
            Operation.write("fetch", FetchOperations::fetch),
            Operation.read("read", FetchOperations::read),
            Operation.read("list-offsets", FetchOperations::listOffsets),
            Operation.read("epoch-end", FetchOperations::epochEnd));

    static final long LATEST = -1;
    static final long EARLIEST = -2;

    private static final int BY_NAME = 12;
    private static final int FIRST_WITH_SESSIONS = 7;
    private static final int MAX_BYTES = 1 << 20;

    private FetchOperations() {}

    /** One request, whose batches are compared with their headers. */
    private static void fetch(Session session, Step step) {
        String use = step.any("session", "none", "none", "none", "new", "next", "next");
        boolean continues = use.equals("next") && session.fetchSessionId != 0;
        int version = continues ? session.fetchSessionVersion : step.version(ApiKeys.FETCH);
        String topic = session.topic(step);
        int partition = Session.partition(step);
        long offset = step.anyInt("offset", 0, 0, 0, 1, 2, 4, 9, 20, -1)
                + Math.max(0, offset(session, topic, partition, EARLIEST, 0));
        FetchRequestData request = request(session, topic, partition, offset)
                .setIsolationLevel((byte) step.anyInt("isolation", 0, 1))
                .setMaxBytes(step.rareInt("max-bytes", MAX_BYTES, 0, 1, 200));
        request.topics()
                .get(0)
                .partitions()
                .get(0)
                .setPartitionMaxBytes(step.rareInt("partition-bytes", MAX_BYTES, 0, 1, 200))
                .setCurrentLeaderEpoch(leaderEpoch(session, step));
        if (version >= FIRST_WITH_SESSIONS && !use.equals("none")) {
            request.setSessionId(continues ? session.fetchSessionId : 0)
                    .setSessionEpoch(continues ? session.fetchSessionEpoch + step.rareInt("session-epoch", 0, 1) : 0);
        }
        FetchResponseData response = session.query(request, version, FetchResponseData.class);
        if (request.sessionEpoch() >= 0 && response.errorCode() == 0) {
            session.fetchSessionId = response.sessionId();
            session.fetchSessionEpoch = request.sessionEpoch() + 1;
            session.fetchSessionVersion = version;
        }
        for (var topicResponse : response.responses()) {
            for (PartitionData data : topicResponse.partitions()) {
                if (request.isolationLevel() == 1 && data.errorCode() == 0) {
                    separateUnusedAborts(session, data);
                }
                for (RecordBatch batch : FetchResponse.recordsOrFail(data).batches()) {
                    session.observe("batch[" + batch.baseOffset() + "]", Batches.describe(session, batch));
                    batch.forEach(record -> session.observe(
                            "record[" + record.offset() + "]", Batches.describe(session, batch, record)));
                }
            }
        }
        session.observe(response, version);
    }

    /** Moves aborted transactions that cannot affect the returned records to their own path, so that an allowance can name them. */
    private static void separateUnusedAborts(Session session, PartitionData data) {
        long lastOffset = StreamSupport.stream(
                        FetchResponse.recordsOrFail(data).batches().spliterator(), false)
                .mapToLong(RecordBatch::lastOffset)
                .max()
                .orElse(-1);
        if (data.abortedTransactions() != null) {
            var unused = data.abortedTransactions().stream()
                    .filter(txn -> txn.firstOffset() > lastOffset)
                    .toList();
            unused.forEach(txn -> session.observe("unusedAbort[" + txn.firstOffset() + "]", "listed"));
            data.abortedTransactions().removeAll(unused);
        } else if (lastOffset < 0) {
            session.observe("unusedAbort", "null");
            data.setAbortedTransactions(List.of());
        }
    }

    private static int leaderEpoch(Session session, Step step) {
        return session.restarted ? -1 : step.rareInt("leader-epoch", -1, 0, 0, 1);
    }

    private static void read(Session session, Step step) {
        int isolation = step.anyInt("isolation", 0, 1);
        for (String topic : List.of("a", "b")) {
            for (int partition = 0; partition < 2; partition++) {
                observeLog(session, topic, partition, isolation);
            }
        }
    }

    static void observeLog(Session session, String shortName, int partition, int isolation) {
        String topic = session.name(shortName);
        String path = shortName + "-" + partition;
        session.observe(path + ".start", offset(session, topic, partition, EARLIEST, isolation));
        session.observe(path + ".end", offset(session, topic, partition, LATEST, isolation));
        consume(session, topic, partition, isolation)
                .forEach((offset, record) -> session.observe(path + "[" + offset + "]", record));
    }

    /** The records that a consumer gets, by offset. */
    static SortedMap<Long, String> consume(Session session, String topic, int partition, int isolation) {
        SortedMap<Long, String> records = new TreeMap<>();
        long end = offset(session, topic, partition, LATEST, isolation);
        long position = offset(session, topic, partition, EARLIEST, isolation);
        while (position < end) {
            FetchRequestData request =
                    request(session, topic, partition, position).setIsolationLevel((byte) isolation);
            PartitionData data = session.query(request, BY_NAME, FetchResponseData.class)
                    .responses()
                    .get(0)
                    .partitions()
                    .get(0);
            long next = consume(session, data, position, records);
            if (next == position) {
                records.put(position, "no progress: " + Errors.forCode(data.errorCode()));
                break;
            }
            position = next;
        }
        return records;
    }

    private static long consume(Session session, PartitionData data, long from, Map<Long, String> records) {
        var aborted = new ArrayList<>(Objects.requireNonNullElse(data.abortedTransactions(), List.of()));
        long next = from;
        for (RecordBatch batch : FetchResponse.recordsOrFail(data).batches()) {
            var current = aborted.stream()
                    .filter(txn -> txn.producerId() == batch.producerId() && txn.firstOffset() <= batch.lastOffset())
                    .toList();
            for (Record record : batch) {
                if (batch.isControlBatch()) {
                    if (ControlRecordType.parse(record.key()) == ControlRecordType.ABORT) {
                        aborted.removeAll(current);
                    }
                } else if (record.offset() >= from && (current.isEmpty() || !batch.isTransactional())) {
                    records.put(record.offset(), Batches.describe(session, batch, record));
                }
            }
            next = batch.nextOffset();
        }
        return next;
    }

    private static FetchRequestData request(Session session, String topic, int partition, long offset) {
        return new FetchRequestData()
                .setMaxBytes(MAX_BYTES)
                .setTopics(List.of(new FetchTopic()
                        .setTopic(topic)
                        .setTopicId(session.topicId(topic))
                        .setPartitions(List.of(new FetchPartition()
                                .setPartition(partition)
                                .setFetchOffset(offset)
                                .setPartitionMaxBytes(MAX_BYTES)))));
    }

    private static void listOffsets(Session session, Step step) {
        int version = step.version(ApiKeys.LIST_OFFSETS);
        int special = step.anyInt("timestamp", 0, 1, 1, 1, 1, -1, -2, -3, -3, -4, -5, -6, -7);
        long timestamp = special <= 0
                ? special
                : session.time(Duration.ofDays(-1)
                        .plusHours(step.anyInt("hour", 0, 1, 2, 3, 4, 5, 6))
                        .plusMillis(step.anyInt("ms", 0, 2, 4)));
        ListOffsetsRequestData request = listRequest(session.topic(step), Session.partition(step), timestamp)
                .setIsolationLevel((byte) (version < 2 ? 0 : step.anyInt("isolation", 0, 1)));
        request.topics().get(0).partitions().get(0).setCurrentLeaderEpoch(leaderEpoch(session, step));
        session.call(request, version);
    }

    /** The earliest or latest offset, or -1 after an error. */
    static long offset(Session session, String topic, int partition, long which, int isolation) {
        ListOffsetsRequestData request = listRequest(topic, partition, which).setIsolationLevel((byte) isolation);
        return session.query(request, 7, ListOffsetsResponseData.class)
                .topics()
                .get(0)
                .partitions()
                .get(0)
                .offset();
    }

    private static ListOffsetsRequestData listRequest(String topic, int partition, long timestamp) {
        return new ListOffsetsRequestData()
                .setReplicaId(-1)
                .setTimeoutMs(60_000)
                .setTopics(List.of(new ListOffsetsTopic()
                        .setName(topic)
                        .setPartitions(List.of(new ListOffsetsPartition()
                                .setPartitionIndex(partition)
                                .setTimestamp(timestamp)))));
    }

    private static void epochEnd(Session session, Step step) {
        if (session.restarted) {
            return;
        }
        OffsetForLeaderEpochRequestData request = new OffsetForLeaderEpochRequestData().setReplicaId(-1);
        request.topics()
                .add(new OffsetForLeaderTopic()
                        .setTopic(session.topic(step))
                        .setPartitions(List.of(new OffsetForLeaderPartition()
                                .setPartition(Session.partition(step))
                                .setCurrentLeaderEpoch(leaderEpoch(session, step))
                                .setLeaderEpoch(step.anyInt("of-epoch", 0, 1, -1)))));
        session.call(request, step.version(ApiKeys.OFFSET_FOR_LEADER_EPOCH));
    }
}
