package io.millrace.cli.start;

import java.util.List;

/** A node that is about to get back what its cluster had in the object store. Confined to the thread that made it. */
public interface Restoration extends AutoCloseable {
    /** What will be there and what will not, in sentences. */
    List<String> plan();

    /** A line for each range of records that the bucket should have and has not. */
    List<String> missing();

    /**
     * Fills the node's directories and verifies them.
     *
     * @param allowMissing whether logs that fail the verification are kept
     * @return the result of the verification
     * @throws io.millrace.cli.terminal.CommandFailure with a sentence for a person; what was begun can be begun again
     */
    List<String> carryOut(boolean allowMissing);

    @Override
    void close();

    /** Finds out what there is; given by the composition root. */
    @FunctionalInterface
    interface Maker {
        /**
         * Reads the plan; nothing is changed yet.
         *
         * @param cluster id of the cluster; empty where the store has only one
         * @throws io.millrace.cli.terminal.CommandFailure with a sentence for a person
         */
        Restoration plan(StartRequest request, String cluster);
    }
}
