package io.millrace.metadata.controller;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.common.OperationError.Reason;
import io.millrace.common.Outcome;
import io.millrace.common.config.BrokerConfig;
import io.millrace.common.config.TopicConfig;
import io.millrace.metadata.MetadataChange.TopicConfigChanged;
import io.millrace.metadata.TopicRegistration;
import io.millrace.metadata.controller.replica.ReplicaPolicy;
import io.millrace.metadata.internaltopic.InternalTopicDefinition;
import io.millrace.metadata.internaltopic.InternalTopics;
import io.millrace.metadata.service.TopicAutoCreation;
import io.millrace.testkit.FakeMetadata;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class InternalTopicDecisionsTest {
    private final BrokerConfig config = BrokerConfig.defaults()
            .with("auto.create.topics.enable", "true")
            .with("num.partitions", "2")
            .with("log.cleanup.policy", "compact,delete");
    private final FakeMetadata metadata = new FakeMetadata(config);

    @ParameterizedTest
    @CsvSource({
        "__consumer_offsets, 50, compact",
        "__transaction_state, 50, compact",
        "__share_group_state, 50, delete",
        "__tables, 8, compact",
        "_schemas, 1, compact",
        "__millrace_audit, 3, delete"
    })
    void ignoresBrokerDefaultsInAutoCreation(String name, int partitions, String policy) {
        metadata.topics()
                .create(List.of(TopicAutoCreation.createCommand(config, name).orElseThrow()), false);

        assertThat(topic(name).partitions()).hasSize(partitions);
        assertThat(topic(name).overrides()).containsEntry("cleanup.policy", policy);
    }

    @Test
    void keepsTheLayoutAndHarmlessConfigsThatAToolSpecifies() {
        create(InternalTopics.CONSUMER_OFFSETS, 5, ConfigOperation.set("segment.bytes", "2000000"));

        assertThat(topic(InternalTopics.CONSUMER_OFFSETS).partitions()).hasSize(5);
        assertThat(topic(InternalTopics.CONSUMER_OFFSETS).overrides())
                .containsEntry("segment.bytes", "2000000")
                .containsEntry("cleanup.policy", "compact");
    }

    @Test
    void createsAnInternalTopicBesideOneWithASimilarName() {
        create("__consumer.offsets", 1);

        assertThat(create(InternalTopics.CONSUMER_OFFSETS, 5)).isInstanceOf(Outcome.Done.class);
    }

    @Test
    void letsAnotherRegistryCreateItsTopicWithOnePartition() {
        ConfigOperation compact = ConfigOperation.set("cleanup.policy", "compact");

        assertRejected(create(InternalTopics.SCHEMAS, 2, compact), Reason.INVALID_PARTITIONS);
        assertThat(create(InternalTopics.SCHEMAS, 1, compact)).isInstanceOf(Outcome.Done.class);
    }

    @ParameterizedTest
    @CsvSource({
        "__consumer_offsets, cleanup.policy, 'compact,delete'",
        "__share_group_state, cleanup.policy, compact",
        "__share_group_state, retention.bytes, 1",
        "_schemas, errors.deadletterqueue.group.enable, true",
        "__transaction_state, unclean.leader.election.enable, true",
        "__tables, state.protection.enable, flase",
        "orders, state.protection.enable, true"
    })
    void rejectsConfigsThatContradictTheDefinition(String name, String key, String value) {
        assertRejected(create(name, 1, ConfigOperation.set(key, value)), Reason.INVALID_CONFIG);
        create(name, 1);
        assertRejected(replaceConfigs(name, ConfigOperation.set(key, value)), Reason.INVALID_CONFIG);
    }

    @ParameterizedTest
    @EnumSource
    void keepsRequiredConfigsWhenAllAreReplaced(InternalTopicDefinition definition) {
        create(definition.topic(), 1);

        replaceConfigs(definition.topic(), ConfigOperation.set("segment.ms", "1000"));

        assertThat(topic(definition.topic()).overrides())
                .containsEntry("segment.ms", "1000")
                .containsAllEntriesOf(definition.requiredConfigs());
    }

    @ParameterizedTest
    @EnumSource(
            names = {"AUDIT", "STREAM_CHECKPOINTS"},
            mode = EnumSource.Mode.EXCLUDE)
    void expandsAndDeletesOnlyWithoutProtection(InternalTopicDefinition definition) {
        String name = definition.topic();
        create(name, 1);
        List<AddPartitions> expansion = List.of(new AddPartitions(name, 2, Optional.empty()));
        List<TopicSelector> deletion =
                List.of(new TopicSelector.ById(topic(name).id()));
        assertRejected(
                metadata.topics().addPartitions(expansion, false).result().get(0), Reason.POLICY_VIOLATION);
        assertRejected(metadata.topics().delete(deletion).result().get(0), Reason.POLICY_VIOLATION);

        replaceConfigs(name, ConfigOperation.set("state.protection.enable", "false"));

        assertThat(metadata.topics().addPartitions(expansion, false).result().get(0))
                .isInstanceOf(Outcome.Done.class);
        assertThat(metadata.topics().delete(deletion).result().get(0)).isInstanceOf(Outcome.Done.class);
    }

    @ParameterizedTest
    @EnumSource
    void appliesTheDefinitionBeforeStoredConfigsAreCorrected(InternalTopicDefinition definition) {
        String name = definition.topic();
        create(name, 1);
        metadata.apply(new TopicConfigChanged(topic(name).id(), Map.of("owner", "ops")));
        TopicConfig before = metadata.configs().effective(topic(name));

        InternalTopicDecisions.correct(config, metadata.image()).changes().forEach(metadata::apply);

        assertThat(topic(name).overrides())
                .containsEntry("owner", "ops")
                .containsAllEntriesOf(definition.requiredConfigs());
        assertThat(before).isEqualTo(TopicConfig.of(config, topic(name).overrides()));
        assertThat(InternalTopicDecisions.correct(config, metadata.image()).changes())
                .isEmpty();
    }

    @ParameterizedTest
    @EnumSource
    void neverElectsUncleanlyByDefaultWhereStateWouldBeLost(InternalTopicDefinition definition) {
        create(definition.topic(), 1);

        ReplicaPolicy policy = new ReplicaPolicy(1, true).of(topic(definition.topic()));

        assertThat(policy.uncleanElections()).isEqualTo(!definition.holdsState());
    }

    private Outcome<?> create(String name, int partitions, ConfigOperation... configs) {
        return metadata.topics()
                .create(List.of(new CreateTopic(name, partitions, 1, Map.of(), List.of(configs))), false)
                .result()
                .get(0);
    }

    private Outcome<?> replaceConfigs(String name, ConfigOperation only) {
        return metadata.configs()
                .alter(List.of(new AlterConfig(new AlterConfig.TopicTarget(name), List.of(only), true)), false)
                .result()
                .get(0);
    }

    private TopicRegistration topic(String name) {
        return metadata.image().topic(name).orElseThrow();
    }

    private static void assertRejected(Outcome<?> outcome, Reason reason) {
        assertThat(outcome)
                .isInstanceOfSatisfying(
                        Outcome.Refused.class,
                        refused -> assertThat(refused.error().reason()).isEqualTo(reason));
    }
}
