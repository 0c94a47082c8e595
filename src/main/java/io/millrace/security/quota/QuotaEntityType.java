package io.millrace.security.quota;

import java.util.Optional;

/** The entity type of a quota. */
public enum QuotaEntityType {
    USER("user"),
    CLIENT_ID("client-id"),
    IP("ip");

    private final String word;

    QuotaEntityType(String word) {
        this.word = word;
    }

    /** Returns Kafka's name for this entity type. */
    public String word() {
        return word;
    }

    /** Returns the entity type with this Kafka name. */
    public static Optional<QuotaEntityType> named(String word) {
        for (QuotaEntityType subject : values()) {
            if (subject.word.equals(word)) {
                return Optional.of(subject);
            }
        }
        return Optional.empty();
    }
}
