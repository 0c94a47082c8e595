package io.millrace.bench.comparison;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.Records;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.requests.FetchResponse;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.requests.RequestUtils;
import org.apache.kafka.common.requests.ResponseHeader;

/** Encodes Produce and Fetch requests for one partition, and checks their responses. */
final class Frames {
    /** The last version of both APIs that names topics. */
    private static final short VERSION = 12;

    private static final int TIMEOUT_MS = 30_000;
    private static final int FETCH_WAIT_MS = 500;
    private static final int FETCH_BYTES = 1 << 20;

    private Frames() {}

    /** Returns an acks=all request with one batch, in a direct buffer that a socket can send without a copy. */
    static ByteBuffer produce(String topic, int partition, int recordCount, int recordBytes) {
        SimpleRecord[] records = new SimpleRecord[recordCount];
        Arrays.fill(records, new SimpleRecord(System.currentTimeMillis(), value(recordBytes)));
        var request = new ProduceRequestData().setAcks((short) -1).setTimeoutMs(TIMEOUT_MS);
        request.topicData()
                .add(new ProduceRequestData.TopicProduceData()
                        .setName(topic)
                        .setPartitionData(List.of(new ProduceRequestData.PartitionProduceData()
                                .setIndex(partition)
                                .setRecords(MemoryRecords.withRecords(Compression.NONE, records)))));
        ByteBuffer frame = frame(ApiKeys.PRODUCE, request);
        return ByteBuffer.allocateDirect(frame.remaining()).put(frame).flip();
    }

    static byte[] value(int sizeBytes) {
        byte[] value = new byte[sizeBytes];
        new Random(1).nextBytes(value);
        return value;
    }

    /** Returns a request that waits for the first record at or after {@code offset}. */
    static ByteBuffer fetch(String topic, int partition, long offset) {
        var wanted = new FetchRequestData.FetchPartition()
                .setPartition(partition)
                .setFetchOffset(offset)
                .setPartitionMaxBytes(FETCH_BYTES);
        return frame(
                ApiKeys.FETCH,
                new FetchRequestData()
                        .setMaxWaitMs(FETCH_WAIT_MS)
                        .setMinBytes(1)
                        .setTopics(List.of(new FetchRequestData.FetchTopic()
                                .setTopic(topic)
                                .setPartitions(List.of(wanted)))));
    }

    private static ByteBuffer frame(ApiKeys api, ApiMessage request) {
        RequestHeader header = new RequestHeader(api, VERSION, "benchmark", 0);
        ByteBuffer body = RequestUtils.serialize(header.data(), header.headerVersion(), request, VERSION);
        return ByteBuffer.allocate(Integer.BYTES + body.remaining())
                .putInt(body.remaining())
                .put(body)
                .flip();
    }

    /** Fails unless the response acknowledges its batch. */
    static void checkProduced(ByteBuffer response) throws IOException {
        var topic = new ProduceResponseData(body(ApiKeys.PRODUCE, response), VERSION)
                .responses()
                .iterator()
                .next();
        check(ApiKeys.PRODUCE, topic.partitionResponses().get(0).errorCode());
    }

    /** Returns the records of the response, or fails if it has an error. */
    static Records fetched(ByteBuffer response) throws IOException {
        var fetched = new FetchResponseData(body(ApiKeys.FETCH, response), VERSION);
        check(ApiKeys.FETCH, fetched.errorCode());
        var partition = fetched.responses().get(0).partitions().get(0);
        check(ApiKeys.FETCH, partition.errorCode());
        return FetchResponse.recordsOrFail(partition);
    }

    private static ByteBufferAccessor body(ApiKeys api, ByteBuffer response) {
        ResponseHeader.parse(response, api.responseHeaderVersion(VERSION));
        return new ByteBufferAccessor(response);
    }

    private static void check(ApiKeys api, short errorCode) throws IOException {
        if (errorCode != Errors.NONE.code()) {
            throw new IOException("a " + api.name + " request failed with " + Errors.forCode(errorCode));
        }
    }
}
