package io.millrace.tiering;

import io.millrace.cluster.TierMark;
import io.millrace.store.s3.StoreFailure;
import io.millrace.store.s3.StoreFailure.Kind;

/** Records that do not come from the object store because of the object that they are in, whoever asks for them. Immutable. */
final class UnreadableRecords extends RuntimeException {
    private static final String ELSEWHERE =
            " If remote.store.endpoint, remote.store.bucket or remote.store.prefix was changed, no data"
                    + " is lost. Revert the change, and do not skip or delete any records.";

    private final String sentence;
    private final long from;
    private final long to;
    private final boolean lasting;
    private final boolean costly;

    private UnreadableRecords(StoreFailure cause, String more, long from, long to, boolean costly) {
        super(cause.sentence() + more, null, false, false);
        this.sentence = cause.sentence() + more;
        this.from = from;
        this.to = to;
        this.lasting = cause.kind() != Kind.TEMPORARY;
        this.costly = costly;
    }

    /** What a failure means for the records of an object; itself where it is no fault of the object. */
    static Throwable of(Throwable cause, long from, long to) {
        return StoreFailure.ofObject(cause) ? new UnreadableRecords((StoreFailure) cause, "", from, to, false) : cause;
    }

    /** What a failure means where the list of all objects of a partition cannot be had. */
    static Throwable ofList(Throwable cause, TierMark mark) {
        String more = " This object is the partition's manifest." + (StoreFailure.missing(cause) ? ELSEWHERE : "")
                + " Uploads are suspended until the manifest is restored or all records before offset "
                + mark.endOffset() + " are deleted.";
        return StoreFailure.ofObject(cause)
                ? new UnreadableRecords((StoreFailure) cause, more, mark.startOffset(), mark.endOffset(), false)
                : cause;
    }

    /** For records that came and are damaged. */
    static UnreadableRecords damaged(String sentence, long from, long to) {
        return new UnreadableRecords(StoreFailure.spoilt(sentence), "", from, to, true);
    }

    /** What is wrong with the object. */
    String sentence() {
        return sentence;
    }

    long from() {
        return from;
    }

    /** Exclusive. */
    long to() {
        return to;
    }

    /** Whether it is clear that trying again does not help. */
    boolean lasting() {
        return lasting;
    }

    /** Whether only reading all of it again tells that it is well. */
    boolean costly() {
        return costly;
    }
}
