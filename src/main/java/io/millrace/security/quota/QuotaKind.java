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

    private final String kafkaName;
    private final boolean integral;

    QuotaKind(String kafkaName, boolean integral) {
        this.kafkaName = kafkaName;
        this.integral = integral;
    }

    /** Returns Kafka's name for this quota. */
    public String kafkaName() {
        return kafkaName;
    }

    /** Returns whether the limit must be an integer. */
    public boolean isIntegral() {
        return integral;
    }

    /** Returns whether this quota applies to IP addresses rather than to users and client IDs. */
    public boolean isIpQuota() {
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
    public static Optional<QuotaKind> forName(String kafkaName) {
        for (QuotaKind kind : values()) {
            if (kind.kafkaName.equals(kafkaName)) {
                return Optional.of(kind);
            }
        }
        return Optional.empty();
    }
}
