package io.millrace.http;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * The polls of one consumer: one after the other, each taken back when its answer did not reach the client. Owned by the context of its
 * consumer.
 */
public final class Polls {
    private final String consumer;
    private Poll latest;
    /** Its client may ask again before anybody notices that the connection of this one has ended. */
    private Poll former;

    /** One poll, and what gives back what it handed over. */
    private static final class Poll {
        final String exchange;
        final Runnable end;
        final Promise<Void> over = Promise.promise();
        Runnable undo = Polls::nothing;
        boolean undelivered;

        Poll(String exchange, Runnable end) {
            this.exchange = exchange;
            this.end = end;
        }

        boolean isOver() {
            return over.future().isComplete();
        }

        void undo() {
            Runnable action = undo;
            undo = Polls::nothing;
            action.run();
        }
    }

    /**
     * No polls yet.
     *
     * @param consumer its name, for complaints
     */
    public Polls(String consumer) {
        this.consumer = consumer;
        this.latest = new Poll("", Polls::nothing);
        this.former = latest;
        latest.over.complete();
    }

    private static void nothing() {}

    /** Whether a poll is under way. */
    public boolean isPolling() {
        return !latest.isOver();
    }

    /**
     * Polls, unless another request does; one whose client is gone is waited for.
     *
     * @param exchange name of the request, see {@link ApiRequest#EXCHANGE}; empty where nobody tells of answers that are lost
     * @param undo makes of what was found what gives it back, which is kept until the next poll but one
     */
    public <T> Future<T> poll(String exchange, PollClock clock, Supplier<Future<T>> read, Function<T, Runnable> undo) {
        if (isPolling() && !latest.undelivered) {
            throw new RequestRefused(
                    ProblemCode.ILLEGAL_STATE, "Another request is already polling consumer '" + consumer + "'.");
        }
        Poll own = new Poll(exchange, clock::end);
        former = latest;
        latest = own;
        return former.over.future().compose(free -> read.get()).onComplete(done -> {
            if (done.succeeded()) {
                own.undo = undo.apply(done.result());
            }
            if (own.undelivered) {
                own.undo();
            }
            own.over.complete();
        });
    }

    /** The answer to a request did not reach its client: what it waits for ends, and what it got is given back. */
    public void undelivered(String exchange) {
        for (Poll poll : List.of(latest, former)) {
            if (!exchange.isEmpty() && poll.exchange.equals(exchange)) {
                poll.undelivered = true;
                poll.end.run();
                poll.undo();
            }
        }
    }
}
