package io.millrace.coordinator.group.streams.task;

import java.util.Comparator;

/** Identifies a task by subtopology and input partition, and sorts in that order. Immutable. */
public record TaskId(String subtopology, int partition) implements Comparable<TaskId> {
    private static final Comparator<TaskId> ORDER =
            Comparator.comparing(TaskId::subtopology).thenComparingInt(TaskId::partition);

    @Override
    public int compareTo(TaskId other) {
        return ORDER.compare(this, other);
    }

    /** Formats the ID as Kafka Streams does. */
    @Override
    public String toString() {
        return subtopology + "_" + partition;
    }
}
