package io.millrace.feature.queues.coordinator;

/** What a partition's log can still tell about offsets whose records are gone. */
public interface RemovedOffsets {
    /** A log without transactions and compaction. */
    RemovedOffsets UNCOMPACTED = new RemovedOffsets() {
        @Override
        public long jobCount(long first, long last) {
            return last - first + 1;
        }

        @Override
        public boolean areGapsJobs() {
            return false;
        }
    };

    /** Returns the size of an inclusive range, less the offsets that are known to be transaction markers or aborted. */
    long jobCount(long first, long last);

    /** Returns whether compaction may have removed jobs of the group. Otherwise a gap in the log never held one. */
    boolean areGapsJobs();
}
