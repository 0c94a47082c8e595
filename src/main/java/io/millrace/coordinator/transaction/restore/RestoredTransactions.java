package io.millrace.coordinator.transaction.restore;

import io.millrace.cluster.rpc.PeerCalls;
import io.millrace.common.ActiveProducer;
import io.millrace.common.KeptLog;
import io.millrace.common.OperationError;
import io.millrace.common.Outcome;
import io.millrace.common.TopicId;
import io.millrace.common.text.EmbeddedMessage;
import io.millrace.coordinator.transaction.restore.RestoreMessages.Query;
import io.millrace.coordinator.transaction.restore.RestoreMessages.RestoredLog;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.ClusterView;
import io.millrace.metadata.InternalTopics;
import io.millrace.metadata.PartitionRegistration;
import io.millrace.metadata.SkippedMarkers;
import io.millrace.metadata.TopicRegistration;
import io.millrace.metadata.controller.Decision;
import io.millrace.metadata.controller.placement.TopicRestorePlan;
import io.millrace.metadata.runtime.MetadataCommands;
import io.millrace.partition.HostedPartition;
import io.millrace.partition.HostedPartitions;
import io.millrace.partition.service.HostedTransactionMarkers;
import io.millrace.partition.transaction.RestoreGate;
import io.millrace.partition.waiting.PartitionSnapshot;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Ends the transactions that were open when a topic was deleted, because a coordinator writes no marker to a deleted partition. Until a
 * leader's {@link RestoreGate} is open, it looks up the {@link SkippedMarkers} or asks the coordinators every second, and writes the markers itself.
 *
 * <p>Its state is confined to the context that it creates. One round runs at a time.
 */
public final class RestoredTransactions {
    private static final Logger LOG = LoggerFactory.getLogger(RestoredTransactions.class);

    private static final long INTERVAL_MS = 1_000;
    private static final long RESOLVE_TIMEOUT_MS = 5_000;

    /** Includes the wait of the markers for the ISR. */
    private static final long END_TIMEOUT_MS = 15_000;

    private static final String ABORTED = "has been aborted in this partition.";
    private static final String ABORTED_IN_DOUBT =
            "has been aborted in this partition, without a recorded outcome. If it was committed, read its records with"
                    + " isolation.level=read_uncommitted and produce them again.";
    private static final String WAITING =
            " The partition accepts no writes until it has ended, which its leader keeps trying.";

    private final Vertx vertx;
    private final Context context;
    private final ClusterView cluster;
    private final MetadataCommands metadata;
    private final PeerCalls peers;
    private final HostedPartitions partitions;
    private final HostedTransactionMarkers markers;
    private Future<?> round = Future.succeededFuture();
    private volatile long timer = -1;

    private record Open(HostedPartition hosted, RestoreGate gate, ActiveProducer producer) {
        int partition() {
            return hosted.topicPartition().partition();
        }

        /** Whether every later leader has the markers of the partition's other transactions. */
        boolean markersCommitted() {
            PartitionSnapshot snapshot = hosted.snapshot();
            return snapshot.highWatermark().offset() == snapshot.logEnd().offset();
        }

        Optional<Resolution> recorded(ClusterImage image) {
            SkippedMarkers.Writer writer = new SkippedMarkers.Writer(partition(), producer.producerId());
            return Resolution.recorded(image, hosted.topicId(), partition())
                    .flatMap(markers -> markers.find(writer, gate.firstEpoch(producer)))
                    .map(marker -> Resolution.of(marker, producer.producerEpoch()));
        }

        /** Whether the transaction may have committed although its coordinator does not show that. */
        boolean isInDoubt(ClusterImage image) {
            return recorded(image).isEmpty()
                    && !(image.deletions().hasAllOutcomes(hosted.topicId())
                            && DeletionTimes.isComplete(image, hosted.topicId(), partition()));
        }

        Query query() {
            return new Query(hosted.topicPartition(), producer.producerId(), producer.producerEpoch());
        }
    }

    public RestoredTransactions(
            Vertx vertx,
            ClusterView cluster,
            MetadataCommands metadata,
            PeerCalls peers,
            HostedPartitions partitions,
            HostedTransactionMarkers markers) {
        this.vertx = vertx;
        this.context = vertx.getOrCreateContext();
        this.cluster = cluster;
        this.metadata = metadata;
        this.peers = peers;
        this.partitions = partitions;
        this.markers = markers;
    }

