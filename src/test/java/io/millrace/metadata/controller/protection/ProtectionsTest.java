package io.millrace.metadata.controller.protection;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.common.OperationError.Reason;
import io.millrace.common.Outcome;
import io.millrace.common.TopicId;
import io.millrace.common.config.BrokerConfig;
import io.millrace.common.config.topic.RetentionChange;
import io.millrace.metadata.BrokerRegistration;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.MetadataChange;
import io.millrace.metadata.TopicRegistration;
import io.millrace.metadata.ViewRegistration;
import io.millrace.metadata.controller.AlterConfig;
import io.millrace.metadata.controller.ConfigOperation;
import io.millrace.metadata.controller.CreateTopic;
import io.millrace.metadata.controller.TopicSelector;
import io.millrace.metadata.internaltopic.InternalTopicDefinition;
import io.millrace.testkit.FakeMetadata;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class ProtectionsTest {
    private static final String PROTECTED = "deletion.protection.enable=true";
    private static final AlterConfig.Target ORDERS = new AlterConfig.TopicTarget("orders");
    private static final AlterConfig.Target BROKERS = new AlterConfig.BrokerTarget(ClusterImage.CLUSTER_DEFAULT);

    private final BrokerConfig config = BrokerConfig.defaults();
    private final FakeMetadata metadata = new FakeMetadata(config);

    @Test
    void deletesAProtectedTopicOnlyAfterItsProtectionIsDisabled() {
        create("orders", "deletion.protection.enable= TRUE");

        assertThat(reason(alter(ORDERS, false, "deletion.protection.enable=flase")))
                .contains(Reason.INVALID_CONFIG);
        assertThat(reason(alter(ORDERS, true, "segment.ms=5"))).isEmpty();
        assertThat(reason(delete())).contains(Reason.POLICY_VIOLATION);
        assertThat(reason(alter(ORDERS, false, "deletion.protection.enable=false;retention.ms=1")))
                .isEmpty();
        assertThat(reason(delete())).isEmpty();
    }

    @Test
    void comparesTheRetentionOfANewBrokerWithTheOthersButNotThatOfAnUpgradedOne() {
        create("orders", PROTECTED);
        StaticRetention.changesTo(config.with("log.retention.hours", "720"), metadata.image())
                .forEach(metadata::apply);
        BrokerConfig other = config.with("node.id", "7");

        assertThat(StaticRetention.startupError(other, metadata.image()).orElseThrow())
                .contains("those of broker " + config.nodeId() + " (log.retention.hours=720)");

        metadata.apply(new MetadataChange.BrokerRegistered(new BrokerRegistration(7, List.of(), Optional.empty())));
        assertThat(StaticRetention.startupError(other, metadata.image())).isEmpty();
    }

    @Test
    void keepsTheTopicOfAProtectedView() {
        create("orders", "");
        metadata.apply(new MetadataChange.ViewChanged(new ViewRegistration(
                new TopicId(7, 7), "eu", topic("orders").id(), configs("view.of=orders;" + PROTECTED))));

        assertThat(reason(delete())).contains(Reason.POLICY_VIOLATION);
    }

    @ParameterizedTest
    @CsvSource({
        "retention.ms=9223372036854775807, retention.ms=1, true",
        "retention.ms=-1, '', true",
        "'', retention.bytes=0, true",
        "'', cleanup.policy=compact, true",
        "cleanup.policy=compact, '', true",
        "retention.ms=5, retention.ms=-1, false",
        "cleanup.policy=compact, cleanup.policy=compact;retention.ms=1, false"
    })
    void rejectsOnlyTheConfigsThatDeleteProtectedRecords(String before, String after, boolean rejected) {
        create("orders", PROTECTED + ";" + before);

        assertThat(reason(alter(ORDERS, true, after)).orElse(null))
                .isEqualTo(rejected ? Reason.POLICY_VIOLATION : null);
    }

    @Test
    void rejectsAShorterDefaultWhileAProtectedTopicInheritsIt() {
        create("orders", PROTECTED);

        assertThat(reason(alter(BROKERS, false, "log.retention.ms=1"))).contains(Reason.POLICY_VIOLATION);
        alter(ORDERS, false, "retention.ms=604800000");
        assertThat(reason(alter(BROKERS, false, "log.retention.ms=1"))).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"9223372036854775807, 1000", "-1, 1000000000000000000", "5000, +1", "' 5000 ', ' 1'"})
    void warnsAboutEveryLowerRetentionThatTheBrokerAccepts(String before, String after) {
        assertThat(RetentionChange.dataLossWarnings(Map.of("retention.ms", before), Map.of("retention.ms", after)))
                .hasSize(1);
    }

    @Test
    void replacesOnlyKafkasKeysAndThoseThatAreNamed() {
        AlterConfig.Target group = new AlterConfig.GroupTarget("g");
        create("orders", "masked.fields=value.card;acks.min=all;table.enable=true;owner=a;segment.ms=5");
        alter(group, false, "share.retry.backoff.ms=5;share.auto.offset.reset=earliest");
        alter(BROKERS, false, "disk.min.free.bytes=5;log.roll.ms=5;max.connections=99;log.flush.before.ack=true");

        alter(ORDERS, true, "owner=b;flush.ms=1");
        alter(group, true, "");
        alter(BROKERS, true, "");

        assertThat(topic("orders").overrides())
                .isEqualTo(configs("masked.fields=value.card;acks.min=all;table.enable=true;owner=b;flush.ms=1"));
        assertThat(metadata.image().dynamicConfigs().groups()).containsEntry("g", configs("share.retry.backoff.ms=5"));
        assertThat(metadata.image().dynamicConfigs().brokers())
                .containsEntry(
                        ClusterImage.CLUSTER_DEFAULT, configs("disk.min.free.bytes=5;log.flush.before.ack=true"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            deletion.protection.enable=TRUE | ''                          | 1
            ''                              | flush.before.ack=false      | 1
            flush.before.ack=true           | ''                          | 0
            acks.min=all;table.enable=true  | acks.min=1                  | 2
            acks.min=1                      | acks.min=all                | 0
            retention.hold.groups=a,b       | retention.hold.groups=b,c   | 1
            ''                              | retention.hold.max.bytes=5  | 1
            min.insync.replicas=2           | ''                          | 1
            masked.fields=value.card,key    | masked.fields=key           | 1
            masked.fields=value.card.number | masked.fields=value.card    | 0
            masked.fields=value.card        | masked.fields=value.card.id | 1
            """)
    void findsTheProtectionsThatAChangeWeakens(String before, String after, int count) {
        create("orders", before);
        MetadataChange change =
                new MetadataChange.TopicConfigChanged(topic("orders").id(), configs(after));

        assertThat(RemovedProtection.by(change, metadata.image(), config)).hasSize(count);
    }

    @ParameterizedTest
    @EnumSource
    void rejectsNewTablesAndSchedulesForInternalTopics(InternalTopicDefinition definition) {
        String name = definition.topic();
        AlterConfig.Target target = new AlterConfig.TopicTarget(name);

        assertThat(reason(create(name, "table.enable=true"))).contains(Reason.INVALID_CONFIG);
        create(name, "");
        assertThat(reason(create("later", "schedule.target=" + name))).contains(Reason.INVALID_CONFIG);
        assertThat(reason(alter(target, false, "table.enable=true"))).contains(Reason.INVALID_CONFIG);
        metadata.apply(new MetadataChange.TopicConfigChanged(topic(name).id(), configs("table.enable=true")));
        assertThat(reason(alter(target, false, "owner=ops"))).isEmpty();
    }

    private Outcome<?> create(String name, String configs) {
        return metadata.topics()
                .create(
                        List.of(new CreateTopic(
                                name, 1, 1, Map.of(), operations(configs), topic -> true, topic -> true)),
                        false)
                .result()
                .get(0);
    }

    private Outcome<?> alter(AlterConfig.Target target, boolean replace, String configs) {
        return metadata.configs()
                .alter(List.of(new AlterConfig(target, operations(configs), replace)), false)
                .result()
                .get(0);
    }

    private Outcome<?> delete() {
        return metadata.topics()
                .delete(List.of(new TopicSelector.ByName("orders")))
                .result()
                .get(0);
    }

    private TopicRegistration topic(String name) {
        return metadata.image().topic(name).orElseThrow();
    }

    private static List<ConfigOperation> operations(String text) {
        return configs(text).entrySet().stream()
                .map(each -> ConfigOperation.set(each.getKey(), each.getValue()))
                .toList();
    }

    private static Map<String, String> configs(String text) {
        return Stream.of(text.split(";", -1))
                .filter(pair -> !pair.isEmpty())
                .map(pair -> pair.split("=", 2))
                .collect(Collectors.toMap(pair -> pair[0], pair -> pair[1]));
    }

    private static Optional<Reason> reason(Outcome<?> outcome) {
        return outcome instanceof Outcome.Refused<?> refused
                ? Optional.of(refused.error().reason())
                : Optional.empty();
    }
}
