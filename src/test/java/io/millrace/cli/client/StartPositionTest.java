package io.millrace.cli.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.millrace.cli.terminal.CommandFailure;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;
import picocli.CommandLine.TypeConversionException;

class StartPositionTest {
    private static final TopicPartition PARTITION = new TopicPartition("t", 0);

    @Test
    void readsEveryWayToSayWhereToStart() {
        assertThat(StartPosition.parse("beginning", 0)).isEqualTo(new StartPosition.Beginning());
        assertThat(StartPosition.parse("latest", 0)).isEqualTo(new StartPosition.End());
        assertThat(StartPosition.parse("42", 0)).isEqualTo(new StartPosition.At(42));
        assertThat(StartPosition.parse("@42", 0)).isEqualTo(new StartPosition.Since(42));
        assertThat(StartPosition.parse("1970-01-01T00:00:01Z", 0)).isEqualTo(new StartPosition.Since(1000));
        assertThat(StartPosition.parse("1970-01-01T01:00:01+01:00", 0)).isEqualTo(new StartPosition.Since(1000));
        assertThat(StartPosition.parse("2026-01-31", 0)).isEqualTo(StartPosition.parse("2026-01-31T00:00", 0));
        assertThatThrownBy(() -> StartPosition.parse("2026-01-31T", 0)).isInstanceOf(TypeConversionException.class);
        assertThatThrownBy(() -> StartPosition.parse("yesterday", 0)).isInstanceOf(TypeConversionException.class);
    }

    @Test
    void startsInsideWhatThePartitionHas() {
        assertThat(start(new StartPosition.Beginning())).isEqualTo(10);
        assertThat(start(new StartPosition.End())).isEqualTo(100);
        assertThat(start(new StartPosition.Last(5))).isEqualTo(95);
        assertThat(start(new StartPosition.Last(500))).isEqualTo(10);
        assertThat(start(new StartPosition.Since(0))).isEqualTo(55);
        assertThat(start(new StartPosition.At(10))).isEqualTo(10);
        assertThat(start(new StartPosition.At(100))).isEqualTo(100);
    }

    @Test
    void refusesAnOffsetThePartitionDoesNotHave() {
        assertThatThrownBy(() -> start(new StartPosition.At(9)))
                .isInstanceOf(CommandFailure.class)
                .hasMessageContaining("start offset is 10 and the end offset is 100");
        assertThatThrownBy(() -> start(new StartPosition.At(101))).isInstanceOf(CommandFailure.class);
    }

    @Test
    void readsADurationAsATimeBeforeNow() {
        assertThat(StartPosition.parse("10m", 700_000)).isEqualTo(new StartPosition.Since(100_000));
        assertThat(StartPosition.parse("PT1S", 700_000)).isEqualTo(new StartPosition.Since(699_000));
        assertThat(StartPosition.parse("7d", 700_000)).isEqualTo(new StartPosition.Since(0));
        assertThat(StartPosition.parse("10", 700_000)).isEqualTo(new StartPosition.At(10));
        assertThat(StartPosition.parse("1970-01-01T00:00:01Z", 700_000)).isEqualTo(new StartPosition.Since(1_000));
        assertThatThrownBy(() -> StartPosition.parse("10x", 0)).isInstanceOf(TypeConversionException.class);
    }

    private static long start(StartPosition position) {
        return ReadPlan.start(position, PARTITION, 10, 100, 55);
    }
}
