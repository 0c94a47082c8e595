package io.millrace.partition.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.common.TopicId;
import io.millrace.common.TopicPartition;
import io.millrace.log.directory.LocalLog;
import io.millrace.log.directory.LogLifecycle.Claim;
import io.millrace.log.directory.LogLifecycle.State;
import io.millrace.metadata.ClusterState;
import io.millrace.metadata.MetadataChange;
import io.millrace.metadata.PartitionRegistration;
import io.millrace.metadata.SoftDeletedTopic;
import io.millrace.metadata.TopicRegistration;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Broker 1 has a log of orders-0 whose latest leader epoch is 5. */
class LogPlannerTest {
    private static final TopicId ID = new TopicId(1, 1);
    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);

    @ParameterizedTest
    @EnumSource(State.class)
    void findsEachClaimAndHasEvidenceForEachErasure(State state) {
        LocalLog log = new LocalLog(ORDERS, Path.of("a/orders-0"), ID, 5, state);
        LocalLog other = new LocalLog(ORDERS, Path.of("b/orders-0"), ID, 5, State.OPEN);
        MetadataChange deleted = new MetadataChange.TopicDeleted(ID, List.of(1));
        MetadataChange restorable = new MetadataChange.TopicSoftDeleted(
                ID, Optional.of(new SoftDeletedTopic(topic("orders", 1), 0, true, 1)));

        List<LogPlan.Step> steps = List.of(
                step(log, log, new MetadataChange.TopicCreated(topic("orders", 1))),
                step(log, log, new MetadataChange.TopicCreated(topic("renamed", 1))),
                step(log, log, restorable, deleted),
                step(log, log, deleted),
                step(log, log, new MetadataChange.TopicPurged(ID, 1, false)),
                step(log, log, new MetadataChange.TopicPurged(ID, 1, true)),
                step(log, log, new MetadataChange.TopicCreated(topic("orders", 2))),
                step(log, other, new MetadataChange.TopicCreated(topic("orders", 1))),
                step(log, log));

        assertThat(steps)
                .extracting(LogPlan.Step::claim)
                .containsExactlyElementsOf(EnumSet.complementOf(EnumSet.of(Claim.UNDECIDED)));
        assertThat(steps)
                .filteredOn(step -> step.isChange() && step.next() == State.ERASED)
                .allMatch(step -> step.evidence().isPresent());
    }

    @Test
    void aPurgeOverridesWhatWouldKeepALog() {
        LocalLog log = new LocalLog(ORDERS, Path.of("a/orders-0"), ID, -1, State.UNREADABLE);

        LogPlanner planner = planner(log, new MetadataChange.TopicPurged(ID, 1, true));

        assertThat(planner.plan(List.of(log), undecided -> true).steps().get(0).next())
                .isEqualTo(State.ERASED);
        assertThat(planner.displace(log, new TopicId(2, 2)).next()).isEqualTo(State.ERASED);
    }

    @ParameterizedTest
    @CsvSource({"orders, OPEN, KEPT", "payments, OPEN, SET_ASIDE", "payments, KEPT, KEPT"})
    void aLogWithTheNameOfAnUnrelatedTopicDoesNotExpireWithADeletedOne(String deletedName, State state, State next) {
        LocalLog log = new LocalLog(ORDERS, Path.of("a/orders-0"), ID, 5, state);
        TopicRegistration deleted = topic(deletedName, 1);

        LogPlan.Step step = step(
                log,
                log,
                new MetadataChange.TopicSoftDeleted(ID, Optional.of(new SoftDeletedTopic(deleted, 0, true, 1))),
                new MetadataChange.TopicDeleted(ID, List.of(1)),
                new MetadataChange.TopicCreated(
                        new TopicRegistration(new TopicId(2, 2), "orders", Map.of(), deleted.partitions())));

        assertThat(step.next()).isEqualTo(next);
    }

    private static LogPlan.Step step(LocalLog log, LocalLog named, MetadataChange... changes) {
        return planner(named, changes).plan(List.of(log)).steps().get(0);
    }

    private static LogPlanner planner(LocalLog named, MetadataChange... changes) {
        return new LogPlanner(
                1,
                ClusterState.empty(1).apply(List.of(changes)).image(),
                name -> Optional.of(named).filter(log -> log.name().equals(name)));
    }

    private static TopicRegistration topic(String name, int replica) {
        return new TopicRegistration(
                ID,
                name,
                Map.of(),
                List.of(new PartitionRegistration(0, replica, 6, 6, List.of(replica), List.of(replica))));
    }
}
