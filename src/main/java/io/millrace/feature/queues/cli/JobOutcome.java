package io.millrace.feature.queues.cli;

/** How one run of a job has ended. Immutable. */
sealed interface JobOutcome {
    record Done() implements JobOutcome {}

    record Failed(String reason) implements JobOutcome {}

    /** The worker has cut the job off, or has not started it. That is not the job's fault, so it keeps its attempt. */
    record Interrupted() implements JobOutcome {}
}
