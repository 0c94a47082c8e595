package io.millrace.cli.restore;

import io.millrace.cli.CommandContext;
import io.millrace.common.config.BrokerConfig;
import io.millrace.common.file.FreeSpace;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** A planned restore of a broker from a backup. Confined to the thread that created it. */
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
    void close() throws IOException;

    /** Returns a sentence to append to the message of a failure, or nothing. */
    static String adviceFor(IOException failure) {
        return failure instanceof FreeSpace.ExceededException exceeded && exceeded.fitsWithoutReserve()
                ? " With --allow-low-space the data fits, but a broker on this disk may purge deleted topics, delete expired records and reject producers."
                : "";
    }

    /** Plans the restore from remote storage without changing anything. Provided by a feature. */
    @FunctionalInterface
    interface FromBucket {
        /**
         * Returns the plan.
         *
         * @param cluster the cluster ID; may be empty if remote storage holds only one cluster
         * @throws io.millrace.cli.terminal.CommandFailure with a user-facing message
         */
        Restoration plan(CommandContext context, BrokerConfig config, boolean allowLowSpace, String cluster);
    }

    /** Plans the restore from a directory without changing anything. Provided by a feature. */
    @FunctionalInterface
    interface FromDirectory {
        /** Returns the plan, or throws a {@link io.millrace.cli.terminal.CommandFailure} with a user-facing message. */
        Restoration plan(CommandContext context, BrokerConfig config, boolean allowLowSpace, Directory source);
    }

    /**
     * A backup in a directory.
     *
     * @param asOf selects the newest state that is not later
     * @param brokers the IDs of the new cluster's brokers, beginning with the one to restore; empty for the original's
     */
    record Directory(Path path, Optional<Instant> asOf, List<Integer> brokers) {}
}
