package io.millrace.cluster.metadata;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.cluster.rpc.PeerCalls;
import io.millrace.cluster.rpc.PeerRequest;
import io.millrace.common.OperationError.Reason;
import io.millrace.common.Outcome;
import io.millrace.metadata.BrokerRegistration;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.ClusterState;
import io.millrace.metadata.ClusterView;
import io.millrace.metadata.MetadataChange;
import io.millrace.metadata.runtime.MetadataCommands;
import io.millrace.testkit.Await;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.internal.ContextInternal;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Broker 1 of three reads. Its image and its log are at version 7, and the test responds for the other brokers. */
class QuorumReadsTest implements PeerCalls, MetadataCommands, ClusterView {
    private static final Outcome<Long> UNAVAILABLE = Outcome.refused(Reason.NODE_NOT_AVAILABLE, "no response");
    private static final long NO_TIMEOUT_MS = 600_000;

    /** With one event loop, a task runs after all that were submitted before it. */
    private final Vertx vertx = Vertx.vertx(new VertxOptions().setEventLoopPoolSize(1));

    private final Map<Integer, Queue<Promise<Outcome<Long>>>> requests =
            Map.of(2, new ConcurrentLinkedQueue<>(), 3, new ConcurrentLinkedQueue<>());
    private final Queue<Promise<Outcome<Boolean>>> commits = new ConcurrentLinkedQueue<>();
    private volatile long version = 7;
    private volatile OptionalLong logEnd = OptionalLong.of(7);
    private volatile boolean quorumLost;
    private QuorumReads reads = withTimeout(NO_TIMEOUT_MS);

    private QuorumReads withTimeout(long timeoutMs) {
        return new QuorumReads(vertx, 1, () -> logEnd, this, this, this, timeoutMs);
    }

    @AfterEach
    void close() {
        vertx.close().await();
    }

    @Test
    void theFastestMajorityConfirmsTheImage() {
        Future<Outcome<ClusterImage>> read = read();

        respond(3, Outcome.done(7L));

        assertThat(read.await().orElseThrow().version()).isEqualTo(7);
        assertThat(commits).isEmpty();
    }

    @Test
    void waitsForAnEntryThatMayBeCommitted() {
        Future<Outcome<ClusterImage>> read = read();
        respond(2, Outcome.done(8L));
        assertThat(read.isComplete()).isFalse();

        version = 8;
        reads.onCommit();

        assertThat(read.await().orElseThrow().version()).isEqualTo(8);
    }

    @Test
    void aLaggingVoterDoesNotHideAnEntryInTheBrokersOwnLog() {
        logEnd = OptionalLong.of(8);
        Future<Outcome<ClusterImage>> read = read();

        respond(2, Outcome.done(7L));

        assertThat(read.isComplete()).isFalse();
    }

    @Test
    void anEmptyLogDoesNotCount() {
        logEnd = OptionalLong.empty();
        Future<Outcome<ClusterImage>> read = read();

        respond(2, Outcome.done(7L));

        assertThat(read.isComplete()).isFalse();
    }

    @Test
    void aResponseConfirmsOnlyTheReadsFromBeforeItsRequest() {
        Future<Outcome<ClusterImage>> first = read();
        List<Future<Outcome<ClusterImage>>> later = List.of(read(), read(), read());

        respond(2, Outcome.done(7L));

        assertThat(first.isComplete()).isTrue();
        assertThat(later).noneMatch(Future::isComplete);
        respond(2, Outcome.done(7L));
        assertThat(later).allMatch(Future::isComplete);
        assertThat(requestsTo(2)).isEmpty();
        assertThat(requestsTo(3)).as("requests to the silent voter").hasSize(1);
    }

    @Test
    void thePartitionsOfARequestShareOneRoundTrip() {
        Future<List<Future<Outcome<ClusterImage>>>> begun =
                Future.future(result -> vertx.runOnContext(ignored -> result.complete(
                        Stream.generate(reads::currentImage).limit(5_000).toList())));
        settle();

        respond(2, Outcome.done(7L));

        assertThat(begun.result()).allMatch(Future::isComplete);
        assertThat(requestsTo(2)).isEmpty();
    }

    @Test
    void aCommitIsTheProofIfTooFewVotersReportTheirLog() {
        Future<Outcome<ClusterImage>> read = read();
        respond(2, UNAVAILABLE);
        assertThat(commits).isEmpty();
        respond(3, UNAVAILABLE);
        Future<Outcome<ClusterImage>> later = read();
        respond(2, UNAVAILABLE);
        respond(3, UNAVAILABLE);

        version = 8;
        commits.remove().complete(Outcome.done(true));

        assertThat(read.await().orElseThrow().version()).isEqualTo(8);
        Await.until("the later read has its own commit", () -> !commits.isEmpty());
        commits.remove().complete(Outcome.refused(Reason.TIMED_OUT, "no majority"));
        assertThat(later.await().error().reason()).isEqualTo(Reason.SEPARATED);
    }

    @Test
    void failsIfNoVoterResponds() {
        reads = withTimeout(10);

        assertThat(read().await().error().reason()).isEqualTo(Reason.SEPARATED);
    }

    @Test
    void failsAtOnceWithoutAQuorum() {
        quorumLost = true;

        assertThat(read().await().error().reason()).isEqualTo(Reason.SEPARATED);
        assertThat(requestsTo(2)).isEmpty();
    }

    private Future<Outcome<ClusterImage>> read() {
        Future<Outcome<ClusterImage>> read = reads.currentImage();
        settle();
        return read;
    }

    private Queue<Promise<Outcome<Long>>> requestsTo(int voter) {
        return Objects.requireNonNull(requests.get(voter));
    }

    private void respond(int voter, Outcome<Long> response) {
        requestsTo(voter).remove().complete(response);
        settle();
    }

    /** Runs the queued tasks, and those that they submit. */
    private void settle() {
        for (int hop = 0; hop < 5; hop++) {
            Future.<Void>future(done -> vertx.runOnContext(done::complete)).await();
        }
    }

    @Override
    public ClusterImage image() {
        List<MetadataChange> brokers = IntStream.rangeClosed(1, 3)
                .<MetadataChange>mapToObj(id ->
                        new MetadataChange.BrokerRegistered(new BrokerRegistration(id, List.of(), Optional.empty())))
                .toList();
        return ClusterState.empty(1).apply(brokers).withVersion(version).image();
    }

    @Override
    public boolean isQuorumLost() {
        return quorumLost;
    }

    @Override
    @SuppressWarnings("unchecked") // The only request type returns a version.
    public <Q, R> Future<Outcome<R>> call(int nodeId, PeerRequest<Q, R> kind, Q request, long timeoutMs) {
        return pending(requestsTo(nodeId)).map(outcome -> (Outcome<R>) outcome);
    }

    @Override
    public <Q, R> Future<Void> serve(PeerRequest<Q, R> kind, Function<Q, Future<Outcome<R>>> handler) {
        return Future.succeededFuture();
    }

    @Override
    @SuppressWarnings("unchecked") // The only command returns true.
    public <R> Future<Outcome<R>> submit(Command<R> command) {
        assertThat(command.decide(ClusterState.empty(1)).changes()).isNotEmpty();
        return pending(commits).map(outcome -> (Outcome<R>) outcome);
    }

    private <T> Future<T> pending(Queue<Promise<T>> queue) {
        Promise<T> response = ((ContextInternal) vertx.getOrCreateContext()).promise();
        queue.add(response);
        return response.future();
    }
}
