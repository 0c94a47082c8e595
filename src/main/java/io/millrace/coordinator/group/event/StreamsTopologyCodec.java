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
                .writeArray(topology.subtopologies(), StreamsTopologyCodec::write)
                .end();
    }

    private static void write(RecordWriter out, Subtopology part) {
        out.writeString(part.id())
                .writeArray(part.sourceTopics(), RecordWriter::writeString)
                .writeArray(part.sourcePatterns(), RecordWriter::writeString)
                .writeArray(part.changelogs(), StreamsTopologyCodec::write)
                .writeArray(part.repartitionSinks(), RecordWriter::writeString)
                .writeArray(part.repartitionSources(), StreamsTopologyCodec::write)
                .writeArray(
                        part.copartitioned(),
                        (group, places) -> group.writeArray(places.sourceTopics(), RecordWriter::writeShort)
                                .writeArray(places.sourcePatterns(), RecordWriter::writeShort)
                                .writeArray(places.repartitionSources(), RecordWriter::writeShort)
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
                new StreamsTopology(value.readInt(), value.readArray(StreamsTopologyCodec::subtopology));
        value.end();
        return topology;
    }

    private static Subtopology subtopology(RecordReader value) {
        Subtopology part = new Subtopology(
                value.readString(),
                value.readArray(RecordReader::readString),
                value.readArray(RecordReader::readString),
                value.readArray(StreamsTopologyCodec::topic),
                value.readArray(RecordReader::readString),
                value.readArray(StreamsTopologyCodec::topic),
                value.readArray(StreamsTopologyCodec::copartitioned));
        value.end();
        return part;
    }

    private static Copartitioned copartitioned(RecordReader value) {
        Copartitioned places = new Copartitioned(readIndexes(value), readIndexes(value), readIndexes(value));
        value.end();
        return places;
    }

    private static List<Integer> readIndexes(RecordReader value) {
        return value.readArray(place -> (int) place.readShort());
    }

    private static InternalTopic topic(RecordReader value) {
        InternalTopic topic = new InternalTopic(
                value.readString(),
                value.readInt(),
                value.readShort(),
                StreamsGroupCodec.pairs(value.readArray(StreamsGroupCodec::pair)));
        value.end();
        return topic;
    }
}
