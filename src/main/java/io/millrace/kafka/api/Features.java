package io.millrace.kafka.api;

/** Kafka's cluster feature flags and this broker's level for each. Stateless. */
public final class Features {
    /** Tells producers that each of their transactions gets its own epoch (KIP-890). */
    public static final String TRANSACTION_VERSION = "transaction.version";

    /** The feature level of the stored data. Updating it finalizes an upgrade. */
    public static final String METADATA_LEVEL = "millrace.metadata.level";

    private static final short TRANSACTION_V2 = 2;

    private Features() {}

    /** Returns a feature's level; zero if it is disabled or unknown to this broker. */
    public static short level(String feature) {
        return feature.equals(TRANSACTION_VERSION) ? TRANSACTION_V2 : 0;
    }
}
