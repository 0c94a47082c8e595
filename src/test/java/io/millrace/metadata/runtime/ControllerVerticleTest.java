package io.millrace.metadata.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.common.ChangeOutcomes;
import io.millrace.common.OperationError;
import io.millrace.common.OperationError.Reason;
import io.millrace.common.Outcome;
import io.millrace.common.concurrent.UseCases;
import io.millrace.common.config.BrokerConfig;
import io.millrace.coordinator.transaction.service.BlockProducerIds;
import io.millrace.metadata.BrokerRegistration;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.ClusterState;
import io.millrace.metadata.MetadataChange;
import io.millrace.metadata.MetadataChange.BrokerRegistered;
import io.millrace.metadata.MetadataChange.DeletedTopicCleared;
import io.millrace.metadata.MetadataChange.TopicDeleted;
import io.millrace.metadata.TopicRegistration;
import io.millrace.metadata.controller.Controller;
import io.millrace.metadata.controller.CreateTopic;
import io.millrace.metadata.controller.Decision;
import io.millrace.metadata.controller.TopicSelector;
import io.millrace.metadata.delta.MetadataDelta;
import io.millrace.metadata.service.TopicService;
import io.millrace.metadata.store.ClusterStore;
import io.millrace.metadata.store.CommitOutcome;
import io.millrace.metadata.store.CommitUnknownException;
import io.millrace.testkit.Await;
import io.millrace.testkit.LogCapture;
import io.millrace.testkit.ManualClock;
import io.vertx.core.Context;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.ThreadingModel;
import io.vertx.core.Vertx;
import io.vertx.junit5.VertxExtension;
import io.vertx.junit5.VertxTestContext;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(VertxExtension.class)
class ControllerVerticleTest {
    private final Controller controller =
            new Controller(BrokerConfig.defaults().with("deleted.topics.retention.ms", "0"), new Random(1));
    private final MemoryStore store = new MemoryStore();
    private final ConcurrentLinkedQueue<ClusterImage> seen = new ConcurrentLinkedQueue<>();
    private Vertx vertx;

    @BeforeEach
    void use(Vertx provided) {
        vertx = provided;
    }

    @Test
    void commandsRunOnTheWorkerAndCompleteOnTheCallersContext(VertxTestContext test) throws Exception {
        ControllerVerticle verticle = deploy(this::record);
        Context caller = vertx.getOrCreateContext();

        caller.runOnContext(ignored -> verticle.submit(state -> new Decision<>(List.of(), Context.isOnWorkerThread()))
                .onComplete(test.succeeding(onWorker -> test.verify(() -> {
                    assertThat(onWorker).isEqualTo(Outcome.done(true));
                    assertThat(Vertx.currentContext()).isSameAs(caller);
                    test.completeNow();
                }))));
    }

    @Test
    void aListenerThatFailsAtStartPreventsNeitherTheDeploymentNorLaterListeners(VertxTestContext test) {
        ImageListener failing = delta -> Future.failedFuture(new IOException("no space"));
        ControllerVerticle verticle = new ControllerVerticle(store, List.of(failing, this::record));

        vertx.deployVerticle(verticle, new DeploymentOptions().setThreadingModel(ThreadingModel.WORKER))
                .onComplete(test.succeeding(id -> test.verify(() -> {
                    assertThat(seen).containsExactly(verticle.image());
                    test.completeNow();
                })));
    }

    @Test
    void answersOnlyWhenListenersActOnTheNewImage() throws Exception {
        SlowOpening opening = new SlowOpening();
        ControllerVerticle verticle = deploy(opening);
        TopicService topics = new TopicService(verticle, controller);

        Future<List<Outcome<TopicRegistration>>> created = topics.create(List.of(CreateTopic.withDefaults("a")), false);
        await(opening.told.future());

        assertThat(created.isComplete()).isFalse();
        assertThat(verticle.image().topic("a")).isEmpty();
        assertThat(verticle.newestImage().topic("a")).isPresent();
        opening.opened.complete();
        assertThat(await(created).get(0)).isInstanceOf(Outcome.Done.class);
        assertThat(verticle.image().topic("a")).isPresent();
    }

