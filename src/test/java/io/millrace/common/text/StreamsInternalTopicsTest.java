package io.millrace.common.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class StreamsInternalTopicsTest {
    @Test
    void knowsThemByTheNamesThatKafkaStreamsGives() {
        List<String> own = List.of(
                "shop-KSTREAM-AGGREGATE-STATE-STORE-0000000003-changelog",
                "shop-KTABLE-FK-JOIN-SUBSCRIPTION-REGISTRATION-0000000006-topic",
                "shop-KTABLE-FK-JOIN-SUBSCRIPTION-RESPONSE-0000000014-topic",
                "shop-by-item-repartition",
                "shop-join-subscription-registration-topic",
                "shop-join-subscription-response-topic");
        List<String> others = List.of(
                "orders",
                "shop-orders",
                "shop-changelog",
                "shopping-counts-changelog",
                "shop-eu-KSTREAM-AGGREGATE-STATE-STORE-0000000003-changelog",
                "changelog");

        assertThat(StreamsInternalTopics.of(
                        "shop", Stream.concat(own.stream(), others.stream()).toList()))
                .isEqualTo(own);
    }
}
