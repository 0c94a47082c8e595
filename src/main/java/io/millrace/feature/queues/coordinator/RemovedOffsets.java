package io.millrace.feature.queues.coordinator;

/** What a partition's log can still tell about offsets whose records are gone. Ranges are inclusive. */
public interface RemovedOffsets {
    /** A log without transactions and compaction. */
    RemovedOffsets UNCOMPACTED = new RemovedOffsets() {
        @Override
        public long minJobCount(long first, long last) {
            return last - first + 1;
        }

        @Override
        public long maxJobCount(long first, long last) {
            return last - first + 1;
        }

        @Override
        public boolean areGapsJobs() {
            return false;
        }

        @Override
        public long compactedBelow() {
            return 0;
        }
    };

    /** Returns the size of a range, less the offsets that may have held no job, such as transaction markers. */
    long minJobCount(long first, long last);

    /** Returns the size of a range, less the offsets that are known to be transaction markers or aborted. */
    long maxJobCount(long first, long last);

    /** Returns whether compaction may have removed jobs. Otherwise a gap in the log never held one. */
    boolean areGapsJobs();

    /** Returns the offset below which compaction may have left gaps by now. */
    long compactedBelow();
}
