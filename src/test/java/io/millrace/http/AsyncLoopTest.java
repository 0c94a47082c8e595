package io.millrace.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class AsyncLoopTest {
    private static final int MEGABYTE = 1 << 20;

    private final Vertx vertx = Vertx.vertx();

    @AfterEach
    void close() {
        vertx.close().await();
    }

    /** What was read by a step, which comes later. */
    private Future<byte[]> megabyte() {
        Promise<byte[]> read = Promise.promise();
        vertx.runOnContext(later -> read.complete(new byte[MEGABYTE]));
        return read.future();
    }

    @Test
    void keepsNothingOfStepsThatAreOver() {
        long steps = 2 * Runtime.getRuntime().maxMemory() / MEGABYTE;
        long[] done = {0};

        AsyncLoop.whileTrue(() -> megabyte().compose(read -> Future.succeededFuture(++done[0] < steps)))
                .await();

        assertThat(done[0]).isEqualTo(steps);
    }

    @Test
    void doesAMillionStepsThatAreDoneAtOnce() {
        long[] done = {0};

        Future<Void> all = AsyncLoop.whileTrue(() -> Future.succeededFuture(++done[0] < 1_000_000));

        assertThat(all.succeeded()).isTrue();
        assertThat(done[0]).isEqualTo(1_000_000);
    }

    @Test
    void endsWithTheFirstFailure() {
        RequestRejectedException refusal = new RequestRejectedException(ProblemCode.ILLEGAL_STATE, "no more");

        Future<Void> thrown = AsyncLoop.whileTrue(() -> {
            throw refusal;
        });
        Future<Void> failed = AsyncLoop.whileTrue(() -> Future.failedFuture(refusal));

        assertThatThrownBy(thrown::await).isSameAs(refusal);
        assertThatThrownBy(failed::await).isSameAs(refusal);
    }
}
