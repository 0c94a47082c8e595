package io.millrace.metadata.imported;

import java.util.List;

/**
 * Metadata imported from Kafka that has no dedicated representation here: SCRAM credentials, ACLs, quotas, delegation
 * tokens, features and unsupported configs. It is retained for future use, along with the names and IDs of the Kafka
 * cluster's topics. Immutable.
 *
 * @param source identifies the imported state of Kafka's metadata log and, after a line break, the state that this
 *     broker was about to write to it; empty if nothing was ever imported
 * @param records one record per live entity; removal records are omitted
 */
public record ImportedKafkaMetadata(String source, List<KafkaRecord> records) {
    /** Nothing was imported. */
    public static final ImportedKafkaMetadata NONE = new ImportedKafkaMetadata("", List.of());

    public ImportedKafkaMetadata {
        records = List.copyOf(records);
    }

    /** Returns whether the given state of Kafka's metadata log has already been imported in full. */
    public boolean covers(String state) {
        return source.lines().anyMatch(state::equals);
    }

    /**
     * Returns a copy that also covers {@code next}, the state that this broker is about to write to Kafka's metadata
     * log.
     */
    public ImportedKafkaMetadata alsoCovering(String state, String next) {
        return new ImportedKafkaMetadata(state + '\n' + next, records);
    }

    /** All records of one kind, such as {@code UserScramCredentialRecord}. */
    public List<KafkaRecord> records(String kind) {
        return records.stream().filter(record -> record.kind().equals(kind)).toList();
    }
}
