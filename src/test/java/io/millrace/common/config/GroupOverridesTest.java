package io.millrace.common.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GroupOverridesTest {
    private static final BrokerConfig BROKER = BrokerConfig.defaults();

    /** Keys of a group with their defaults and the broker keys behind them, as Kafka 4.4 describes them. */
    private static final Map<String, String> KAFKA = Map.ofEntries(
            Map.entry("consumer.heartbeat.interval.ms", "5000 group.consumer.heartbeat.interval.ms"),
            Map.entry("consumer.session.timeout.ms", "45000 group.consumer.session.timeout.ms"),
            Map.entry("errors.deadletterqueue.topic.name", " errors.deadletterqueue.topic.name"),
            Map.entry("share.assignment.interval.ms", "1000 group.share.assignment.interval.ms"),
            Map.entry("share.auto.offset.reset", "latest share.auto.offset.reset"),
            Map.entry("share.delivery.count.limit", "5 group.share.delivery.count.limit"),
            Map.entry("share.heartbeat.interval.ms", "5000 group.share.heartbeat.interval.ms"),
            Map.entry("share.isolation.level", "read_uncommitted share.isolation.level"),
            Map.entry("share.partition.max.record.locks", "2000 group.share.partition.max.record.locks"),
            Map.entry("share.record.lock.duration.ms", "30000 group.share.record.lock.duration.ms"),
            Map.entry("share.renew.acknowledge.enable", "true share.renew.acknowledge.enable"),
            Map.entry("share.session.timeout.ms", "45000 group.share.session.timeout.ms"),
            Map.entry("streams.assignment.interval.ms", "1000 group.streams.assignment.interval.ms"),
            Map.entry("streams.assignor.name", "sticky group.streams.assignors"),
            Map.entry("streams.heartbeat.interval.ms", "5000 group.streams.heartbeat.interval.ms"),
            Map.entry("streams.initial.rebalance.delay.ms", "3000 group.streams.initial.rebalance.delay.ms"),
            Map.entry("streams.num.standby.replicas", "0 group.streams.num.standby.replicas"),
            Map.entry("streams.session.timeout.ms", "45000 group.streams.session.timeout.ms"));

    @Test
    void listsEveryGroupKeyOfKafkaWithItsDefaultAndSynonym() {
        List<ConfigValue> described = GroupOverrides.of(BROKER, Map.of()).describe();

        Map<String, String> listed = described.stream()
                .collect(Collectors.toMap(
                        value -> value.key().name(),
                        value -> value.value().orElse("") + " "
                                + value.layers().stream()
                                        .map(ConfigValue.Layer::name)
                                        .collect(Collectors.joining(" "))));
        listed.keySet()
                .removeIf(name -> name.matches(
                        "(share.(retry.backoff|deadletter)|streams.*quiet)\\..*|share.ordering")); // Kafka has none.
        assertThat(listed).containsAllEntriesOf(KAFKA).hasSize(KAFKA.size() + 3);
        assertThat(listed) // What has another default here.
                .containsEntry(
                        "errors.deadletterqueue.copy.record.enable", "true errors.deadletterqueue.copy.record.enable")
                .containsEntry("consumer.assignment.interval.ms", "0 group.consumer.assignment.interval.ms")
                .containsEntry("streams.rack.aware.assignment.tags", " ");
    }

    /** What Kafka 4.4 accepts and lists for a group; empty is a refusal. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "share.auto.offset.reset | EARLIEST | ",
                "share.auto.offset.reset | ' earliest ' | earliest",
                "share.auto.offset.reset | by_duration:PT1H | by_duration:PT1H",
                "share.auto.offset.reset | BY_DURATION:pt1h | ",
                "share.auto.offset.reset | by_duration:-PT1H | ",
                "share.auto.offset.reset | by_duration: PT1H | ",
                "share.auto.offset.reset | none | ",
                "share.isolation.level | READ_COMMITTED | ",
                "share.isolation.level | ' read_committed ' | read_committed",
                "share.renew.acknowledge.enable | FALSE | false",
                "share.renew.acknowledge.enable | no | ",
                "share.record.lock.duration.ms | 1000 | ",
                "share.record.lock.duration.ms | 15000 | 15000",
                "share.delivery.count.limit | 11 | ",
                "share.delivery.count.limit | 1 | ",
                "share.partition.max.record.locks | 99 | ",
                "share.partition.max.record.locks | 5000 | ",
                "share.session.timeout.ms | 1 | ",
                "share.session.timeout.ms | ' +50000 ' | 50000",
                "share.heartbeat.interval.ms | 1 | ",
                "share.assignment.interval.ms | 20000 | ",
                "errors.deadletterqueue.topic.name | ' letters ' | letters",
                "errors.deadletterqueue.topic.name | __dlq.x | ",
                "errors.deadletterqueue.copy.record.enable | TRUE | true",
                "streams.assignor.name | STICKY | ",
                "streams.assignor.name | sticky | sticky",
                "streams.rack.aware.assignment.tags | ' a , b ' | a,b",
                "streams.rack.aware.assignment.tags | a,b,a | ",
                "streams.rack.aware.assignment.tags | a,,b | ",
                "streams.num.standby.replicas | 2 | 2",
                "streams.num.standby.replicas | 3 | ",
                "streams.session.timeout.ms | 1 | ",
                "streams.initial.rebalance.delay.ms | 99999999 | 99999999",
                "streams.num.warmup.replicas | 1 | 1",
                "streams.task.offset.interval.ms | 1000 | ",
                "consumer.assignor.offload.enable | false | false",
                "Share.Session.Timeout.Ms | 50000 | ",
            })
    void takesAndListsValuesAsKafkaDoes(String name, String value, String listed) {
        Map<String, String> overrides = Map.of(name, value);

        assertThat(GroupOverrides.validationError(BROKER, overrides).isEmpty()).isEqualTo(listed != null);

        if (listed != null) {
            assertThat(GroupOverrides.of(BROKER, overrides).describe())
                    .filteredOn(config -> config.key().name().equals(name))
                    .singleElement()
                    .satisfies(config -> assertThat(config.value()).hasValue(listed));
        }
    }

    @Test
    void aHeartbeatIsMoreFrequentThanTheSessionOfTheSameType() throws Exception {
        BrokerConfig wide = new ConfigSources()
                .set("group.share.max.heartbeat.interval.ms", "60000")
                .load();

        assertThat(GroupOverrides.validationError(wide, Map.of("share.heartbeat.interval.ms", "45000")))
                .hasValue("share.heartbeat.interval.ms (45000) must be less than share.session.timeout.ms (45000).");
        assertThat(GroupOverrides.validationError(
                        wide, Map.of("share.heartbeat.interval.ms", "45000", "share.session.timeout.ms", "60000")))
                .isEmpty();
    }

    @Test
    void aRefusalNamesTheBoundOfTheNode() {
        assertThat(GroupOverrides.validationError(BROKER, Map.of("streams.num.standby.replicas", "3")))
                .hasValue(
                        "streams.num.standby.replicas must be at most 2 (group.streams.max.standby.replicas), but is 3.");
    }
}