    /** Starts the rounds, and serves requests as a leader and as a coordinator. */
    public Future<Void> start(TransactionResolver resolver) {
        timer = vertx.setPeriodic(
                INTERVAL_MS,
                tick -> context.runOnContext(run -> {
                    if (round.isComplete()) {
                        nextRound();
                    }
                }));
        return peers.serve(RestoreMessages.END, this::endAsLeader)
                .compose(served -> peers.serve(RestoreMessages.RESOLVE, resolver::resolve));
    }

    public void stop() {
        vertx.cancelTimer(timer);
    }

    /** Ends the transactions of a restore that has been committed, and returns a sentence about each. */
    public Future<List<String>> end(TopicRestorePlan plan) {
        TopicRegistration topic = plan.topic();
        Map<Integer, List<RestoredLog>> byLeader = new TreeMap<>();
        for (KeptLog log : plan.withOpenTransactions()) {
            int leader = topic.partitions().get(log.partition().partition()).leader();
            byLeader.computeIfAbsent(leader, first -> new ArrayList<>())
                    .add(new RestoredLog(log.partition(), log.endOffset()));
        }
        List<Future<List<String>>> calls = new ArrayList<>();
        byLeader.forEach((leader, logs) -> calls.add(peers.call(leader, RestoreMessages.END, logs, END_TIMEOUT_MS)
                .map(outcome -> outcome instanceof Outcome.Done<List<String>> done
                        ? done.value()
                        : List.of("The partitions that broker " + leader
                                + " leads accept writes once their open transactions have ended, which it has not confirmed. "
                                + EmbeddedMessage.asSentence(outcome.error().message())))));
        return all(calls)
                .map(sentences -> sentences.stream().flatMap(List::stream).toList());
    }

    private Future<Outcome<List<String>>> endAsLeader(List<RestoredLog> logs) {
        List<RestoreGate> gates = new ArrayList<>();
        for (RestoredLog log : logs) {
            Optional<HostedPartition> hosted =
                    partitions.find(log.partition().topicId(), log.partition().partition());
            if (hosted.isEmpty()) {
                return Future.succeededFuture(Outcome.refused(
                        OperationError.Reason.NOT_LEADER,
                        "It has not opened partition " + log.partition().partition() + "."));
            }
            gates.add(hosted.get().restoreGate());
        }
        return Future.future(response -> context.runOnContext(run -> nextRound()
                .map(ended -> Outcome.done(
                        gates.stream().flatMap(gate -> gate.outcomes().stream()).toList()))
                .onComplete(response)));
    }

    private Future<?> nextRound() {
        round = round.transform(previous -> resolveAll())
                .onFailure(cause -> LOG.warn("Failed to end the transactions of restored topics. Retrying", cause));
        return round;
    }

    private Future<?> resolveAll() {
        ClusterImage image = cluster.newestImage();
        List<Open> open = new ArrayList<>();
        List<Future<String>> recorded = new ArrayList<>();
        for (TopicId topic : image.deletions().restored().keySet()) {
            for (HostedPartition hosted : partitions.ofTopic(topic)) {
                RestoreGate gate = hosted.restoreGate();
                if (!gate.isOpen()) {
                    gate.unresolved().stream()
                            .map(producer -> new Open(hosted, gate, producer))
                            .forEach(one -> one.recorded(image)
                                    .ifPresentOrElse(
                                            outcome -> recorded.add(apply(one, outcome)), () -> open.add(one)));
                }
            }
        }
        return all(recorded).compose(written -> resolveByCoordinators(open));
    }

    private Future<?> resolveByCoordinators(List<Open> open) {
        if (open.isEmpty()) {
            return Future.succeededFuture();
        }
        return askCoordinators(open.stream().map(Open::query).toList())
                .compose(resolutions -> all(IntStream.range(0, open.size())
                                .mapToObj(index -> apply(open.get(index), resolutions.get(index)))
                                .toList())
                        .compose(applied -> continueOngoing(IntStream.range(0, open.size())
                                .filter(index -> resolutions.get(index) == Resolution.ONGOING)
                                .mapToObj(open::get)
                                .toList())));
    }

