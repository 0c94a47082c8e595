package io.millrace.feature.tiering.runtime;

import io.millrace.feature.tiering.s3.StoreFailure;
import io.millrace.metadata.RemoteLogRange;

/**
 * Signals that an offset range is unreadable because of a problem with its object, rather than an outage or a problem
 * with the reader. Immutable.
 */
final class UnreadableRecordsException extends RuntimeException {
    private static final String ELSEWHERE =
            " If remote.store.endpoint, remote.store.bucket or remote.store.prefix was changed, no data"
                    + " is lost. Revert the change, and do not skip or delete any records."
                    + " If the disks are an older snapshot or copy, a newer manifest has the records. Do not delete them"
                    + " either, but recover the cluster with 'millrace restore'.";

    private final String description;
    private final long from;
    private final long to;
    private final boolean permanent;
    private final boolean costly;

    private UnreadableRecordsException(StoreFailure cause, String more, long from, long to, boolean costly) {
        super(cause.description() + more, null, false, false);
        this.description = cause.description() + more;
        this.from = from;
        this.to = to;
        this.permanent = StoreFailure.lost(cause);
        this.costly = costly;
    }

    /**
     * Wraps a failure that is specific to the object holding the given offsets. Returns any other failure unchanged.
     */
    static Throwable of(Throwable cause, long from, long to) {
        return StoreFailure.ofObject(cause)
                ? new UnreadableRecordsException((StoreFailure) cause, "", from, to, false)
                : cause;
    }

    /** Wraps a failure to read the manifest, which affects all remote records of the partition. */
    static Throwable ofManifest(Throwable cause, RemoteLogRange mark) {
        String more = " This object is the partition's manifest." + (StoreFailure.missing(cause) ? ELSEWHERE : "")
                + (StoreFailure.lost(cause)
                        ? " Uploads are suspended until the manifest is restored or all records before offset "
                                + mark.endOffset() + " are deleted."
                        : " Uploads are suspended until it is readable.");
        return StoreFailure.ofObject(cause)
                ? new UnreadableRecordsException(
                        (StoreFailure) cause, more, mark.startOffset(), mark.endOffset(), false)
                : cause;
    }

    /** Creates the exception for records that were downloaded but are corrupt. */
    static UnreadableRecordsException corrupt(String description, long from, long to) {
        return new UnreadableRecordsException(StoreFailure.corrupt(description), "", from, to, true);
    }

    /** Returns the description of the object's problem. */
    String description() {
        return description;
    }

    long from() {
        return from;
    }

    /** Returns the end offset, exclusive. */
    long to() {
        return to;
    }

    /** Returns whether the failure is known to be permanent. */
    boolean permanent() {
        return permanent;
    }

    /** Returns whether checking for recovery requires a full download. */
    boolean costly() {
        return costly;
    }
}
