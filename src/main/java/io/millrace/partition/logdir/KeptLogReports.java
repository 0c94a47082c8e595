package io.millrace.partition.logdir;

import io.millrace.cluster.rpc.PeerCalls;
import io.millrace.cluster.rpc.PeerRequest;
import io.millrace.cluster.rpc.WireFormat;
import io.millrace.common.Clock;
import io.millrace.common.KeptLog;
import io.millrace.common.OperationError;
import io.millrace.common.Outcome;
import io.millrace.common.PartitionId;
import io.millrace.common.TopicId;
import io.millrace.common.text.FileErrorMessages;
import io.millrace.log.directory.KeptLogs;
import io.millrace.log.directory.LogManager;
import io.millrace.log.producer.KeptTransactions;
import io.millrace.metadata.ClusterView;
import io.millrace.partition.logdir.KeptRecordCounts.Counted;
import io.millrace.partition.waiting.BlockingPool;
import io.vertx.core.Future;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Asks brokers for their logs of deleted topics. Thread-safe because its one mutable field is volatile.
 */
public final class KeptLogReports {
    private static final PeerRequest<Request, List<KeptLog>> KIND =
            new PeerRequest<>("kept-logs", WireFormat.SHORT_STRINGS) {};
    private static final PeerRequest<PartitionId, List<Long>> TRANSACTIONS = new PeerRequest<>("kept-transactions") {};
    private static final PeerRequest<List<TopicId>, List<Counted>> RECORDS = new PeerRequest<>("kept-records") {};

    private static final long TIMEOUT_MS = 10_000;

    /** How long after a check the restore that it was for may be committed. */
    private static final long RESTORE_WINDOW_MS = 60_000;

    private final LogManager logs;
    private final ClusterView cluster;
    private final PeerCalls peers;
    private final BlockingPool workers;
    private final Clock clock;
    private volatile long restoreUntilMs = Long.MIN_VALUE;

    /** The names are part of the request format. */
    private enum Query {
        LIST,
        CHECK,
        OPEN
    }

    private record Request(Query query, TopicId topicId) {}

    public KeptLogReports(LogManager logs, ClusterView cluster, PeerCalls peers, BlockingPool workers, Clock clock) {
        this.logs = logs;
        this.cluster = cluster;
        this.peers = peers;
        this.workers = workers;
        this.clock = clock;
    }

    public Future<Void> serve() {
        return peers.serve(KIND, request -> workers.run(() -> Outcome.done(respond(request))))
                .compose(served ->
                        peers.serve(TRANSACTIONS, partition -> workers.run(() -> readTransactions(partition))))
                .compose(served -> peers.serve(RECORDS, topics -> workers.run(() -> Outcome.done(countLocal(topics)))));
    }

    /** Has the brokers count the records in their kept logs of some topics. */
    public Future<KeptRecordCounts> count(List<TopicId> topics) {
        List<Integer> brokers = topics.isEmpty() ? List.of() : cluster.image().reachableNodeIds();
        return peers.callEach(brokers, RECORDS, topics, TIMEOUT_MS).map(KeptRecordCounts::new);
    }

    private List<Counted> countLocal(List<TopicId> topics) {
        KeptLogs kept = logs.disposal().kept();
        Map<TopicId, List<KeptLogs.Entry>> byTopic = kept.all().stream()
                .collect(Collectors.groupingBy(entry -> entry.log().partition().topicId()));
        List<Counted> counted = new ArrayList<>();
        for (TopicId topic : topics) {
            kept.count(byTopic.getOrDefault(topic, List.of()))
                    .forEach((entry, amount) -> counted.add(
                            new Counted(entry.log().partition(), entry.log().startOffset(), amount)));
        }
        return counted;
    }

    /** Returns the producer IDs of the transactions that are open in one broker's kept log. */
    public Future<Outcome<List<Long>>> openTransactions(int nodeId, PartitionId partition) {
        return peers.call(nodeId, TRANSACTIONS, partition, TIMEOUT_MS);
    }

    private Outcome<List<Long>> readTransactions(PartitionId partition) {
        try {
            KeptLogs.Entry entry =
                    logs.disposal().kept().find(partition).orElseThrow(() -> new IOException("the log is gone"));
            return Outcome.done(List.copyOf(KeptTransactions.openProducers(entry.directory(), entry.log())));
        } catch (IOException unreadable) {
            return Outcome.refused(OperationError.Reason.STORAGE_ERROR, FileErrorMessages.describe(unreadable));
        }
    }

    /** Returns the kept logs of all topics by broker, as their notes describe them. Brokers that do not respond are omitted. */
    public Future<Map<Integer, List<KeptLog>>> list() {
        return ask(new Request(Query.LIST, TopicId.ZERO));
    }

    /** As {@link #list} for one topic, after comparing the notes with the files. */
    public Future<Map<Integer, List<KeptLog>>> check(TopicId topicId) {
        return ask(new Request(Query.CHECK, topicId));
    }

    /** As {@link #list}, for the open logs of a restored topic. */
    public Future<Map<Integer, List<KeptLog>>> opened(TopicId topicId) {
        return ask(new Request(Query.OPEN, topicId));
    }

    /** Returns whether a restore may be relying on a kept log of this broker. */
    public boolean mayBeRestoring() {
        return clock.monotonicMs() < restoreUntilMs;
    }

    private Future<Map<Integer, List<KeptLog>>> ask(Request request) {
        return peers.callEach(cluster.image().reachableNodeIds(), KIND, request, TIMEOUT_MS);
    }

    private List<KeptLog> respond(Request request) {
        KeptLogs kept = logs.disposal().kept();
        return switch (request.query()) {
            case LIST -> kept.all().stream().map(KeptLogs.Entry::log).toList();
            case CHECK -> {
                restoreUntilMs = clock.monotonicMs() + RESTORE_WINDOW_MS;
                yield kept.all().stream()
                        .filter(entry -> entry.log().partition().topicId().equals(request.topicId()))
                        .flatMap(entry -> kept.check(entry).stream())
                        .toList();
            }
            case OPEN ->
                logs.logs().stream()
                        .filter(log -> log.topicId().equals(request.topicId()))
                        .map(log -> new KeptLog(
                                new PartitionId(
                                        log.topicId(), log.topicPartition().partition()),
                                log.logStartOffset(),
                                log.logEnd().offset(),
                                log.highWatermark(),
                                log.lastRecordEpoch(),
                                log.sizeBytes(),
                                -1,
                                log.firstMissing().isEmpty()
                                        && log.corruption().first().isEmpty()))
                        .toList();
        };
    }
}