    /**
     * Opens the gates that only ongoing transactions keep closed. The metadata records that first, because a restarted coordinator
     * could no longer identify an old producer's transaction, and a later leader would abort records that the producer has committed.
     */
    private Future<?> continueOngoing(List<Open> ongoing) {
        Map<RestoreGate, Set<Long>> producers = ongoing.stream()
                .collect(Collectors.groupingBy(
                        Open::gate, Collectors.mapping(open -> open.producer().producerId(), Collectors.toSet())));
        Set<RestoreGate> ready = producers.keySet().stream()
                .filter(gate -> gate.unresolved().stream()
                        .allMatch(producer ->
                                producers.getOrDefault(gate, Set.of()).contains(producer.producerId())))
                .collect(Collectors.toSet());
        Map<TopicId, List<Open>> byTopic = ongoing.stream()
                .filter(open -> ready.contains(open.gate()) && open.markersCommitted())
                .collect(Collectors.groupingBy(open -> open.hosted().topicId()));
        return all(byTopic.entrySet().stream()
                .map(topic -> metadata.submit(state -> markResolved(state.image(), topic.getKey(), topic.getValue()))
                        .map(Outcome::orElseThrow)
                        .onSuccess(marked -> marked.forEach(
                                open -> open.gate().resolve(open.producer().producerId()))))
                .toList());
    }

    /** Leaves out the partitions that have another leader epoch by now, as they have after another deletion. */
    private static Decision<List<Open>> markResolved(ClusterImage image, TopicId topic, List<Open> ongoing) {
        List<Open> current = ongoing.stream()
                .filter(open -> image.topic(topic)
                        .flatMap(found -> found.partition(open.partition()))
                        .filter(partition ->
                                partition.leaderEpoch() == open.gate().leaderEpoch())
                        .isPresent())
                .toList();
        Set<Integer> partitions = current.stream().map(Open::partition).collect(Collectors.toSet());
        return new Decision<>(
                current.isEmpty() ? List.of() : image.deletions().resolveTransactions(topic, partitions), current);
    }

    /**
     * A log does not have the transactional ID, which determines the coordinator, so all are asked. A result is unknown only while one of them is
     * unavailable. Otherwise the transactional ID has expired or has another producer ID, and nothing else would end the transaction.
     */
    private Future<List<Resolution>> askCoordinators(List<Query> queries) {
        Optional<TopicRegistration> states = cluster.image().topic(InternalTopics.TRANSACTION_STATE);
        List<Integer> coordinators = states.map(TopicRegistration::leaders).orElse(List.of());
        boolean allHaveLeaders = states.stream()
                .flatMap(topic -> topic.partitions().stream())
                .allMatch(PartitionRegistration::hasLeader);
        return peers.callEach(coordinators, RestoreMessages.RESOLVE, queries, RESOLVE_TIMEOUT_MS)
                .map(responses -> {
                    boolean complete = allHaveLeaders
                            && responses.size() == coordinators.size()
                            && states.equals(cluster.image().topic(InternalTopics.TRANSACTION_STATE));
                    return IntStream.range(0, queries.size())
                            .mapToObj(index -> responses.values().stream()
                                    .map(response -> response.get(index))
                                    .filter(resolution -> resolution != Resolution.UNKNOWN)
                                    .max(Comparator.naturalOrder())
                                    .orElse(complete ? Resolution.ABORT : Resolution.UNKNOWN))
                            .toList();
                });
    }

    private Future<String> apply(Open open, Resolution resolution) {
        Future<String> result = switch (resolution) {
            case UNKNOWN -> Future.succeededFuture("its coordinator is not available." + WAITING);
            case ONGOING -> Future.succeededFuture("is still ongoing.");
            case COMMIT -> write(open, true, "has been committed.");
            case ABORT -> write(open, false, open.isInDoubt(cluster.newestImage()) ? ABORTED_IN_DOUBT : ABORTED);
        };
        return result.onSuccess(outcome -> report(open, outcome));
    }

    private static void report(Open open, String outcome) {
        String sentence = open.hosted().topicPartition() + ": the transaction from offset "
                + open.producer().transactionFirstOffset() + " was open at the deletion, and " + outcome;
        if (open.gate().report(open.producer(), sentence)) {
            LOG.atLevel(outcome.equals(ABORTED_IN_DOUBT) ? Level.WARN : Level.INFO)
                    .log("{}", sentence);
        }
    }

    private Future<String> write(Open open, boolean commit, String success) {
        return markers.endIfUnresolved(open.hosted(), open.gate(), open.producer(), commit)
                .map(error -> error.map(cause -> cause.reason() == OperationError.Reason.INVALID_TXN_STATE
                                ? ABORTED
                                : "its marker is not confirmed. " + EmbeddedMessage.asSentence(cause.message())
                                        + WAITING)
                        .orElse(success));
    }

    private static <T> Future<List<T>> all(List<Future<T>> futures) {
        return Future.all(futures).map(done -> done.<T>list());
    }
}
