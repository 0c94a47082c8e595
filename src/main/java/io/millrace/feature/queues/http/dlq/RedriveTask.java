package io.millrace.feature.queues.http.dlq;

import io.millrace.feature.queues.http.model.RedriveStatus;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * The persistent state of a redrive by filter, from which any broker can resume it. Immutable.
 *
 * @param endOffsets see {@link DeadLetterSelection}
 * @param ratePerSecond the maximum number of records per second
 * @param beganMs records written after this time are excluded
 * @param state running, done, cancelled or failed
 * @param message why the task failed, or what could not be redriven; empty if there was no error
 */
record RedriveTask(
        String filter,
        boolean again,
        long max,
        Optional<Map<Integer, Long>> endOffsets,
        RedriveDestination to,
        int ratePerSecond,
        long beganMs,
        long endedMs,
        String state,
        long redriven,
        long failed,
        String message) {
    static final String RUNNING = "running";
    private static final int MAX_MESSAGE_CHARS = 500;

    RedriveTask {
        message = message.length() > MAX_MESSAGE_CHARS ? message.substring(0, MAX_MESSAGE_CHARS) : message;
    }

    static RedriveTask begin(DeadLetterSelection selection, RedriveDestination to, int ratePerSecond, long nowMs) {
        return new RedriveTask(
                selection.filter(),
                selection.again(),
                selection.max(),
                selection.endOffsets(),
                to,
                ratePerSecond,
                nowMs,
                0,
                RUNNING,
                0,
                0,
                "");
    }

    boolean isRunning() {
        return state.equals(RUNNING);
    }

    /** Returns the remaining selection. Redriven records are resolved and are therefore not selected again. */
    DeadLetterSelection selection() {
        return new DeadLetterSelection(
                Map.of(), filter, again, max == Long.MAX_VALUE ? max : Math.max(0, max - redriven), endOffsets);
    }

    RedriveTask progress(long more, long moreFailed, String trouble) {
        return new RedriveTask(
                filter,
                again,
                max,
                endOffsets,
                to,
                ratePerSecond,
                beganMs,
                endedMs,
                state,
                redriven + more,
                failed + moreFailed,
                trouble.isEmpty() ? message : trouble);
    }

    RedriveTask end(String how, String why, long nowMs) {
        return new RedriveTask(
                filter,
                again,
                max,
                endOffsets,
                to,
                ratePerSecond,
                beganMs,
                nowMs,
                how,
                redriven,
                failed,
                why.isEmpty() ? message : why);
    }

    RedriveStatus status() {
        return new RedriveStatus(
                state,
                new RedriveStatus.Task(
                        filter,
                        again,
                        max == Long.MAX_VALUE ? null : max,
                        to.kind().lowerName(),
                        to.topic().isEmpty() ? null : to.topic(),
                        ratePerSecond,
                        beganMs,
                        endedMs == 0 ? null : endedMs,
                        redriven,
                        failed,
                        message,
                        !to.mayCopy()),
                false);
    }

    static RedriveTask of(RedriveStatus status, Optional<Map<Integer, Long>> endOffsets) {
        RedriveStatus.Task task = Objects.requireNonNull(status.task());
        return new RedriveTask(
                task.filter(),
                task.again(),
                Objects.requireNonNullElse(task.max(), Long.MAX_VALUE),
                endOffsets,
                RedriveDestination.of(task.to(), task.topic(), !task.inPlaceOnly()),
                task.rate(),
                task.beganMs(),
                Objects.requireNonNullElse(task.endedMs(), 0L),
                status.state(),
                task.redriven(),
                task.failed(),
                task.message());
    }
}
