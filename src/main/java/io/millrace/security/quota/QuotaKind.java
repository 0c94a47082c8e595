package io.millrace.security.quota;

import java.util.Optional;

/** The type of a quota. */
public enum QuotaKind {
    /** Produce request bytes per second. */
    PRODUCED_BYTES("producer_byte_rate", true),
    /** Fetch response bytes per second. */
    FETCHED_BYTES("consumer_byte_rate", true),
    /** Request processing time, as a percentage of one thread. */
    REQUEST_TIME("request_percentage", false),
    /** Partitions created or deleted per second. */
    MUTATIONS("controller_mutation_rate", false),
    /** New connections per second from one address. */
    CONNECTIONS("connection_creation_rate", true);

    private final String word;
    private final boolean whole;

    QuotaKind(String word, boolean whole) {
        this.word = word;
        this.whole = whole;
    }

    /** Returns Kafka's name for this quota. */
    public String word() {
        return word;
    }

    /** Returns whether the limit must be an integer. */
    public boolean isWhole() {
        return whole;
    }

    /** Returns whether this quota applies to IP addresses rather than to users and client IDs. */
    public boolean isOfAddresses() {
        return this == CONNECTIONS;
    }

    /**
     * Returns whether this quota can be shared across brokers. Request time and connection quotas protect a single
     * broker from overload, regardless of the load on others.
     */
    boolean isSharable() {
        return this != REQUEST_TIME && this != CONNECTIONS;
    }

    /** Returns the quota type with this Kafka name. */
    public static Optional<QuotaKind> named(String word) {
        for (QuotaKind kind : values()) {
            if (kind.word.equals(word)) {
                return Optional.of(kind);
            }
        }
        return Optional.empty();
    }
}
