package io.millrace.feature.mirror.source;

import org.apache.kafka.common.Node;

/**
 * One connection to a source broker, with one request in flight, because Kafka processes only one per connection at a
 * time. The fetch size grows with the volume received, since throughput over a long distance depends on the bytes in
 * flight. Confined to the stream's thread.
 */
final class SourceConnection {
    private static final int FIRST_BYTES = 1 << 20;
    private static final int MAX_BYTES = 8 << 20;

    private final int broker;
    private final Node node;
    private int wantedBytes = FIRST_BYTES;
    private int requestedBytes;

    SourceConnection(int broker, Node node) {
        this.broker = broker;
        this.node = node;
    }

    int broker() {
        return broker;
    }

    /** Returns the remote broker, under a node ID that is unique to this connection. */
    Node node() {
        return node;
    }

    boolean isBusy() {
        return requestedBytes > 0;
    }

    /** Returns the maximum size of the pending response. */
    int requestedBytes() {
        return requestedBytes;
    }

    int wantedBytes() {
        return wantedBytes;
    }

    void onRequest(int maxBytes) {
        requestedBytes = maxBytes;
    }

    void onResponse(int sizeBytes) {
        if (sizeBytes > requestedBytes / 2) {
            wantedBytes = Math.min(MAX_BYTES, wantedBytes * 2);
        } else if (sizeBytes < requestedBytes / 8) {
            wantedBytes = Math.max(FIRST_BYTES, wantedBytes / 2);
        }
        requestedBytes = 0;
    }

    void failed() {
        requestedBytes = 0;
    }
}
