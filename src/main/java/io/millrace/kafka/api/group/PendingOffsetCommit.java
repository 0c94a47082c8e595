package io.millrace.kafka.api.group;

import io.millrace.common.Outcome;
import io.millrace.common.TopicPartition;
import io.millrace.coordinator.group.command.OffsetCommit.PartitionOffset;
import io.millrace.coordinator.group.command.OffsetCommit.PartitionResult;
import io.millrace.kafka.api.ErrorCodes;
import io.millrace.metadata.TopicRegistration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.apache.kafka.common.protocol.Errors;

/**
 * Collects the existing partitions of an offset commit, each with its slot in the response. Slots of unknown partitions
 * get their error immediately. Confined to one request.
 */
final class PendingOffsetCommit {
    private final boolean byId;
    private final List<PartitionOffset> offsets = new ArrayList<>();
    private final List<ErrorSlot> slots = new ArrayList<>();

    /** Receives a partition's error code. */
    @FunctionalInterface
    interface ErrorSlot {
        void errorCode(short code);
    }

    /** @param byId whether the request names topics by their ids */
    PendingOffsetCommit(boolean byId) {
        this.byId = byId;
    }

    /** Adds a partition, or sets its error if the topic could not be resolved for the caller. */
    void add(
            Outcome<TopicRegistration> asked,
            int partition,
            long offset,
            int leaderEpoch,
            Optional<String> metadata,
            ErrorSlot slot) {
        if (!(asked instanceof Outcome.Done<TopicRegistration> known)) {
            slot.errorCode(ErrorCodes.of(asked).code());
            return;
        }
        TopicRegistration topic = known.value();
        if (partition < 0 || partition >= topic.partitions().size()) {
            slot.errorCode(Errors.UNKNOWN_TOPIC_OR_PARTITION.code());
            return;
        }
        offsets.add(new PartitionOffset(
                topic.id(), new TopicPartition(topic.name(), partition), offset, leaderEpoch, metadata.orElse("")));
        slots.add(slot);
    }

    /** Returns the offsets to submit to the group coordinator. */
    List<PartitionOffset> offsets() {
        return offsets;
    }

    /**
     * Fills in the coordinator's results, in the order of {@link #offsets}, mapped to errors that the request version
     * supports.
     */
    void fill(List<PartitionResult> stored, UnaryOperator<Errors> inVersion) {
        for (int index = 0; index < slots.size(); index++) {
            Errors error = ErrorCodes.of(stored.get(index).error());
            if (byId && error == Errors.UNKNOWN_TOPIC_OR_PARTITION) {
                error = Errors.UNKNOWN_TOPIC_ID;
            }
            slots.get(index).errorCode(inVersion.apply(error).code());
        }
    }

    /** Sets the same error on all submitted partitions. */
    void rejectAll(Errors error) {
        slots.forEach(slot -> slot.errorCode(error.code()));
    }
}
