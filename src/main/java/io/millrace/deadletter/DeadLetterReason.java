package io.millrace.deadletter;

/** Why a record became a dead letter. */
public enum DeadLetterReason {
    /** A share consumer rejected it. */
    REJECTED("rejected", "Offset rejected by client."),

    /** It was delivered to a share group as often as it may be. */
    DELIVERY_LIMIT("delivery-limit", "Offset delivery count exceeded the threshold."),

    /** Somebody gave it up for a group that commits positions. */
    NACK("nack", "Record sent to the DLQ on request.");

    private final String label;
    private final String message;

    DeadLetterReason(String label, String message) {
        this.label = label;
        this.message = message;
    }

    /** For programs. */
    public String label() {
        return label;
    }

    /** For people, in Kafka's words where Kafka has them. */
    public String message() {
        return message;
    }
}
