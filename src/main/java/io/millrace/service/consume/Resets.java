package io.millrace.service.consume;

/** The extension through which a test broker reports its resets, so that readers can outlast them. Thread-safe. */
public interface Resets {
    Resets NONE = new Resets() {
        @Override
        public long count() {
            return 0;
        }

        @Override
        public boolean isInProgress() {
            return false;
        }
    };

    /** Returns how many resets have begun. */
    long count();

    boolean isInProgress();
}
