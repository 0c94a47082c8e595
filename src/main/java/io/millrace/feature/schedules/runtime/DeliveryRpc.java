package io.millrace.feature.schedules.runtime;

import io.millrace.cluster.rpc.PeerCalls;
import io.millrace.cluster.rpc.PeerRequest;
import io.millrace.common.OperationError.Reason;
import io.millrace.common.Outcome;
import io.millrace.common.TopicPartition;
import io.millrace.coordinator.transaction.AddPartitions;
import io.millrace.coordinator.transaction.ProducerIdentity;
import io.millrace.coordinator.transaction.Transaction;
import io.millrace.coordinator.transaction.service.TransactionService;
import io.millrace.feature.BrokerServices;
import io.millrace.partition.service.AppendCommand;
import io.millrace.partition.service.AppendReply;
import io.millrace.partition.service.TransactionScope;
import io.vertx.core.Future;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** The requests that a dispatcher sends to transaction coordinators and target leaders. Stateless. */
final class DeliveryRpc {
    static final int APPEND_TIMEOUT_MS = 5_000;

    /** Bounds how long a transaction blocks read_committed consumers if no later leader aborts it. */
    private static final int TRANSACTION_TIMEOUT_MS = 60_000;

    private static final short ACKS_ALL = -1;

    static final PeerRequest<String, ProducerIdentity> INIT = new PeerRequest<>("schedule-init") {};
    static final PeerRequest<Add, ProducerIdentity> ADD = new PeerRequest<>("schedule-add") {};
    static final PeerRequest<End, ProducerIdentity> END = new PeerRequest<>("schedule-end") {};

    /** The response is the batch's base offset. */
    static final PeerRequest<Append, Long> APPEND = new PeerRequest<>("schedule-append") {};

    record Add(String transactionalId, ProducerIdentity producer, List<TopicPartition> partitions) {}

    record End(String transactionalId, ProducerIdentity producer, boolean commit) {}

    record Append(String transactionalId, AppendCommand command) {}

    private DeliveryRpc() {}

    /** Starts serving the requests of all brokers. */
    static Future<?> serve(BrokerServices services) {
        PeerCalls peers = services.peers();
        TransactionService transactions = services.transactions();
        int timeoutMs = Math.min(
                TRANSACTION_TIMEOUT_MS, services.config().transactions().maxTimeoutMs());
        return Future.all(
                peers.serve(INIT, id -> transactions.initProducer(id, timeoutMs, Optional.empty())),
                peers.serve(ADD, add -> addPartitions(transactions, add)),
                peers.serve(
                        END,
                        end -> transactions.end(
                                end.transactionalId(), end.producer(), end.commit(), Transaction.EPOCH_FOR_EACH)),
                peers.serve(
                        APPEND,
                        append -> services.data()
                                .produce()
                                .append(
                                        List.of(append.command()),
                                        Optional.of(new TransactionScope(append.transactionalId(), true)),
                                        ACKS_ALL,
                                        APPEND_TIMEOUT_MS)
                                .map(outcomes -> outcomes.get(0).map(AppendReply::baseOffset))));
    }

    private static Future<Outcome<ProducerIdentity>> addPartitions(TransactionService transactions, Add add) {
        return transactions
                .addPartitions(new AddPartitions(
                        add.transactionalId(), add.producer(), add.partitions(), Transaction.EPOCH_FOR_EACH, false))
                .map(errors -> errors.stream()
                        .flatMap(Optional::stream)
                        .min(Comparator.comparing(error -> error.reason() == Reason.OPERATION_NOT_ATTEMPTED))
                        .<Outcome<ProducerIdentity>>map(Outcome.Refused::new)
                        .orElseGet(() -> Outcome.done(add.producer())));
    }
}
