package io.millrace.metadata;

/** Read access to the current metadata image. Thread-safe because images are immutable. */
public interface ClusterView {
    ClusterImage image();

    /**
     * Returns the latest committed image, which this broker may not have applied yet. Use it only for information about
     * other brokers, such as leader hints: during a leader change, the applied image would send clients back to the old
     * leader.
     */
    default ClusterImage newestImage() {
        return image();
    }

    /** Returns whether too few voters are connected to this broker for a quorum. False during an election. */
    default boolean isQuorumLost() {
        return false;
    }

    /**
     * Returns the controller epoch, which is incremented on every controller election; 0 if no controller is elected.
     */
    default int controllerEpoch() {
        return 0;
    }

    /**
     * Returns the feature level: the number of the highest {@link ChangeKind} that all brokers are known to support; 0
     * until it is determined.
     */
    default int featureLevel() {
        return 0;
    }

    /** Returns whether this kind may be written: the previous release supports it, or the upgrade has been finalized. */
    default boolean supports(ChangeKind kind) {
        return !kind.requiresFinalization() || featureLevel() >= kind.number();
    }

    /** Returns the highest ID that a context of the schema registry is known to have used; 0 if there is none. */
    default int highestSchemaId(String context) {
        return 0;
    }
}