    @Test
    void stopsOnlyWhenListenersAreThroughWithTheLastImage() throws Exception {
        SlowOpening opening = new SlowOpening();
        ControllerVerticle verticle = deploy(opening);
        var created = new TopicService(verticle, controller).create(List.of(CreateTopic.withDefaults("a")), false);
        await(opening.told.future());

        Future<Void> stopped = vertx.undeploy(verticle.deploymentID());
        Outcome<Boolean> late = await(verticle.submit(state -> register(2)));

        assertThat(reason(late)).isEqualTo(Reason.SHUTTING_DOWN);
        assertThat(stopped.isComplete()).isFalse();
        opening.opened.complete();
        await(stopped);
        assertThat(await(created).get(0)).isInstanceOf(Outcome.Done.class);
    }

    @Test
    void aStopWaitsForTheCommitUnderWayAndForNoOther() throws Exception {
        ControllerVerticle verticle = deploy(this::record);
        store.failure = Optional.of(new IOException("no space"));
        store.hold = new Semaphore(0);
        Future<Outcome<Boolean>> underWay = verticle.submit(state -> register(2));
        Await.until("the commit is under way", store.hold::hasQueuedThreads);
        Future<Outcome<Boolean>> waiting = verticle.submit(state -> register(3));

        verticle.rejectCommands();
        Future<Void> stopped = vertx.undeploy(verticle.deploymentID());
        store.hold.release();

        await(stopped);
        assertThat(reason(await(underWay))).isEqualTo(Reason.STORAGE_ERROR);
        assertThat(reason(await(waiting))).isEqualTo(Reason.SHUTTING_DOWN);
    }

    @Test
    void commandsThatWaitShareOneCommit() throws Exception {
        ControllerVerticle verticle = deploy(this::record);
        TopicService topics = new TopicService(verticle, controller);
        List<Future<List<Outcome<TopicRegistration>>>> answers = new ArrayList<>();

        for (int topic = 0; topic < 100; topic++) {
            answers.add(topics.create(List.of(CreateTopic.withDefaults("t" + topic)), false));
        }
        await(Future.all(answers));

        assertThat(verticle.image().topicsByName()).hasSize(100);
        assertThat(store.commits.size()).isLessThan(100);
        assertThat(seen).hasSameSizeAs(new HashSet<>(seen));
    }

    @Test
    void nodesAreRegisteredInCommitsOfTheirOwn() throws Exception {
        SlowOpening opening = new SlowOpening();
        ControllerVerticle verticle = deploy(opening);
        var _ = new TopicService(verticle, controller).create(List.of(CreateTopic.withDefaults("a")), false);
        await(opening.told.future());
        Future<Outcome<Boolean>> second = verticle.submit(state -> register(2));
        Future<Outcome<Boolean>> third = verticle.submit(state -> register(3));

        opening.opened.complete(); // What came while the first image was put into force is one batch.

        assertThat(await(second)).isInstanceOf(Outcome.Done.class);
        assertThat(reason(await(third))).isEqualTo(Reason.THROTTLED);
        assertThat(verticle.image().brokers()).containsOnlyKeys(1, 2);
    }

    private static Decision<Boolean> register(int nodeId) {
        return new Decision<>(
                List.of(new BrokerRegistered(new BrokerRegistration(nodeId, List.of(), Optional.empty()))), true);
    }

    @Test
    void secondOfTwoSameCommandsSeesTheFirst() throws Exception {
        ControllerVerticle verticle = deploy(this::record);
        TopicService topics = new TopicService(verticle, controller);

        Future<List<Outcome<TopicRegistration>>> first = topics.create(List.of(CreateTopic.withDefaults("a")), false);
        Future<List<Outcome<TopicRegistration>>> second = topics.create(List.of(CreateTopic.withDefaults("a")), false);

        assertThat(await(first).get(0)).isInstanceOf(Outcome.Done.class);
        assertThat(reason(await(second).get(0))).isEqualTo(Reason.TOPIC_ALREADY_EXISTS);
    }

    @Test
    void whatCouldNotBeWrittenIsRefusedAndTheNextCommandWorks() throws Exception {
        ControllerVerticle verticle = deploy(this::record);
        TopicService topics = new TopicService(verticle, controller);
        store.failure = Optional.of(new IOException("No space left on device"));

        Outcome<TopicRegistration> refused = await(topics.create(List.of(CreateTopic.withDefaults("a")), false))
                .get(0);
        store.failure = Optional.empty();
        Outcome<TopicRegistration> done = await(topics.create(List.of(CreateTopic.withDefaults("a")), false))
                .get(0);

        assertThat(refused)
                .isEqualTo(new Outcome.Refused<>(new OperationError(
                        Reason.STORAGE_ERROR,
                        "The change could not be written to disk: No space left on device. "
                                + ChangeOutcomes.UNKNOWN)));
        assertThat(done).isInstanceOf(Outcome.Done.class);
    }

