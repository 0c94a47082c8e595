package io.millrace.coordinator.transaction.service;

import io.millrace.cluster.rpc.WireFormat;
import io.millrace.cluster.rpc.PeerCodec;
import io.millrace.cluster.rpc.PeerRequest;
import io.millrace.common.OperationError;
import io.millrace.common.OperationError.Reason;
import io.millrace.common.Outcome;
import io.millrace.common.TopicPartition;
import io.millrace.partition.transaction.TransactionCheck;
import io.millrace.partition.transaction.TransactionMarker;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/** The inter-broker transaction requests. Stateless. */
final class TransactionMessages {

    static final PeerRequest<TransactionMarker, List<Optional<OperationError>>> MARKERS =
            new PeerRequest<>("markers", WireFormat.SHORT_STRINGS) {};

    static final PeerRequest<TransactionCheck, List<Optional<OperationError>>> CHECK =
            new PeerRequest<>("transaction-check", WireFormat.SHORT_STRINGS.order(TransactionCheck.class, "transactionalId", "producerId", "producerEpoch", "addsPartitions", "partitions")) {};

    private TransactionMessages() {}

    /** Returns another broker's per-partition results, or the RPC's error for every partition. */
    static List<Optional<OperationError>> perPartitionResults(
            List<TopicPartition> partitions, Outcome<List<Optional<OperationError>>> answer) {
        if (answer instanceof Outcome.Done<List<Optional<OperationError>>> done
                && done.value().size() == partitions.size()) {
            return done.value();
        }
        OperationError operationError = answer instanceof Outcome.Refused<List<Optional<OperationError>>> refused
                ? refused.error()
                : new OperationError(
                        Reason.UNKNOWN_SERVER_ERROR,
                        "The response from another broker does not match the requested partitions.");
        return Collections.nCopies(partitions.size(), Optional.of(operationError));
    }





}
