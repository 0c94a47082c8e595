package io.millrace.partition;

import static io.millrace.testkit.HostedNode.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.common.TopicId;
import io.millrace.testkit.GatedDisk;
import io.millrace.testkit.HostedNode;
import io.vertx.core.Context;
import io.vertx.core.Promise;
import io.vertx.core.ThreadingModel;
import io.vertx.core.Vertx;
import io.vertx.junit5.VertxExtension;
import io.vertx.junit5.VertxTestContext;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

@ExtendWith(VertxExtension.class)
class PartitionVerticleDeploymentTest {
    @Test
    void eachOwnerIsAWorkerVerticleUntilItStops(Vertx vertx, VertxTestContext test, @TempDir Path dir)
            throws IOException {
        HostedNode node = new HostedNode(vertx, dir, 2, new GatedDisk());
        TopicId topic = node.createTopic("orders", 1, Map.of());
        await(node.verticles.resize(3));
        Promise<Context> seen = Promise.promise();
        node.directory.find(topic, 0).orElseThrow().command(writer -> seen.complete(vertx.getOrCreateContext()));
        Context owner = await(seen.future());

        assertThat(owner.threadingModel()).isEqualTo(ThreadingModel.WORKER);
        assertThat(vertx.deploymentIDs()).hasSize(3).contains(owner.deploymentID());

        await(node.verticles.stop());
        node.logs.close();

        assertThat(vertx.deploymentIDs()).isEmpty();
        owner.runOnContext(lateCompletion -> test.completeNow());
    }
}
