package io.millrace.monitoring;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.common.TopicPartition;
import io.millrace.common.metrics.SpaceSaving.Counted;
import io.millrace.log.record.RecordKey;
import io.millrace.monitoring.KeyRanking.Ranking;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HotPartitionTest {
    private static final TopicPartition ORDERS = new TopicPartition("orders", 3);

    @ParameterizedTest
    @CsvSource({
        "12, 400, 1100, false, true",
        "12, 400, 1200, false, false",
        "12, 400, 2200, true, true",
        "2, 400, 400, true, false",
        "1, 100, 0, false, true",
        "12, 99, 0, false, false",
        "12, 50, 0, true, true",
        "12, 49, 0, true, false"
    })
    void isHotOnlyIfBusyAndFarAboveTheOtherPartitions(
            int partitions, double rate, double others, boolean isHotAlready, boolean expected) {
        HotPartition partition = new HotPartition(ORDERS, partitions, rate, others, Optional.empty());

        assertThat(partition.exceeds(100, isHotAlready)).isEqualTo(expected);
    }

    @Test
    void saysThatADominantKeyStaysOnOnePartitionWithoutNamingIt() {
        assertThat(message(0, 900))
                .contains("orders-3", "75%", "90%", "would not spread", "older ones")
                .doesNotContain("alice");
    }

    @Test
    void saysThatManyKeysSpreadAndChangeOrder() {
        assertThat(message(0, 30)).contains("3%", "would spread", "older ones");
    }

    @Test
    void pointsToThePartitionerForRecordsWithoutKeys() {
        assertThat(message(800, 200)).contains("80%", "partitioner");
    }

    private static String message(long withoutKey, long topKeyRecords) {
        RecordKey key = RecordKey.of(ByteBuffer.wrap("alice".getBytes(StandardCharsets.UTF_8)));
        Ranking sample =
                new Ranking(0, 1_000, 1_000, withoutKey, 1 << 20, List.of(new Counted<>(key, topKeyRecords, 0)));
        return new HotPartition(ORDERS, 12, 3e7, 1e7, Optional.of(sample)).message();
    }
}
