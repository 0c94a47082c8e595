package io.millrace.kafka.api.telemetry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.millrace.monitoring.clients.ClientMetricsStore.Figure;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Map;
import org.apache.kafka.shaded.io.opentelemetry.proto.common.v1.AnyValue;
import org.apache.kafka.shaded.io.opentelemetry.proto.common.v1.KeyValue;
import org.apache.kafka.shaded.io.opentelemetry.proto.metrics.v1.Gauge;
import org.apache.kafka.shaded.io.opentelemetry.proto.metrics.v1.Histogram;
import org.apache.kafka.shaded.io.opentelemetry.proto.metrics.v1.HistogramDataPoint;
import org.apache.kafka.shaded.io.opentelemetry.proto.metrics.v1.Metric;
import org.apache.kafka.shaded.io.opentelemetry.proto.metrics.v1.MetricsData;
import org.apache.kafka.shaded.io.opentelemetry.proto.metrics.v1.NumberDataPoint;
import org.apache.kafka.shaded.io.opentelemetry.proto.metrics.v1.ResourceMetrics;
import org.apache.kafka.shaded.io.opentelemetry.proto.metrics.v1.ScopeMetrics;
import org.apache.kafka.shaded.io.opentelemetry.proto.metrics.v1.Sum;
import org.junit.jupiter.api.Test;

/** Decodes what the classes of Kafka's clients encode. */
class OtlpMetricsDecoderTest {
    private static final byte UNCOMPRESSED = 0;

    @Test
    void readsGaugesAndSumsWithTheirLabels() throws IOException {
        NumberDataPoint.Builder labeled = NumberDataPoint.newBuilder()
                .setAsDouble(1.5)
                .addAttributes(label("topic", AnyValue.newBuilder().setStringValue("größe")))
                .addAttributes(label("node", AnyValue.newBuilder().setIntValue(3)));
        Gauge.Builder gauge = Gauge.newBuilder().addDataPoints(labeled).addDataPoints(NumberDataPoint.newBuilder());
        Sum.Builder sum = Sum.newBuilder()
                .setIsMonotonic(true)
                .addDataPoints(NumberDataPoint.newBuilder().setTimeUnixNano(9).setAsInt(-7));
        Histogram.Builder histogram = Histogram.newBuilder()
                .addDataPoints(HistogramDataPoint.newBuilder().setCount(2));

        ByteBuffer sent = encode(
                Metric.newBuilder().setName("rate").setGauge(gauge),
                Metric.newBuilder().setName("sizes").setHistogram(histogram),
                Metric.newBuilder().setName("total").setSum(sum));

        assertThat(OtlpMetricsDecoder.read(sent, UNCOMPRESSED))
                .containsExactly(
                        new Figure("rate", Map.of("topic", "größe", "node", ""), 1.5),
                        new Figure("rate", Map.of(), 0),
                        new Figure("total", Map.of(), -7));
    }

    @Test
    void rejectsATruncatedMessage() {
        ByteBuffer sent = encode(Metric.newBuilder().setName("rate"));
        sent.limit(sent.limit() - 1);

        assertThatIOException().isThrownBy(() -> OtlpMetricsDecoder.read(sent, UNCOMPRESSED));
    }

    @Test
    void rejectsANameThatIsNotUtf8() {
        ByteBuffer sent = encode(Metric.newBuilder().setName("rate"));
        sent.put(sent.limit() - 1, (byte) 0xff);

        assertThatIOException()
                .isThrownBy(() -> OtlpMetricsDecoder.read(sent, UNCOMPRESSED))
                .withMessageContaining("UTF-8");
    }

    private static KeyValue.Builder label(String key, AnyValue.Builder value) {
        return KeyValue.newBuilder().setKey(key).setValue(value);
    }

    private static ByteBuffer encode(Metric.Builder... metrics) {
        MetricsData.Builder data = MetricsData.newBuilder();
        for (Metric.Builder metric : metrics) {
            data.addResourceMetrics(ResourceMetrics.newBuilder()
                    .addScopeMetrics(ScopeMetrics.newBuilder().addMetrics(metric)));
        }
        return ByteBuffer.wrap(data.build().toByteArray());
    }
}
