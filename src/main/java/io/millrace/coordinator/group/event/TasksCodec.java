package io.millrace.coordinator.group.event;

import io.millrace.coordinator.RecordReader;
import io.millrace.coordinator.RecordWriter;
import io.millrace.coordinator.group.streams.task.TaskId;
import io.millrace.coordinator.group.streams.task.Tasks;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Serializes tasks: for each role, the subtopologies with their partitions and, where present, their assignment epochs
 * (tag 0).
 */
final class TasksCodec {
    private TasksCodec() {}

    /** Collects assignment epochs while tasks are read. */
    record EpochCollector(int memberEpoch, SortedMap<TaskId, Integer> epochs) {
        EpochCollector(int memberEpoch) {
            this(memberEpoch, new TreeMap<>());
        }
    }

    static RecordWriter write(RecordWriter writer, Tasks tasks) {
        write(writer, tasks.active(), Map.of());
        write(writer, tasks.standby(), Map.of());
        return write(writer, tasks.warmup(), Map.of());
    }

    /** Only active tasks have epochs. */
    static RecordWriter write(RecordWriter writer, Tasks tasks, Map<TaskId, Integer> since) {
        write(writer, tasks.active(), since);
        write(writer, tasks.standby(), Map.of());
        return write(writer, tasks.warmup(), Map.of());
    }

    private static RecordWriter write(RecordWriter writer, SortedSet<TaskId> tasks, Map<TaskId, Integer> since) {
        SortedMap<String, List<TaskId>> parts = new TreeMap<>();
        tasks.forEach(task -> parts.computeIfAbsent(task.subtopology(), _ -> new ArrayList<>())
                .add(task));
        return writer.writeArray(parts.entrySet(), (out, part) -> {
            out.writeString(part.getKey())
                    .writeArray(part.getValue(), (number, task) -> number.writeInt(task.partition()));
            if (!since.isEmpty()) {
                List<Integer> epochs = part.getValue().stream().map(since::get).toList();
                out.tagged(0, epochs, (field, all) -> field.writeArray(all, RecordWriter::writeInt));
            }
            out.end();
        });
    }

    static Tasks read(RecordReader value) {
        return read(value, new EpochCollector(0));
    }

    /** Assignment epochs default to the member epoch if the record has none. */
    static Tasks read(RecordReader value, EpochCollector since) {
        SortedSet<TaskId> active = readRole(value, since);
        EpochCollector untold = new EpochCollector(0);
        return new Tasks(active, readRole(value, untold), readRole(value, untold));
    }

    private static SortedSet<TaskId> readRole(RecordReader value, EpochCollector since) {
        SortedSet<TaskId> tasks = new TreeSet<>();
        value.readArray(reader -> {
            String subtopology = reader.readString();
            List<Integer> partitions = reader.readArray(RecordReader::readInt);
            List<Integer> epochs = reader.endTagged(field -> field.readNullableArray(RecordReader::readInt))
                    .orElse(List.of());
            for (int index = 0; index < partitions.size(); index++) {
                TaskId task = new TaskId(subtopology, partitions.get(index));
                tasks.add(task);
                since.epochs().put(task, index < epochs.size() ? epochs.get(index) : since.memberEpoch());
            }
            return subtopology;
        });
        return tasks;
    }
}
