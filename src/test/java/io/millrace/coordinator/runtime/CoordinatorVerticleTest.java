package io.millrace.coordinator.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Context;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.ThreadingModel;
import io.vertx.core.Vertx;
import io.vertx.junit5.VertxExtension;
import io.vertx.junit5.VertxTestContext;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(VertxExtension.class)
class CoordinatorVerticleTest {
    @Test
    void providesTheContextOfItsWorkerPoolOnceDeployed(Vertx vertx, VertxTestContext test) {
        CoordinatorVerticle verticle = new CoordinatorVerticle();
        DeploymentOptions options = new DeploymentOptions()
                .setThreadingModel(ThreadingModel.WORKER)
                .setWorkerPoolName("shards")
                .setWorkerPoolSize(1);
        assertThat(verticle.workerContext().isComplete()).isFalse();

        vertx.deployVerticle(verticle, options)
                .compose(id -> verticle.workerContext())
                .onComplete(test.succeeding(worker -> worker.runOnContext(ignored -> test.verify(() -> {
                    assertThat(Context.isOnWorkerThread()).isTrue();
                    assertThat(Thread.currentThread().getName()).startsWith("shards");
                    test.completeNow();
                }))));
    }
}
