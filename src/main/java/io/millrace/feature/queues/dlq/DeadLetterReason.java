package io.millrace.feature.queues.dlq;

/** The reason that a record was sent to the DLQ. */
public enum DeadLetterReason {
    /** A share consumer rejected it. */
    REJECTED("rejected", "Offset rejected by client."),

    /** It reached the share group's delivery count limit. */
    DELIVERY_LIMIT("delivery-limit", "Offset delivery count exceeded the threshold."),

    /** Retention or a trim removed it before its share group had completed it. */
    EXPIRED("expired", "Record deleted before it was completed."),

    /** Compaction removed it before its share group had completed it. */
    COMPACTED("compacted", "Record compacted away before it was completed."),

    /** It was sent to the DLQ on request, on behalf of a consumer group. */
    NACK("nack", "Record sent to the DLQ on request.");

    private final String label;
    private final String message;

    DeadLetterReason(String label, String message) {
        this.label = label;
        this.message = message;
    }

    /** Returns the machine-readable label. */
    public String label() {
        return label;
    }

    /** Returns the human-readable message, in Kafka's wording where Kafka has one. */
    public String message() {
        return message;
    }
}