    @Test
    void aCommitThatNoMajorityAnsweredHasTimedOut() throws Exception {
        ControllerVerticle verticle = deploy(this::record);
        store.failure = Optional.of(new CommitUnknownException("no answer in time"));

        Outcome<Boolean> refused = await(verticle.submit(state -> register(2)));

        assertThat(reason(refused)).isEqualTo(Reason.TIMED_OUT);
        assertThat(refused.error().message()).contains(ChangeOutcomes.UNKNOWN);
    }

    @Test
    void withoutAQuorumChangesAreNotProposedAndTheFailureIsLoggedOnce() throws Exception {
        ControllerVerticle verticle = deploy(this::record);
        store.hasQuorum = false;
        store.failure = Optional.of(new CommitUnknownException("no leader"));

        try (LogCapture log = new LogCapture(CommitFailures.class)) {
            for (int attempt = 0; attempt < 3; attempt++) {
                assertThat(await(verticle.submit(state -> register(2))).error().message())
                        .contains(ChangeOutcomes.NOT_APPLIED);
            }

            assertThat(log.messages()).hasSize(1);
        }
        assertThat(store.proposed).isNotEmpty().doesNotHaveAnyElementsOfTypes(BrokerRegistered.class);
    }

    @Test
    void aBrokerThatSeesNoLeaderStillCommitsThroughOtherBrokers() throws Exception {
        ControllerVerticle verticle = deploy(this::record);
        store.hasQuorum = false;

        await(verticle.submit(state -> register(2))).orElseThrow();

        assertThat(verticle.image().brokers()).containsKey(2);
    }

    @Test
    void aCommandThatWaitsExpiresWithItsRequestAndOneThatWasProposedDoesNot() throws Exception {
        ControllerVerticle verticle = deploy(this::record);
        store.hold = new Semaphore(0);
        Future<Outcome<Boolean>> proposed = handle(
                new RequestScope(RequestScope.NO_TIMEOUT, store.hold::hasQueuedThreads),
                () -> verticle.submit(state -> register(2)));
        Await.until("the first command is proposed", store.hold::hasQueuedThreads);

        Future<Outcome<Boolean>> timedOut =
                handle(new RequestScope(1, () -> false), () -> verticle.submit(state -> register(3)));
        Future<Outcome<Boolean>> abandoned = handle(
                new RequestScope(RequestScope.NO_TIMEOUT, () -> true), () -> verticle.submit(state -> register(4)));

        assertThat(await(timedOut).error().message()).contains(ChangeOutcomes.NOT_APPLIED);
        assertThat(await(abandoned).error().message()).contains(ChangeOutcomes.NOT_APPLIED);
        store.hold.release(1_000);
        assertThat(await(proposed)).isInstanceOf(Outcome.Done.class);
        await(verticle.submit(state -> register(5)));
        assertThat(verticle.image().brokers()).containsOnlyKeys(1, 2, 5);
    }

    @Test
    void aCommandAfterAnAsynchronousStepExpiresWithItsRequest() throws Exception {
        ControllerVerticle verticle = deploy(this::record);
        store.hold = new Semaphore(0);
        verticle.submit(state -> register(2));
        Await.until("the first command is proposed", store.hold::hasQueuedThreads);
        RequestScope gone = new RequestScope(RequestScope.NO_TIMEOUT, () -> true);
        Future<Outcome<Boolean>> callback =
                handle(gone, () -> vertx.timer(1).compose(due -> verticle.submit(state -> register(3))));
        Future<Outcome<Boolean>> useCase = handle(
                gone,
                () -> UseCases.run(vertx, () -> {
                    UseCases.await(vertx.timer(1));
                    return UseCases.await(verticle.submit(state -> register(5)));
                }));

        assertThat(await(callback).error().message()).contains(ChangeOutcomes.NOT_APPLIED);
        assertThat(await(useCase).error().message()).contains(ChangeOutcomes.NOT_APPLIED);
        store.hold.release(1_000);
        await(verticle.submit(state -> register(4)));
        assertThat(verticle.image().brokers()).containsOnlyKeys(1, 2, 4);
    }

