package io.millrace.coordinator.transaction.service;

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

/**
 * Encodes the inter-broker transaction messages. Stateless. Counts are 4 bytes; strings are written by {@code
 * writeUTF}.
 *
 * <pre>
 *   marker:  producer ID 8, producer epoch 2, coordinator epoch 4, commit 1, transaction version 2, partitions
 *   check:   transactional ID, producer ID 8, producer epoch 2, adds 1, partitions
 *   results: count, for each partition: failed 1, then if so reason, message
 *   partitions: count, for each: topic, partition 4
 * </pre>
 */
final class TransactionMessages {
    private static final int VERSION = 1;

    static final PeerRequest<TransactionMarker, List<Optional<OperationError>>> MARKERS =
            new PeerRequest<>("markers", VERSION, new MarkerCodec(), new ResultsCodec());

    static final PeerRequest<TransactionCheck, List<Optional<OperationError>>> CHECK =
            new PeerRequest<>("transaction-check", VERSION, new CheckCodec(), new ResultsCodec());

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

    private static void writePartitions(DataOutput out, List<TopicPartition> partitions) throws IOException {
        out.writeInt(partitions.size());
        for (TopicPartition partition : partitions) {
            out.writeUTF(partition.topic());
            out.writeInt(partition.partition());
        }
    }

    /** The list is not presized, so that a corrupt count cannot cause a large allocation. */
    private static List<TopicPartition> readPartitions(DataInput in) throws IOException {
        int count = in.readInt();
        List<TopicPartition> partitions = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            partitions.add(new TopicPartition(in.readUTF(), in.readInt()));
        }
        return partitions;
    }

    private static final class MarkerCodec implements PeerCodec<TransactionMarker> {
        @Override
        public void write(DataOutput out, TransactionMarker marker) throws IOException {
            out.writeLong(marker.producerId());
            out.writeShort(marker.producerEpoch());
            out.writeInt(marker.coordinatorEpoch());
            out.writeBoolean(marker.commit());
            out.writeShort(marker.transactionVersion());
            writePartitions(out, marker.partitions());
        }

        @Override
        public TransactionMarker read(DataInput in) throws IOException {
            return new TransactionMarker(
                    in.readLong(), in.readShort(), in.readInt(), in.readBoolean(), in.readShort(), readPartitions(in));
        }
    }

    private static final class CheckCodec implements PeerCodec<TransactionCheck> {
        @Override
        public void write(DataOutput out, TransactionCheck check) throws IOException {
            out.writeUTF(check.transactionalId());
            out.writeLong(check.producerId());
            out.writeShort(check.producerEpoch());
            out.writeBoolean(check.addsPartitions());
            writePartitions(out, check.partitions());
        }

        @Override
        public TransactionCheck read(DataInput in) throws IOException {
            String transactionalId = in.readUTF();
            long producerId = in.readLong();
            short producerEpoch = in.readShort();
            boolean adds = in.readBoolean();
            return new TransactionCheck(transactionalId, producerId, producerEpoch, readPartitions(in), adds);
        }
    }

    private static final class ResultsCodec implements PeerCodec<List<Optional<OperationError>>> {
        @Override
        public void write(DataOutput out, List<Optional<OperationError>> answers) throws IOException {
            out.writeInt(answers.size());
            for (Optional<OperationError> answer : answers) {
                out.writeBoolean(answer.isPresent());
                if (answer.isPresent()) {
                    out.writeUTF(answer.get().reason().name());
                    out.writeUTF(answer.get().message());
                }
            }
        }

        @Override
        public List<Optional<OperationError>> read(DataInput in) throws IOException {
            int count = in.readInt();
            List<Optional<OperationError>> answers = new ArrayList<>();
            for (int i = 0; i < count; i++) {
                answers.add(
                        in.readBoolean()
                                ? Optional.of(new OperationError(Reason.named(in.readUTF()), in.readUTF()))
                                : Optional.empty());
            }
            return answers;
        }
    }
}
