package io.millrace.metadata.controller;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.common.OperationError;
import io.millrace.common.OperationError.Reason;
import io.millrace.common.Outcome;
import io.millrace.common.config.BrokerConfig;
import io.millrace.metadata.BrokerRegistration;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.ClusterState;
import io.millrace.metadata.MetadataChange.BrokerRegistered;
import io.millrace.metadata.controller.AlterConfig.BrokerTarget;
import io.millrace.metadata.controller.placement.Cordons;
import io.millrace.metadata.controller.placement.DrainPlan;
import io.millrace.metadata.controller.placement.RebalanceProposal;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Broker 1, which has two log directories, evaluates the commands. */
class CordonsTest {
    private static final String KEY = "cordoned.log.dirs";

    private final BrokerConfig config =
            BrokerConfig.defaults().with("node.id", "1").with("log.dirs", "/a,b");
    private final Controller controller = new Controller(config, new Random(1));
    private ClusterState state =
            ClusterState.empty(1).apply(List.of(broker(1, false), broker(2, false), broker(3, false)));

    private static BrokerRegistered broker(int id, boolean draining) {
        return new BrokerRegistered(new BrokerRegistration(id, List.of(), Optional.empty()).draining(draining));
    }

    private <T> Optional<OperationError> apply(Decision<List<Outcome<T>>> decision) {
        state = state.apply(decision.changes());
        return decision.reply().get(0) instanceof Outcome.Refused<T> refused
                ? Optional.of(refused.error())
                : Optional.empty();
    }

    private Optional<OperationError> set(int broker, String key, String value, boolean replace) {
        AlterConfig command =
                new AlterConfig(new BrokerTarget(broker), List.of(ConfigOperation.set(key, value)), replace);
        return apply(controller.alterConfigs(state, List.of(command), false));
    }

    private Optional<OperationError> cordon(int broker, String value) {
        return set(broker, KEY, value, false);
    }

    private Optional<OperationError> create(int replicationFactor) {
        return apply(controller.createTopics(
                state, List.of(new CreateTopic("t", 6, replicationFactor, Map.of(), List.of())), false));
    }

    private Optional<OperationError> create(List<Integer> replicas) {
        return apply(controller.createTopics(
                state, List.of(new CreateTopic("t", -1, -1, Map.of(0, replicas), List.of())), false));
    }

    private Optional<OperationError> reassign(Integer... replicas) {
        return apply(controller.reassign(
                state, List.of(new AlterReassignment("t", 0, Optional.of(List.of(replicas)), true))));
    }

    @Test
    void placesNewTopicsAndPartitionsOnOtherBrokers() {
        cordon(2, "*");

        create(2);
        apply(controller.addPartitions(state, List.of(new AddPartitions("t", 12, Optional.empty())), false));

        assertThat(state.image().topic("t").orElseThrow().partitions()).hasSize(12);
        assertThat(state.image().topic("t").orElseThrow().replicaBrokers()).containsExactly(1, 3);
        assertThat(RebalanceProposal.candidates(state.image())).containsExactly(1, 3);
    }

    @Test
    void rejectsTopicsThatNeedTheCordonedBroker() {
        cordon(2, "*");

        OperationError tooMany = create(3).orElseThrow();

        assertThat(tooMany.reason()).isEqualTo(Reason.INVALID_REPLICATION_FACTOR);
        assertThat(tooMany.message()).contains("[2]", KEY);
        assertThat(create(List.of(1, 2)).orElseThrow().reason()).isEqualTo(Reason.INVALID_REPLICA_ASSIGNMENT);
    }

    @Test
    void aReassignmentMayKeepAReplicaButNotAddOne() {
        create(List.of(1, 2));
        cordon(2, "*");
        cordon(3, "*");

        assertThat(reassign(2, 1)).isEmpty();

        assertThat(reassign(2, 3).orElseThrow().reason()).isEqualTo(Reason.INVALID_REPLICA_ASSIGNMENT);
    }

    @Test
    void drainsOnlyToUncordonedBrokers() {
        create(List.of(1));
        cordon(2, "*");
        state = state.apply(List.of(broker(1, true)));

        state = state.apply(new DrainPlan(state.image()).next(10));

        assertThat(state.image().topic("t").orElseThrow().partitions().get(0).adding())
                .containsExactly(3);
    }

    @Test
    void cordonsTheBrokerOnlyWithAllItsDirectories() {
        assertThat(cordon(1, "/a")).isEmpty();
        assertThat(Cordons.isCordoned(state.image(), 1)).isFalse();

        assertThat(cordon(1, "/a/, " + Path.of("b").toAbsolutePath())).isEmpty();

        assertThat(Cordons.isCordoned(state.image(), 1)).isTrue();
    }

    @Test
    void aStaticCordonOutlastsOtherChangesUntilItIsOverriddenOrRemoved() {
        BrokerConfig second = config.with("node.id", "2");
        state = state.apply(Cordons.reconcile(state.image(), second.with(KEY, "*")));

        set(2, "log.retention.ms", "1000", true);

        assertThat(Cordons.isCordoned(state.image(), 2)).isTrue();
        ClusterImage restarted =
                state.apply(Cordons.reconcile(state.image(), second)).image();
        assertThat(Cordons.isCordoned(restarted, 2)).isFalse();
        cordon(2, "");
        assertThat(Cordons.isCordoned(state.image(), 2)).isFalse();
        assertThat(Cordons.reconcile(state.image(), second.with(KEY, "*"))).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"1, /c, /c", "1, '*,/a', only *", "1, '/a,', log.dirs", "2, /a, to broker 2", "-1, *, cluster-wide"})
    void rejectsWhatItCannotApply(int broker, String value, String hint) {
        OperationError error = cordon(broker, value).orElseThrow();

        assertThat(error.reason()).isEqualTo(Reason.INVALID_REQUEST);
        assertThat(error.message()).contains(KEY, hint);
    }
}
