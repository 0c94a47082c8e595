package io.millrace.service.hosted;

import io.millrace.common.OperationError.Reason;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Serializes the polls of one consumer, and rolls back a poll whose response did not reach the client. Owned by the
 * consumer's context.
 */
public final class PollSequencer {
    private final String consumer;
    private Poll latest;
    /** The previous poll. The client may poll again before the broker notices that its connection has closed. */
    private Poll previous;

    /** One poll and its rollback action. */
    private static final class Poll {
        final String requestId;
        final Runnable end;
        final Promise<Void> completed = Promise.promise();
        Runnable undo = PollSequencer::noOp;
        boolean undelivered;

        Poll(String requestId, Runnable end) {
            this.requestId = requestId;
            this.end = end;
        }

        boolean isCompleted() {
            return completed.future().isComplete();
        }

        void undo() {
            Runnable action = undo;
            undo = PollSequencer::noOp;
            action.run();
        }
    }

    /**
     * Creates an instance with no polls.
     *
     * @param consumer the consumer's name, for error messages
     */
    public PollSequencer(String consumer) {
        this.consumer = consumer;
        this.latest = new Poll("", PollSequencer::noOp);
        this.previous = latest;
        latest.completed.complete();
    }

    private static void noOp() {}

    /** Returns whether a poll is in progress. */
    public boolean isPolling() {
        return !latest.isCompleted();
    }

    /**
     * Runs a poll unless another is in progress. If that poll's client has disconnected, waits for it to finish.
     *
     * @param exchange the request ID, or empty if delivery failures are not reported
     * @param undo creates the rollback action for a result; it is retained until the second poll after this one
     */
    public <T> Future<T> poll(String exchange, Deadline clock, Supplier<Future<T>> read, Function<T, Runnable> undo) {
        if (isPolling() && !latest.undelivered) {
            throw new ConsumerException(
                    Reason.ILLEGAL_STATE, "Another request is already polling consumer '" + consumer + "'.");
        }
        Poll own = new Poll(exchange, clock::expire);
        previous = latest;
        latest = own;
        return previous.completed.future().compose(free -> read.get()).onComplete(done -> {
            if (done.succeeded()) {
                own.undo = undo.apply(done.result());
            }
            if (own.undelivered) {
                own.undo();
            }
            own.completed.complete();
        });
    }

    /** Cancels and rolls back a poll whose response did not reach the client. */
    public void onUndelivered(String exchange) {
        for (Poll poll : List.of(latest, previous)) {
            if (!exchange.isEmpty() && poll.requestId.equals(exchange)) {
                poll.undelivered = true;
                poll.end.run();
                poll.undo();
            }
        }
    }
}
