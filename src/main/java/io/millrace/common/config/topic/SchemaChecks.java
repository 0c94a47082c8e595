package io.millrace.common.config.topic;

import java.util.Arrays;
import java.util.Optional;

/**
 * The schema validation configs of a topic. Immutable.
 *
 * @param keys whether keys must have a registered schema
 * @param values whether values must have a registered schema
 */
public record SchemaChecks(
        boolean keys, boolean values, SubjectNameStrategy keySubject, SubjectNameStrategy valueSubject) {
    /** The subject name strategy, which determines the subject that a schema must be registered under. */
    public enum SubjectNameStrategy {
        /** The topic name followed by {@code -key} or {@code -value}. */
        TOPIC_NAME("TopicNameStrategy"),
        /** The fully qualified record name. */
        RECORD_NAME("RecordNameStrategy"),
        /** The topic name and the record name, joined by a dash. */
        TOPIC_RECORD_NAME("TopicRecordNameStrategy");

        private final String className;

        SubjectNameStrategy(String className) {
            this.className = className;
        }

        /** Returns the strategy for a Confluent strategy class name, simple or fully qualified. */
        public static Optional<SubjectNameStrategy> of(String name) {
            String simple = name.substring(name.lastIndexOf('.') + 1);
            return Arrays.stream(values())
                    .filter(subject -> subject.className.equals(simple))
                    .findFirst();
        }
    }

    /** Whether keys or values are validated. */
    public boolean isEnabled() {
        return keys || values;
    }
}
