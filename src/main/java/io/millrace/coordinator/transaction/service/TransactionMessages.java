package io.millrace.coordinator.transaction.service;

import io.millrace.cluster.rpc.PeerRequest;
import io.millrace.cluster.rpc.WireFormat;
import io.millrace.common.OperationError;
import io.millrace.partition.transaction.TransactionCheck;
import io.millrace.partition.transaction.TransactionMarker;
import java.util.List;
import java.util.Optional;

/** The inter-broker transaction requests. Stateless. */
final class TransactionMessages {

    static final PeerRequest<TransactionMarker, List<Optional<OperationError>>> MARKERS =
            new PeerRequest<>("markers", WireFormat.SHORT_STRINGS) {};

    static final PeerRequest<TransactionCheck, List<Optional<OperationError>>> CHECK = new PeerRequest<>(
            "transaction-check",
            WireFormat.SHORT_STRINGS.order(
                    TransactionCheck.class,
                    "transactionalId",
                    "producerId",
                    "producerEpoch",
                    "addsPartitions",
                    "partitions")) {};

    private TransactionMessages() {}
}
