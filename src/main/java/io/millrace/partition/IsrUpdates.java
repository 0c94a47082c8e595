package io.millrace.partition;

import io.millrace.metadata.PartitionRegistration;
import io.millrace.metadata.controller.IsrOutcome;
import io.millrace.metadata.controller.IsrProposal;
import io.millrace.partition.replica.LeaderState;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Submits a leader's ISR change requests and routes each result to the partition's owner at that time. Owned by the
 * partition's context.
 */
final class IsrUpdates {
    private static final Logger log = LoggerFactory.getLogger(IsrUpdates.class);

    private final HostedPartition partition;

    IsrUpdates(HostedPartition partition) {
        this.partition = partition;
    }

    void propose(LeaderState leader, PartitionOwner owner) {
        leader.propose(owner.nowMs(), owner.lagMaxMs())
                .ifPresent(proposal -> owner.ports()
                        .isrChanges()
                        .propose(proposal)
                        .onComplete(done -> partition.command(writer -> writer.onIsrOutcome(
                                proposal, done.succeeded() ? Optional.of(done.result()) : Optional.empty()))));
    }

    void logOutcome(PartitionRegistration before, IsrProposal proposal, Optional<IsrOutcome> outcome) {
        if (outcome.isEmpty()) {
            log.warn(
                    "{} epoch {}: the outcome of the ISR update to {} is unknown; retrying",
                    partition.topicPartition(),
                    proposal.leaderEpoch(),
                    proposal.isr());
        } else if (outcome.get() instanceof IsrOutcome.Rejected refused) {
            log.info(
                    "{} epoch {}: ISR update rejected, the ISR remains {}: {}",
                    partition.topicPartition(),
                    proposal.leaderEpoch(),
                    before.isr(),
                    refused.error().message());
        } else {
            logChange(
                    before,
                    outcome.get() instanceof IsrOutcome.Accepted accepted
                            ? accepted.registration()
                            : ((IsrOutcome.Stale) outcome.get()).current());
        }
    }

    void logChange(PartitionRegistration before, PartitionRegistration after) {
        if (after.partitionEpoch() > before.partitionEpoch()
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
