package io.millrace.kafka.api.telemetry;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnknownFieldSet;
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

/**
 * Decodes a client's OpenTelemetry metrics, compressed or not. It reads the fields by their numbers, because the
 * generated classes in kafka-clients use {@code sun.misc.Unsafe}, about which Java warns. Stateless.
 */
final class OtlpMetricsDecoder {
    /** The maximum decompressed size of a message. */
    private static final int MAX_DECOMPRESSED_BYTES = 2 << 20;

    // The field numbers of OpenTelemetry's metrics.proto and common.proto.
    private static final int DATA_RESOURCES = 1;
    private static final int RESOURCE_SCOPES = 2;
    private static final int SCOPE_METRICS = 2;
    private static final int METRIC_NAME = 1;
    private static final int METRIC_GAUGE = 5;
    private static final int METRIC_SUM = 7;
    private static final int SERIES_POINTS = 1;
    private static final int POINT_DOUBLE = 4;
    private static final int POINT_INT = 6;
    private static final int POINT_ATTRIBUTES = 7;
    private static final int ATTRIBUTE_KEY = 1;
    private static final int ATTRIBUTE_VALUE = 2;
    private static final int VALUE_STRING = 1;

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
        for (ByteString resource : all(UnknownFieldSet.parseFrom(bytes), DATA_RESOURCES)) {
            for (ByteString scope : all(UnknownFieldSet.parseFrom(resource), RESOURCE_SCOPES)) {
                for (ByteString metric : all(UnknownFieldSet.parseFrom(scope), SCOPE_METRICS)) {
                    add(UnknownFieldSet.parseFrom(metric), figures);
                }
            }
        }
        return List.copyOf(figures.values());
    }

    private static void add(UnknownFieldSet metric, Map<String, Figure> figures) throws IOException {
        String name = text(metric, METRIC_NAME);
        UnknownFieldSet series = message(metric, metric.hasField(METRIC_GAUGE) ? METRIC_GAUGE : METRIC_SUM);
        for (ByteString encoded : all(series, SERIES_POINTS)) {
            UnknownFieldSet point = UnknownFieldSet.parseFrom(encoded);
            Map<String, String> labels = new TreeMap<>();
            for (ByteString attribute : all(point, POINT_ATTRIBUTES)) {
                UnknownFieldSet label = UnknownFieldSet.parseFrom(attribute);
                labels.put(text(label, ATTRIBUTE_KEY), text(message(label, ATTRIBUTE_VALUE), VALUE_STRING));
            }
            double value = point.hasField(POINT_INT)
                    ? (double) fixed64(point, POINT_INT)
                    : Double.longBitsToDouble(fixed64(point, POINT_DOUBLE));
            figures.put(name + labels, new Figure(name, labels, value));
        }
    }

    private static List<ByteString> all(UnknownFieldSet message, int field) {
        return message.getField(field).getLengthDelimitedList();
    }

    private static UnknownFieldSet message(UnknownFieldSet parent, int field) throws IOException {
        return UnknownFieldSet.parseFrom(ByteString.copyFrom(all(parent, field)));
    }

    private static String text(UnknownFieldSet message, int field) throws IOException {
        List<ByteString> values = all(message, field);
        ByteString value = values.isEmpty() ? ByteString.EMPTY : values.getLast();
        if (!value.isValidUtf8()) {
            throw new IOException("a name or label is not valid UTF-8");
        }
        return value.toStringUtf8();
    }

    private static long fixed64(UnknownFieldSet message, int field) {
        List<Long> values = message.getField(field).getFixed64List();
        return values.isEmpty() ? 0 : values.getLast();
    }
}
