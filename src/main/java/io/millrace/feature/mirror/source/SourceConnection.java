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
    private int askedBytes;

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
        return askedBytes > 0;
    }

    /** Returns the maximum size of the pending response. */
    int askedBytes() {
        return askedBytes;
    }

    int wantedBytes() {
        return wantedBytes;
    }

    void asked(int maxBytes) {
        askedBytes = maxBytes;
    }

    void answered(int sizeBytes) {
        if (sizeBytes > askedBytes / 2) {
            wantedBytes = Math.min(MAX_BYTES, wantedBytes * 2);
        } else if (sizeBytes < askedBytes / 8) {
            wantedBytes = Math.max(FIRST_BYTES, wantedBytes / 2);
        }
        askedBytes = 0;
    }

    void failed() {
        askedBytes = 0;
    }
}
