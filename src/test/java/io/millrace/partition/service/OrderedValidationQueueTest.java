package io.millrace.partition.service;

import static io.millrace.testkit.HostedNode.await;
import static io.millrace.testkit.HostedNode.batch;
import static io.millrace.testkit.HostedNode.value;
import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.common.OperationError;
import io.millrace.common.Outcome;
import io.millrace.common.SystemClock;
import io.millrace.common.TopicId;
import io.millrace.log.file.FileOpener;
import io.millrace.partition.disk.LowDiskSpaceState;
import io.millrace.testkit.Await;
import io.millrace.testkit.HostedNode;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OrderedValidationQueueTest {
    private final Queue<Future<Optional<OperationError>>> verdicts = new ConcurrentLinkedQueue<>();
    private HostedNode node;
    private HostedProduceService produce;
    private Context producer;
    private TopicId topic;

    @BeforeEach
    void start(@TempDir Path dir) throws IOException {
        node = new HostedNode(dir, 1, FileOpener.SYSTEM);
        produce = new HostedProduceService(
                node.vertx,
                SystemClock.INSTANCE,
                node.directory,
                node.verticles,
                node::publishedImage,
                node.transactions,
                (name, records, checks) -> verdicts.remove(),
                ScheduleValidator.UNAVAILABLE,
                new LowDiskSpaceState(),
                Optional::empty);
        producer = node.vertx.getOrCreateContext();
        topic = node.createTopic("checked", 1, Map.of("confluent.value.schema.validation", "true"));
    }

    @AfterEach
    void stop() throws IOException {
        node.close();
    }

    private Future<Outcome<AppendReply>> append() {
        Promise<Outcome<AppendReply>> answered = Promise.promise();
        producer.runOnContext(ignored -> produce.append(
                        List.of(new AppendCommand(topic, "checked", 0, batch(10))), Optional.empty(), (short) 1, 10_000)
                .onSuccess(outcomes -> answered.complete(outcomes.get(0))));
        return answered.future();
    }

    @Test
    void keepsRecordsInOrderThatComeWhileEarlierOnesAreLookedAt() {
        Promise<Optional<OperationError>> slow = Promise.promise();
        verdicts.addAll(List.of(
                slow.future(), Future.succeededFuture(Optional.empty()), Future.succeededFuture(Optional.empty())));
        Future<Outcome<AppendReply>> first = append();
        Future<Outcome<AppendReply>> second = append();
        Future<Outcome<AppendReply>> third = append();

        Await.until("all have been looked at", verdicts::isEmpty);
        slow.complete(Optional.empty());

        assertThat(value(await(first)).baseOffset()).isZero();
        assertThat(value(await(second)).baseOffset()).isEqualTo(1);
        assertThat(value(await(third)).baseOffset()).isEqualTo(2);
    }

    @Test
    void answersAProducerThoughTheGuardFails() {
        verdicts.addAll(List.of(
                Future.failedFuture(new IllegalStateException("made by a test")),
                Future.succeededFuture(Optional.empty())));

        assertThat(await(append())).isInstanceOf(Outcome.Refused.class);
        assertThat(value(await(append())).baseOffset()).isZero();
    }
}