    @Test
    void aProcedureThatHasCommittedAChangeAndBackgroundWorkContinueWithoutTheirClient() throws Exception {
        ControllerVerticle verticle = deploy(this::record);
        AtomicBoolean gone = new AtomicBoolean();
        Promise<Outcome<Boolean>> background = Promise.promise();

        await(handle(new RequestScope(RequestScope.NO_TIMEOUT, () -> true), () -> {
            vertx.timer(1_100)
                    .compose(due -> verticle.submit(state -> register(4)))
                    .onComplete(background);
            return Future.succeededFuture();
        }));
        await(background.future()); // One batch cannot register two brokers.
        await(handle(
                new RequestScope(RequestScope.NO_TIMEOUT, gone::get),
                () -> verticle.submit(state -> register(2))
                        .andThen(first -> gone.set(true))
                        .compose(first -> vertx.timer(1_100))
                        .compose(due -> verticle.submit(state -> register(3)))));

        assertThat(verticle.image().brokers()).containsOnlyKeys(1, 2, 3, 4);
    }

    private <T> Future<T> handle(RequestScope scope, Supplier<Future<T>> handler) {
        return Future.future(
                result -> vertx.runOnContext(received -> scope.call(handler).onComplete(result)));
    }

    @Test
    void aRejectedCommandIsNotCommittedWhenItsBatchIsEvaluatedAgain() throws Exception {
        ControllerVerticle verticle = deploy(this::record);
        store.hold = new Semaphore(0);
        Future<Outcome<Boolean>> first = verticle.submit(state -> register(2));
        Await.until("the first command is proposed", store.hold::hasQueuedThreads);
        AtomicInteger evaluations = new AtomicInteger();
        Future<Outcome<Boolean>> winner = verticle.submit(state -> {
            boolean isFirst = evaluations.getAndIncrement() == 0;
            store.conflicts.set(isFirst ? 1 : 0);
            return isFirst ? register(3) : new Decision<>(List.of(), true);
        });
        Future<Outcome<Boolean>> rejected = verticle.submit(state -> register(4));

        store.hold.release(1_000);

        await(Future.all(first, winner));
        assertThat(reason(await(rejected))).isEqualTo(Reason.THROTTLED);
        assertThat(verticle.image().brokers()).containsOnlyKeys(1, 2);
    }

    @Test
    void decidesAgainWhenSomebodyElseCommittedInBetween() throws Exception {
        ControllerVerticle verticle = deploy(this::record);
        store.conflicts.set(2);

        Outcome<Long> claimed = await(verticle.submit(state -> controller.allocateProducerIds(state, 0)));

        assertThat(claimed).isEqualTo(Outcome.done(2_000L));
    }

    @Test
    void appliesTheCommitsOfAHundredOtherBrokersWhileItWaitsForItsTurn() throws Exception {
        ControllerVerticle verticle = deploy(this::record);
        store.conflicts.set(100);
        List<Long> unappliedVersions = new ArrayList<>();

        Outcome<Long> claimed = await(verticle.submit(state -> {
            unappliedVersions.add(state.image().version() - verticle.image().version());
            return controller.allocateProducerIds(state, 0);
        }));

        assertThat(claimed).isInstanceOf(Outcome.Done.class);
        assertThat(unappliedVersions).hasSize(101).containsOnly(0L);
    }

    @Test
    void blamesEndlessConflictsOnOtherChangesAndNotOnTheDisk() throws Exception {
        ControllerVerticle verticle = deploy(this::record);
        store.conflicts.set(ClusterStore.MAX_CONFLICTS);

        Outcome<Long> claimed = await(verticle.submit(state -> controller.allocateProducerIds(state, 0)));

        assertThat(reason(claimed)).isEqualTo(Reason.TIMED_OUT);
        assertThat(claimed.error().message())
                .contains("Other brokers", ChangeOutcomes.NOT_APPLIED)
                .doesNotContain("disk");
    }

    @Test
    void forgetsADeletedTopicOnceItsPartitionsAreGone() throws Exception {
        ControllerVerticle verticle = deploy(this::record);
        TopicService topics = new TopicService(verticle, controller);
        await(topics.create(List.of(CreateTopic.withDefaults("a")), false));

        await(topics.delete(List.of(new TopicSelector.ByName("a"))));
        await(topics.create(List.of(CreateTopic.withDefaults("b")), false));

        List<MetadataChange> written =
                store.commits.stream().flatMap(List::stream).toList();
        assertThat(written).hasAtLeastOneElementOfType(TopicDeleted.class);
        assertThat(written.get(written.size() - 1)).isInstanceOf(DeletedTopicCleared.class);
        assertThat(store.state.deletedTopics()).isEmpty();
    }

