package io.millrace.coordinator.group.event;

import io.millrace.coordinator.RecordReader;
import io.millrace.coordinator.RecordWriter;
import io.millrace.coordinator.group.event.StreamsTopology.Copartitioned;
import io.millrace.coordinator.group.event.StreamsTopology.InternalTopic;
import io.millrace.coordinator.group.event.StreamsTopology.Subtopology;
import java.util.List;

/**
 * Serializes the topology of a streams group.
 *
 * <pre>
 *  epoch int32 · subtopologies: id · source topics · source patterns · changelogs · repartition sinks · repartition sources ·
 *                               copartition groups: indexes into the source lists, int16
 *  internal topic: name · partitions int32 · replicas int16 · configs: key, value
 * </pre>
 */
final class StreamsTopologyCodec {
    private StreamsTopologyCodec() {}

    static RecordWriter write(RecordWriter writer, StreamsTopology topology) {
        return writer.writeInt(topology.epoch())
                .writeAll(topology.subtopologies(), StreamsTopologyCodec::write)
                .end();
    }

    private static void write(RecordWriter out, Subtopology part) {
        out.writeString(part.id())
                .writeAll(part.sourceTopics(), RecordWriter::writeString)
                .writeAll(part.sourcePatterns(), RecordWriter::writeString)
                .writeAll(part.changelogs(), StreamsTopologyCodec::write)
                .writeAll(part.repartitionSinks(), RecordWriter::writeString)
                .writeAll(part.repartitionSources(), StreamsTopologyCodec::write)
                .writeAll(
                        part.copartitioned(),
                        (group, places) -> group.writeAll(places.sourceTopics(), RecordWriter::writeShort)
                                .writeAll(places.sourcePatterns(), RecordWriter::writeShort)
                                .writeAll(places.repartitionSources(), RecordWriter::writeShort)
                                .end())
                .end();
    }

    private static void write(RecordWriter out, InternalTopic topic) {
        out.writeString(topic.name()).writeInt(topic.partitions()).writeShort(topic.replicationFactor());
        StreamsGroupCodec.write(out, topic.configs());
        out.end();
    }

    static StreamsTopology read(RecordReader value) {
        StreamsTopology topology =
                new StreamsTopology(value.readInt(), value.readAll(StreamsTopologyCodec::subtopology));
        value.end();
        return topology;
    }

    private static Subtopology subtopology(RecordReader value) {
        Subtopology part = new Subtopology(
                value.readString(),
                value.readAll(RecordReader::readString),
                value.readAll(RecordReader::readString),
                value.readAll(StreamsTopologyCodec::topic),
                value.readAll(RecordReader::readString),
                value.readAll(StreamsTopologyCodec::topic),
                value.readAll(StreamsTopologyCodec::copartitioned));
        value.end();
        return part;
    }

    private static Copartitioned copartitioned(RecordReader value) {
        Copartitioned places = new Copartitioned(places(value), places(value), places(value));
        value.end();
        return places;
    }

    private static List<Integer> places(RecordReader value) {
        return value.readAll(place -> (int) place.readShort());
    }

    private static InternalTopic topic(RecordReader value) {
        InternalTopic topic = new InternalTopic(
                value.readString(),
                value.readInt(),
                value.readShort(),
                StreamsGroupCodec.pairs(value.readAll(StreamsGroupCodec::pair)));
        value.end();
        return topic;
    }
}
