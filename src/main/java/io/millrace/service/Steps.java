package io.millrace.service;

import io.millrace.common.Outcome;
import io.vertx.core.Future;
import java.util.function.Function;

/** Chains the operations of a data path, which may not wait, up to the first one that is rejected. Stateless. */
public final class Steps {
    private Steps() {}

    /** Adapts the next operation for {@link Future#compose}. An error skips it. */
    public static <T, R> Function<Outcome<T>, Future<Outcome<R>>> ifDone(Function<T, Future<Outcome<R>>> next) {
        return outcome -> outcome.fold(next, error -> Future.succeededFuture(new Outcome.Refused<>(error)));
    }
}
