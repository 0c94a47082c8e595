package io.millrace.kafka.api.telemetry;

import io.millrace.monitoring.clients.ClientMetricsStore.Figure;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.CompressionType;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.utils.internals.BufferSupplier;
import org.apache.kafka.shaded.io.opentelemetry.proto.metrics.v1.Metric;
import org.apache.kafka.shaded.io.opentelemetry.proto.metrics.v1.MetricsData;
import org.apache.kafka.shaded.io.opentelemetry.proto.metrics.v1.NumberDataPoint;

/** Decodes a client's OpenTelemetry metrics, compressed or not. Stateless. */
final class OtlpMetricsDecoder {
    /** The maximum decompressed size of a message. */
    private static final int MAX_DECOMPRESSED_BYTES = 2 << 20;

    private OtlpMetricsDecoder() {}

    /** @throws IOException if the payload is malformed or too large */
    static List<Figure> read(ByteBuffer sent, byte compression) throws IOException {
        byte[] bytes;
        try (InputStream unpacked = Compression.of(CompressionType.forId(compression))
                .build()
                .wrapForInput(sent.duplicate(), RecordBatch.MAGIC_VALUE_V2, BufferSupplier.NO_CACHING)) {
            bytes = unpacked.readNBytes(MAX_DECOMPRESSED_BYTES + 1);
        }
        if (bytes.length > MAX_DECOMPRESSED_BYTES) {
            throw new IOException("the decompressed payload exceeds " + MAX_DECOMPRESSED_BYTES + " bytes");
        }
        Map<String, Figure> figures = new LinkedHashMap<>();
        MetricsData.parseFrom(bytes)
                .getResourceMetricsList()
                .forEach(resource -> resource.getScopeMetricsList()
                        .forEach(scope -> scope.getMetricsList().forEach(metric -> add(metric, figures))));
        return List.copyOf(figures.values());
    }

    private static void add(Metric metric, Map<String, Figure> figures) {
        List<NumberDataPoint> points = metric.hasGauge()
                ? metric.getGauge().getDataPointsList()
                : metric.hasSum() ? metric.getSum().getDataPointsList() : List.of();
        for (NumberDataPoint point : points) {
            Map<String, String> labels = new TreeMap<>();
            point.getAttributesList()
                    .forEach(
                            label -> labels.put(label.getKey(), label.getValue().getStringValue()));
            double value = point.hasAsInt() ? (double) point.getAsInt() : point.getAsDouble();
            figures.put(metric.getName() + labels, new Figure(metric.getName(), labels, value));
        }
    }
}
