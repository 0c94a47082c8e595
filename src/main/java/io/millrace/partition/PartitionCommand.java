package io.millrace.partition;

/** A unit of work for a partition's owner. */
interface PartitionCommand {
    /** Runs on the owner's context. */
    void run(PartitionWriter writer);

    /** Returns the record bytes that the command carries, which count toward the limit of a duty cycle. */
    default int sizeBytes() {
        return 0;
    }
}