    @Test
    void remembersADeletedTopicWhosePartitionsCouldNotBeRemovedAndTellsTheOthers() throws Exception {
        ControllerVerticle verticle =
                deploy(delta -> delta.previous().topic("a").isPresent()
                                && delta.current().topic("a").isEmpty()
                        ? Future.failedFuture("the disk fails")
                        : Future.succeededFuture());
        verticle.subscribe(this::record);
        TopicService topics = new TopicService(verticle, controller);
        await(topics.create(List.of(CreateTopic.withDefaults("a")), false));

        await(topics.delete(List.of(new TopicSelector.ByName("a"))));
        assertThat(seen).last().satisfies(image -> assertThat(image.topic("a")).isEmpty());
        await(topics.create(List.of(CreateTopic.withDefaults("b")), false));

        assertThat(store.state.deletedTopics()).hasSize(1);
    }

    @Test
    void producerIdsAreNeverHandedOutTwiceAndAreClaimedBeforeTheyAreUsed() throws Exception {
        ControllerVerticle verticle = deploy(this::record);
        Set<Long> ids = new HashSet<>();

        for (int restart = 0; restart < 2; restart++) {
            BlockProducerIds producerIds = new BlockProducerIds(verticle, controller, new ManualClock(0), () -> 0);
            for (int count = 0; count < 1_500; count++) {
                long id = await(producerIds.next()).orElseThrow().producerId();
                assertThat(ids.add(id)).as("id %d", id).isTrue();
                assertThat(id).isLessThan(store.state.nextProducerId());
            }
        }
    }

    private Future<Void> record(MetadataDelta delta) {
        seen.add(delta.current());
        return Future.succeededFuture();
    }

    /** Acts on the first topics until it is told that they are open. */
    private static final class SlowOpening implements ImageListener {
        private final Promise<Void> told = Promise.promise();
        private final Promise<Void> opened = Promise.promise();

        @Override
        public Future<Void> onImage(MetadataDelta delta) {
            if (delta.current().topicsByName().isEmpty()) {
                return Future.succeededFuture();
            }
            told.tryComplete();
            return opened.future();
        }
    }

    private ControllerVerticle deploy(ImageListener listener) throws Exception {
        ControllerVerticle verticle = new ControllerVerticle(store, List.of(listener));
        await(vertx.deployVerticle(verticle, new DeploymentOptions().setThreadingModel(ThreadingModel.WORKER)));
        return verticle;
    }

    private static <T> T await(Future<T> future) throws Exception {
        return future.toCompletionStage().toCompletableFuture().get(Await.PATIENCE.toSeconds(), TimeUnit.SECONDS);
    }

    private static Reason reason(Outcome<?> outcome) {
        return outcome.error().reason();
    }

    /** A store without a disk that can fail, and in whose way somebody else can come. */
    private static final class MemoryStore implements ClusterStore {
        private final List<List<MetadataChange>> commits = new ArrayList<>();
        private volatile ClusterState state = ClusterState.empty(1)
                .apply(List.of(new BrokerRegistered(new BrokerRegistration(1, List.of(), Optional.empty()))));
        private volatile Optional<IOException> failure = Optional.empty();
        private final List<MetadataChange> proposed = new ArrayList<>();
        private volatile boolean hasQuorum = true;
        private final AtomicInteger conflicts = new AtomicInteger();
        private volatile Semaphore hold = new Semaphore(1_000_000);

        @Override
        public ClusterState state() {
            return state;
        }

        @Override
        public CommitOutcome commit(List<MetadataChange> changes, long expectedVersion) throws IOException {
            hold.acquireUninterruptibly();
            proposed.addAll(changes);
            if (failure.isPresent()) {
                throw failure.get();
            }
            if (conflicts.getAndUpdate(left -> Math.max(0, left - 1)) > 0) {
                state = state.apply(List.of(new MetadataChange.ProducerIdsAllocated(state.nextProducerId() + 1_000)));
            }
            if (expectedVersion != state.image().version()) {
                return new CommitOutcome.Conflict(state);
            }
            commits.add(changes);
            state = state.apply(changes);
            return new CommitOutcome.Committed(state);
        }

        @Override
        public boolean hasQuorum() {
            return hasQuorum;
        }

        @Override
        public void close() {}
    }
}
