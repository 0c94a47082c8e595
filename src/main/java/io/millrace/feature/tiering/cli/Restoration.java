package io.millrace.feature.tiering.cli;

import io.millrace.cli.start.StartRequest;
import java.util.List;

/** A planned restore of a broker from its cluster's remote storage. Confined to the thread that created it. */
public interface Restoration extends AutoCloseable {
    /** Describes what will and will not be restored. */
    List<String> plan();

    /** Returns one line for each range of records that is missing from the bucket. */
    List<String> missingRanges();

    /**
     * Restores the broker's directories and verifies them.
     *
     * @param allowMissing whether logs that fail the verification are kept
     * @return the result of the verification
     * @throws io.millrace.cli.terminal.CommandFailure with a user-facing message; the restore can be run again
     */
    List<String> execute(boolean allowMissing);

    @Override
    void close();

    /** Plans a restore. */
    @FunctionalInterface
    interface Planner {
        /**
         * Builds the plan without changing anything.
         *
         * @param cluster the cluster ID; may be empty if remote storage holds only one cluster
         * @throws io.millrace.cli.terminal.CommandFailure with a user-facing message
         */
        Restoration plan(StartRequest request, String cluster);
    }
}
