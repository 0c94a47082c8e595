package io.millrace.bench.comparison;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ComparisonTest {
    @Test
    void reportsMediansAndTheirRatioToTheFirstColumn() {
        Table table = new Table(List.of("Kafka", "Millrace"));

        table.add(
                Row.named("partitions-6"),
                List.of(
                        List.of(round(90_000), round(20_000), round(40_000)),
                        List.of(round(60_000), round(2_000), round(80_000))));

        assertThat(table.toString().lines())
                .containsExactly(
                        "| Load | Figure | Kafka | Millrace | Ratio |",
                        "| --- | --- | --- | --- | --- |",
                        "| 200 connections, 6 partitions, one record in flight each | records/s | 20,000 | 30,000 | 1.50 |",
                        "|  | CPU µs/record | 75 | 50 | 0.67 |");
    }

    private static Measurement round(long records) {
        return new Measurement(
                records, 1_000, 2, 3, 1, 0, new IoProbe.Counts(0, 0), new Measurement.Latencies(0, 0, 0, 0, List.of()));
    }

    @Test
    void coldStartReportsOnlySecondsThatWereMeasured() {
        assertThat(parse("--cold").rows())
                .extracting(Row::name)
                .containsExactly("million", "partitions-100", "http-accept");
        assertThat(ColdStart.windows(2))
                .map(Object::toString)
                .containsExactly("second 1", "second 2", "seconds 1 to 2");
        assertThat(ColdStart.windows(60)).map(Object::toString).endsWith("seconds 1 to 35", "seconds 51 to 60");
    }

    @Test
    void parsesRepeatedOptions() {
        Options options = parse("--jar a.jar --jar b.jar --set a=b=c --nodes 3 --only tail,java --fsync-latency 500us");

        assertThat(options.jars()).containsExactly(Path.of("a.jar"), Path.of("b.jar"));
        assertThat(options.settings()).isEqualTo(Map.of("a", "b=c"));
        assertThat(options.replicationFactor()).isEqualTo(3);
        assertThat(options.rows()).extracting(Row::name).containsExactly("tail", "java");
        assertThat(options.fsyncLatency()).isEqualTo(Duration.ofNanos(500_000));
    }

    @ParameterizedTest
    @CsvSource({
        "--only nothing, partitions-1000",
        "--rounds 0, positive integer",
        "--fsync-latency 1, 1ms",
        "--set key, key=value",
        "--jar, needs a value",
        "--fast, unknown option"
    })
    void rejectsInvalidArguments(String arguments, String hint) {
        assertThatIllegalArgumentException().isThrownBy(() -> parse(arguments)).withMessageContaining(hint);
    }

    private static Options parse(String arguments) {
        return Options.parse(List.of(arguments.split(" ")));
    }
}
