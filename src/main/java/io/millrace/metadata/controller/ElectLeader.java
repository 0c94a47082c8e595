package io.millrace.metadata.controller;

/** A command to elect the leader of one partition. Immutable. */
public record ElectLeader(String topic, int partition, Kind kind) {
    /** The election type. */
    public enum Kind {
        /** Elects the first replica, which must be in the ISR. */
        PREFERRED,
        /** Elects any live replica if no ISR member is alive. Records that it had not replicated are lost. */
        UNCLEAN
    }
}
