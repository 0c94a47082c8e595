package io.millrace.common.concurrent;

import static io.millrace.common.concurrent.UseCases.await;
import static io.millrace.common.concurrent.UseCases.require;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.millrace.common.OperationError.Reason;
import io.millrace.common.Outcome;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class UseCasesTest {
    private final Vertx vertx = Vertx.vertx();

    @AfterEach
    void close() {
        vertx.close().await();
    }

    @Test
    void endsAtTheFirstError() {
        Outcome<String> refused = Outcome.refused(Reason.ILLEGAL_STATE, "The topic is in use");
        List<String> steps = new ArrayList<>();

        Outcome<Boolean> outcome = UseCases.attempt(vertx, () -> {
                    steps.add(require(vertx.timer(1).map(Outcome.done("first"))));
                    return steps.add(require(vertx.timer(1).map(refused)));
                })
                .await();

        assertThat(outcome.error()).isEqualTo(refused.error());
        assertThat(steps).containsExactly("first");
    }

    @Test
    void failsWithTheFailureOfAStep() {
        IOException failure = new IOException("The disk is full");

        Future<Outcome<Object>> result =
                UseCases.attempt(vertx, () -> await(vertx.timer(1).compose(due -> Future.failedFuture(failure))));

        assertThatThrownBy(result::await).isSameAs(failure);
    }

    @Test
    void completesOnTheContextOfItsCaller() {
        Context caller = vertx.getOrCreateContext();

        Future<Context> completed = Future.future(result -> caller.runOnContext(started ->
                UseCases.run(vertx, () -> "done").onSuccess(done -> result.complete(Vertx.currentContext()))));

        assertThat(completed.await()).isSameAs(caller);
    }

    @Test
    void runsTheUseCasesThatItStartsOnlyWhileItWaits() {
        List<String> steps = new ArrayList<>();

        UseCases.run(vertx, () -> {
                    Promise<Void> second = Promise.promise();
                    Future<Boolean> waits = UseCases.run(vertx, () -> {
                        await(second.future());
                        return steps.add("first");
                    });
                    Future<Boolean> wakes = UseCases.run(vertx, () -> steps.add("second") && second.tryComplete());
                    Thread.sleep(50);
                    steps.add("parent");
                    return await(Future.all(waits, wakes));
                })
                .await();

        assertThat(steps).containsExactly("parent", "second", "first");
    }

    @Test
    void failsAWaitWhenTheBrokerStops() {
        Promise<Void> started = Promise.promise();
        AtomicReference<String> ending = new AtomicReference<>();
        UseCases.run(vertx, () -> {
            started.complete();
            try {
                return await(Promise.promise().future());
            } catch (UseCases.Rejection failure) {
                ending.set(failure.getMessage());
                throw failure;
            }
        });
        started.future().await();

        vertx.close().await();

        assertThat(ending).hasValue("The broker is shutting down.");
    }

    @Test
    void rejectsAWaitOutsideAUseCase() {
        Future<Object> onEventLoop = vertx.timer(1).map(due -> await(Future.succeededFuture()));

        assertThatThrownBy(onEventLoop::await).isInstanceOf(IllegalStateException.class);
    }
}
