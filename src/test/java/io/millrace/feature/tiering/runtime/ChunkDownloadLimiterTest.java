package io.millrace.feature.tiering.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class ChunkDownloadLimiterTest {
    private final Vertx vertx = Vertx.vertx();
    private final Context control = vertx.getOrCreateContext();
    private final ChunkDownloadLimiter turns = new ChunkDownloadLimiter(control, 1);

    @AfterEach
    void stop() {
        vertx.close().await();
    }

    @Test
    void whoHasWaitedTooLongDoesSomethingElseAndTakesNoTurnFromOthers() {
        Promise<String> hanging = Promise.promise();
        on(() -> turns.run(hanging::future));
        Future<String> impatient = on(() -> turns.run(say("loaded"), 20, say("instead")));
        Future<String> patient = on(() -> turns.run(say("loaded"), 600_000, say("instead")));

        assertThat(impatient.await()).isEqualTo("instead");
        assertThat(on(() -> Future.succeededFuture(turns.waiting())).await()).isEqualTo(1);

        control.runOnContext(now -> hanging.fail("given up"));
        assertThat(patient.await()).isEqualTo("loaded");
        assertThat(on(() -> Future.succeededFuture(turns.isBusy())).await()).isFalse();
    }

    private static Supplier<Future<String>> say(String word) {
        return () -> Future.succeededFuture(word);
    }

    private <T> Future<T> on(Supplier<Future<T>> work) {
        Promise<T> done = Promise.promise();
        control.runOnContext(now -> work.get().onComplete(done));
        return done.future();
    }
}
