package io.millrace.kafka.net;

import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceRequestData.TopicProduceData;
import org.apache.kafka.common.protocol.ApiKeys;

/** Estimates the memory that a request holds. Stateless. */
final class RequestCost {
    /** The objects of any request and of its response. */
    static final int MIN_BYTES = 4 << 10;

    /** Heap for each byte of a request that consists of small fields. */
    private static final int DECODED_FACTOR = 12;

    /** The same for a request that is mostly opaque bytes, such as JoinGroup. */
    private static final int OPAQUE_FACTOR = 2;

    /** The command, the queue entry and the response of one partition in a produce request. */
    private static final int APPEND_BYTES = 512;

    private RequestCost() {}

    /** Returns the bytes to reserve for a request of this length before it is read. */
    static int of(short apiKey, int length) {
        if (apiKey == ApiKeys.PRODUCE.id) {
            return Math.max(MIN_BYTES, length);
        }
        boolean opaque = ApiKeys.hasId(apiKey) && ApiKeys.forId(apiKey).requiresDelayedAllocation;
        return Math.max(MIN_BYTES, length * (opaque ? OPAQUE_FACTOR : DECODED_FACTOR));
    }

    /** The heap that the partitions of a produce request take beyond {@link #MIN_BYTES}. */
    static long ofAppends(ProduceRequestData request) {
        long partitions = 0;
        for (TopicProduceData topic : request.topicData()) {
            partitions += topic.partitionData().size();
        }
        return Math.max(0, partitions * APPEND_BYTES - MIN_BYTES);
    }
}
