package io.millrace.feature.iceberg.coordinator;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.millrace.common.TopicId;
import io.millrace.coordinator.EncodedEvent;
import io.millrace.coordinator.EventCodec;
import io.millrace.feature.iceberg.table.ColumnsJson;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Serializes events as records with JSON keys and values. Key fields have a fixed order, because compaction would treat
 * another order as a different key. Unknown value fields are ignored, so later versions can add some.
 *
 * <pre>
 *  {"kind":"topic","topic"}              {@link TableHead}
 *  {"kind":"columns","table","schema"}   {@link ColumnsJson#write}
 *  {"kind":"snapshot","table","sequence"}  a snapshot
 *  {"kind":"file","table","name"}        a data file, with its column statistics
 * </pre>
 *
 * <p>A null value is a tombstone. Stateless.
 */
public final class TableEventCodec implements EventCodec<TableEvent> {
    /** Loaded on first use, so that a broker without tables starts without Jackson databind. */
    private static final class Mapper {
        static final JsonMapper JSON = new JsonMapper();
    }

    @Override
    public EncodedEvent encode(TableEvent event) {
        return switch (event) {
            case TableEvent.TopicSet set ->
                record(
                        key("topic").put("topic", set.topic().toString()),
                        set.head() == null ? null : TableJson.head(set.head()));
            case TableEvent.ColumnsSet set ->
                record(
                        key("columns").put("table", set.table()).put("schema", set.schemaId()),
                        set.columns() == null ? null : ColumnsJson.write(set.columns()));
            case TableEvent.SnapshotSet set ->
                record(
                        key("snapshot").put("table", set.table()).put("sequence", set.sequence()),
                        set.snapshot() == null ? null : TableJson.snapshot(set.snapshot()));
            case TableEvent.FileSet set ->
                record(
                        key("file").put("table", set.table()).put("name", set.name()),
                        set.file() == null ? null : TableFileJson.write(set.file()));
        };
    }

    private static ObjectNode key(String kind) {
        return JsonNodeFactory.instance.objectNode().put("kind", kind);
    }

    private static EncodedEvent record(ObjectNode key, @Nullable ObjectNode value) {
        return new EncodedEvent(bytes(key), value == null ? null : bytes(value));
    }

    private static ByteBuffer bytes(ObjectNode json) {
        try {
            return ByteBuffer.wrap(Mapper.JSON.writeValueAsBytes(json)).asReadOnlyBuffer();
        } catch (JsonProcessingException impossible) {
            throw new IllegalStateException("failed to serialize JSON", impossible);
        }
    }

    @Override
    public Optional<TableEvent> decode(ByteBuffer key, @Nullable ByteBuffer value) {
        JsonNode what = tree(key);
        @Nullable JsonNode is = value == null ? null : tree(value);
        String table = what.path("table").asText();
        return switch (what.path("kind").asText()) {
            case "topic" ->
                Optional.of(new TableEvent.TopicSet(
                        TopicId.parse(what.path("topic").asText())
                                .orElseThrow(
                                        () -> new IllegalArgumentException("missing or invalid topic ID in " + what)),
                        is == null ? null : TableJson.head(is)));
            case "columns" ->
                Optional.of(new TableEvent.ColumnsSet(
                        table, what.path("schema").intValue(), is == null ? null : ColumnsJson.read(is)));
            case "snapshot" -> {
                long sequence = what.path("sequence").longValue();
                yield Optional.of(new TableEvent.SnapshotSet(
                        table, sequence, is == null ? null : TableJson.snapshot(sequence, is)));
            }
            case "file" -> {
                String name = what.path("name").asText();
                yield Optional.of(
                        new TableEvent.FileSet(table, name, is == null ? null : TableFileJson.read(name, is)));
            }
            default -> Optional.empty();
        };
    }

    private static JsonNode tree(ByteBuffer utf8) {
        byte[] bytes = new byte[utf8.remaining()];
        utf8.duplicate().get(bytes);
        try {
            return Mapper.JSON.readTree(bytes);
        } catch (IOException malformed) {
            throw new IllegalArgumentException("malformed JSON: " + malformed.getMessage(), malformed);
        }
    }
}
