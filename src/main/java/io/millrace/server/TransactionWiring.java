package io.millrace.server;

import io.millrace.cluster.rpc.PeerCalls;
import io.millrace.common.Clock;
import io.millrace.common.config.TransactionConfig;
import io.millrace.common.file.ScratchPages;
import io.millrace.common.memory.HeapAccount;
import io.millrace.common.memory.HeapUse;
import io.millrace.coordinator.CoordinatorHeap;
import io.millrace.coordinator.runtime.CoordinatorHosting;
import io.millrace.coordinator.runtime.CoordinatorKind;
import io.millrace.coordinator.transaction.TransactionCoordinator;
import io.millrace.coordinator.transaction.TransactionEvent;
import io.millrace.coordinator.transaction.TransactionEventCodec;
import io.millrace.coordinator.transaction.TransactionSettings;
import io.millrace.coordinator.transaction.TransactionSpill;
import io.millrace.coordinator.transaction.service.HostedTransactionService;
import io.millrace.coordinator.transaction.service.ProducerIdService;
import io.millrace.coordinator.transaction.service.RoutedTransactionMarkers;
import io.millrace.coordinator.transaction.service.RoutedTransactionVerification;
import io.millrace.coordinator.transaction.service.TransactionEffects;
import io.millrace.coordinator.transaction.service.TransactionService;
import io.millrace.feature.BrokerContext;
import io.millrace.feature.ShardHosts;
import io.millrace.metadata.internaltopic.InternalTopics;
import io.millrace.metadata.runtime.ControllerVerticle;
import io.millrace.metadata.runtime.ImageListener;
import io.millrace.partition.service.HostedTransactionMarkers;
import io.millrace.partition.transaction.TransactionMarkers;
import io.millrace.partition.transaction.TransactionVerification;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.List;

/** Wires the transaction coordinator of a broker and its access to partitions. Used only during broker startup. */
final class TransactionWiring {
    /** How long an append to the internal topic, or a marker, may wait for the ISR. */
    private static final int COMMIT_TIMEOUT_MS = 5_000;

    /** How long a request may wait for the outcome of the previous transaction to be written. */
    private static final long PREVIOUS_TXN_TIMEOUT_MS = 500;

    private static final String SPILL_FILE = "millrace.transactions";

    private final TransactionConfig config;
    private final PeerCalls peers;
    private final HostedTransactionMarkers logMarkers;
    private final TransactionVerification verification;
    private final CoordinatorHosting<TransactionEvent> hosting;
    private final TransactionService service;

    TransactionWiring(
            BrokerContext broker,
            ShardHosts hosts,
            ControllerVerticle cluster,
            PeerCalls peers,
            ProducerIdService producerIds) {
        Vertx vertx = broker.vertx();
        Clock clock = broker.clock();
        this.config = broker.config().transactions();
        this.peers = peers;
        this.logMarkers = new HostedTransactionMarkers(vertx, clock, hosts.partitions(), cluster, COMMIT_TIMEOUT_MS);
        this.verification = new RoutedTransactionVerification(cluster, peers);
        TransactionSettings settings = new TransactionSettings(
                this.config.maxTimeoutMs(),
                this.config.idExpirationMs(),
                this.config.expiryCheckIntervalMs(),
                PREVIOUS_TXN_TIMEOUT_MS);
        ScratchPages spillPages =
                new ScratchPages(broker.config().primaryLogDir().resolve(SPILL_FILE), TransactionSpill.PAGE_LONGS);
        broker.steps().releaseLast("the index of idle transactional IDs", spillPages::close);
        TransactionSpill spill =
                new TransactionSpill(spillPages, broker.random().nextLong());
        HeapAccount account = broker.heap().account(HeapUse.TRANSACTIONS);
        CoordinatorHeap heap = new CoordinatorHeap(account, TransactionCoordinator.RESERVED_PERCENT, broker.clock());
        CoordinatorKind<TransactionEvent> kind = new CoordinatorKind<>(
                InternalTopics.TRANSACTION_STATE,
                () -> new TransactionCoordinator(settings, heap, spill),
                new TransactionEventCodec(),
                new TransactionEffects(vertx, cluster, new RoutedTransactionMarkers(cluster, peers), producerIds),
                COMMIT_TIMEOUT_MS,
                this.config.loadBufferBytes());
        this.hosting = hosts.of(kind);
        hosting.reserveForFailover(heap);
        this.service = new HostedTransactionService(hosting.directory(), cluster, producerIds, account.limitBytes());
    }

    /** Returns the image listeners, to be registered after partition hosting. */
    List<ImageListener> listeners() {
        return List.of(hosting);
    }

    /**
     * Starts serving other brokers and coordinating the shards that the metadata assigns to this broker.
     *
     * @param markers writes markers to all partitions that this broker leads
     */
    Future<Void> start(TransactionMarkers markers) {
        return RoutedTransactionMarkers.serve(peers, markers)
                .compose(served -> RoutedTransactionVerification.serve(peers, service))
                .compose(served -> hosting.start(config.coordinatorInstances()));
    }

    Future<Void> stop() {
        return hosting.stop();
    }

    TransactionService service() {
        return service;
    }

    /** Returns the verification that runs before a transactional append. */
    TransactionVerification verification() {
        return verification;
    }

    /** Returns a writer that appends markers to the logs that this broker leads, without notifying other components. */
    TransactionMarkers logMarkers() {
        return logMarkers;
    }
}
