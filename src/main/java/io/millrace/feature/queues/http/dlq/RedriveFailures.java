package io.millrace.feature.queues.http.dlq;

import io.millrace.common.OperationError;
import io.millrace.http.ProblemCode;
import io.millrace.http.Problems;
import io.millrace.http.RequestRejectedException;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/** Why records could not be redriven, and whether another attempt may redrive some of them. Confined to its redrive. */
final class RedriveFailures {
    private static final Set<ProblemCode> RETRIABLE = EnumSet.of(
            ProblemCode.NO_LEADER,
            ProblemCode.NO_COORDINATOR,
            ProblemCode.NODE_NOT_AVAILABLE,
            ProblemCode.NOT_READY,
            ProblemCode.OUT_OF_MEMORY,
            ProblemCode.DISK_FULL,
            ProblemCode.RETRIABLE,
            ProblemCode.THROTTLED,
            ProblemCode.TIMED_OUT);

    private final List<String> messages = new ArrayList<>();
    private boolean retriable;

    static boolean isRetriable(Throwable failure) {
        return failure instanceof RequestRejectedException rejected
                && RETRIABLE.contains(rejected.problem().code());
    }

    /** Adds a failure that every attempt would have. */
    void add(String message) {
        messages.add(message);
    }

    void add(String messagePrefix, Throwable cause) {
        messages.add(messagePrefix + cause.getMessage());
        retriable |= isRetriable(cause);
    }

    void add(OperationError error) {
        messages.add(error.message());
        retriable |= error.reason() == OperationError.Reason.FENCED_STATE_EPOCH
                || RETRIABLE.contains(Problems.of(error).code());
    }

    List<String> messages() {
        return messages;
    }

    boolean hasRetriable() {
        return retriable;
    }
}
