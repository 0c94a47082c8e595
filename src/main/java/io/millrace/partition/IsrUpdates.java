package io.millrace.partition;

import io.millrace.common.OperationError;
import io.millrace.common.WrappingEpoch;
import io.millrace.metadata.PartitionRegistration;
import io.millrace.metadata.controller.proposal.IsrMember;
import io.millrace.metadata.controller.proposal.IsrOutcome;
import io.millrace.metadata.controller.proposal.IsrProposal;
import io.millrace.partition.replica.LeaderState;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Submits a leader's ISR change requests and routes each result to the partition's owner at that time. Owned by the
 * partition's context.
 */
final class IsrUpdates {
    private static final Logger log = LoggerFactory.getLogger(IsrUpdates.class);

    private final HostedPartition partition;

    /** The last outcome, if it was a rejection. Retries are rejected every second while a follower starts or stops. */
    private @Nullable OperationError lastRejection;

    IsrUpdates(HostedPartition partition) {
        this.partition = partition;
    }

    void propose(LeaderState leader, PartitionOwner owner) {
        leader.propose(owner.nowMs(), owner.lagMaxMs())
                .ifPresent(proposal -> owner.ports()
                        .isrChanges()
                        .propose(proposal)
                        .onComplete(done -> partition.command(writer -> writer.followers()
                                .onOutcome(
                                        proposal, done.succeeded() ? Optional.of(done.result()) : Optional.empty()))));
    }

    void logOutcome(PartitionRegistration before, IsrProposal proposal, Optional<IsrOutcome> outcome) {
        OperationError previousRejection = lastRejection;
        lastRejection = null;
        if (outcome.isEmpty()) {
            log.warn(
                    "{} epoch {}: the outcome of the ISR update to {} is unknown; retrying",
                    partition.topicPartition(),
                    proposal.leaderEpoch(),
                    proposal.isr().stream().map(IsrMember::nodeId).toList());
            return;
        }
        switch (outcome.get()) {
            case IsrOutcome.Rejected rejected -> {
                lastRejection = rejected.error();
                log.atLevel(rejected.error().equals(previousRejection) ? Level.DEBUG : Level.INFO)
                        .log(
                                "{} epoch {}: ISR update rejected, the ISR remains {}: {}",
                                partition.topicPartition(),
                                proposal.leaderEpoch(),
                                before.isr(),
                                rejected.error().message());
            }
            case IsrOutcome.Accepted accepted -> logChange(before, accepted.registration());
            case IsrOutcome.Stale stale -> logChange(before, stale.current());
        }
    }

    void logChange(PartitionRegistration before, PartitionRegistration after) {
        if (WrappingEpoch.isAfter(after.partitionEpoch(), before.partitionEpoch())
                && after.leaderEpoch() == before.leaderEpoch()
                && !after.isr().equals(before.isr())) {
            log.info(
                    "{} epoch {}: ISR updated to {} (was {}), partition epoch {}",
                    partition.topicPartition(),
                    after.leaderEpoch(),
                    after.isr(),
                    before.isr(),
                    after.partitionEpoch());
        }
    }
}
