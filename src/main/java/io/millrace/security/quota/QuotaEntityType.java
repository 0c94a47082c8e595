package io.millrace.security.quota;

import java.util.Optional;

/** The entity type of a quota. */
public enum QuotaEntityType {
    USER("user"),
    CLIENT_ID("client-id"),
    IP("ip");

    private final String kafkaName;

    QuotaEntityType(String kafkaName) {
        this.kafkaName = kafkaName;
    }

    /** Returns Kafka's name for this entity type. */
    public String kafkaName() {
        return kafkaName;
    }

    /** Returns the entity type with this Kafka name. */
    public static Optional<QuotaEntityType> forName(String kafkaName) {
        for (QuotaEntityType subject : values()) {
            if (subject.kafkaName.equals(kafkaName)) {
                return Optional.of(subject);
            }
        }
        return Optional.empty();
    }
}
