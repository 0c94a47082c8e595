package io.millrace.http;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.function.Supplier;

/**
 * An asynchronous loop that retains nothing of a step once the next has started. A chain of composed futures would
 * retain the data of every step until the last one completes. Stateless.
 */
public final class AsyncLoop {
    private AsyncLoop() {}

    /** Repeats a step until it returns false or fails. */
    public static Future<Void> whileTrue(Supplier<Future<Boolean>> step) {
        Promise<Void> over = Promise.promise();
        iterate(step, over);
        return over.future();
    }

    /** Iterates instead of recursing while steps complete synchronously. */
    private static void iterate(Supplier<Future<Boolean>> step, Promise<Void> over) {
        Future<Boolean> taken;
        do {
            try {
                taken = step.get();
            } catch (RuntimeException refused) {
                over.fail(refused);
                return;
            }
        } while (taken.succeeded() && taken.result());
        taken.onComplete(
                more -> {
                    if (more) {
                        iterate(step, over);
                    } else {
                        over.complete();
                    }
                },
                over::fail);
    }
}
