package io.millrace.common.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What Kafka refuses is refused. */
class TierSettingsTest {
    private static final BrokerConfig BROKER = BrokerConfig.defaults()
            .with("remote.log.storage.system.enable", "true")
            .with("remote.store.bucket", "records");

    private static Optional<String> complaint(String... settings) {
        Map<String, String> topic = new HashMap<>(Map.of("remote.storage.enable", "true"));
        for (int i = 0; i < settings.length; i += 2) {
            topic.put(settings[i], settings[i + 1]);
        }
        return TopicConfig.validationError(BROKER, topic);
    }

    @ParameterizedTest
    @ValueSource(strings = {"/kafka", "/", "a//b", "a//", "./a", "a/../b", "a/..", "a\\b", "a\tb"})
    void refusesAPrefixThatStoresReadInTheirOwnWays(String prefix) {
        assertThat(BROKER.with("remote.store.prefix", prefix).validationErrors().get(0))
                .contains("such as kafka/prod");
    }

    @ParameterizedTest
    @ValueSource(strings = {"kafka/prod", "kafka/prod/", ".hidden/a..b/...", "a b+c&d%2F/ü日本"})
    void takesAnyOtherPrefixAsAFolder(String prefix) {
        assertThat(BROKER.with("remote.store.prefix", prefix)
                        .remoteStore()
                        .orElseThrow()
                        .prefix())
                .isEqualTo(prefix.endsWith("/") ? prefix : prefix + "/");
    }

    @ParameterizedTest
    @ValueSource(strings = {"records/kafka", "s3://records"})
    void refusesABucketWithAFolder(String bucket) {
        assertThat(BROKER.with("remote.store.bucket", bucket).validationErrors().get(0))
                .contains("bucket name only");
    }

    @Test
    void addressesABucketWithDotsByPathAtAws() {
        BrokerConfig dotted = BROKER.with("remote.store.bucket", "records.example.com");

        assertThat(BROKER.remoteStore().orElseThrow().pathStyle()).isFalse();
        assertThat(dotted.remoteStore().orElseThrow().pathStyle()).isTrue();
        assertThat(dotted.with("rsm.config.storage.s3.path.style.access.enabled", "false")
                        .remoteStore()
                        .orElseThrow()
                        .pathStyle())
                .isTrue();
    }

    @Test
    void disksKeepEverythingWhereNothingIsCopied() {
        assertThat(complaint("remote.log.copy.disable", "true", "local.retention.ms", "1000"))
                .hasValueSatisfying(sentence -> assertThat(sentence).contains("no longer uploaded"));
        assertThat(complaint("remote.log.copy.disable", "true")).isEmpty();
        assertThat(complaint("remote.log.copy.disable", "true", "retention.ms", "1000", "local.retention.ms", "1000"))
                .isEmpty();
    }

    @Test
    void nothingIsCopiedLaterThanItGoesFromTheDisks() {
        assertThat(complaint("remote.copy.lag.ms", "100000", "local.retention.ms", "1000"))
                .hasValueSatisfying(sentence ->
                        assertThat(sentence).startsWith("remote.copy.lag.ms (100000) must not be greater than"));
        assertThat(complaint("remote.copy.lag.ms", "1000", "local.retention.ms", "1000"))
                .isEmpty();
        assertThat(complaint("remote.copy.lag.ms", "-1", "remote.copy.lag.bytes", "-1"))
                .isEmpty();
    }
}
