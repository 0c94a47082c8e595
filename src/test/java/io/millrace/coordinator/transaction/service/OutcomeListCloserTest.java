package io.millrace.coordinator.transaction.service;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.common.OperationError.Reason;
import io.millrace.common.Outcome;
import io.millrace.common.TopicId;
import io.millrace.common.config.BrokerConfig;
import io.millrace.metadata.ChangeKind;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.MetadataChange;
import io.millrace.metadata.MetadataDelta;
import io.millrace.metadata.SkippedMarkers;
import io.millrace.metadata.runtime.MetadataCommands;
import io.millrace.testkit.FakeMetadata;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

class OutcomeListCloserTest {
    private static final TopicId DELETED = new TopicId(1, 2);
    private static final SkippedMarkers.Marker COMMITTED =
            new SkippedMarkers.Marker(new SkippedMarkers.Writer(0, 7), 3, (short) 0, true);

    private final FakeMetadata metadata = new FakeMetadata(BrokerConfig.defaults());

    @Test
    void closesAListOfThePreviousReleaseEvenAfterAFailedCommitAndKeepsItsOutcomes() throws Exception {
        metadata.apply(new MetadataChange.MarkersSkipped(DELETED, List.of(COMMITTED)));
        ClusterImage image = metadata.image();
        AtomicBoolean hasFailed = new AtomicBoolean();
        Promise<Void> committed = Promise.promise();
        MetadataCommands failsOnce = new MetadataCommands() {
            @Override
            public <R> Future<Outcome<R>> submit(Command<R> command) {
                return hasFailed.getAndSet(true)
                        ? metadata.submit(command).onSuccess(done -> committed.tryComplete())
                        : Future.succeededFuture(Outcome.refused(Reason.NODE_NOT_AVAILABLE, "No controller."));
            }
        };
        Vertx vertx = Vertx.vertx();
        try {
            new OutcomeListCloser(vertx, metadata, failsOnce).onImage(MetadataDelta.between(image, image));
            committed.future().await(60, TimeUnit.SECONDS);
        } finally {
            vertx.close().await();
        }

        assertThat(metadata.image().deletions().skipped().get(DELETED)).satisfies(list -> {
            assertThat(list.isClosed()).isTrue();
            assertThat(list.find(COMMITTED.writer(), 3)).contains(COMMITTED);
        });
        assertThat(OutcomeListCloser.changes(metadata.image())).isEmpty();
    }

    @Test
    void writesNothingAfterTheUpgradeIsFinalized() {
        metadata.apply(new MetadataChange.MarkersSkipped(DELETED, List.of()));
        metadata.apply(new MetadataChange.FeatureLevelRaised(ChangeKind.HIGHEST));

        assertThat(OutcomeListCloser.changes(metadata.image())).isEmpty();
    }
}
