package io.millrace.common.config;

import java.util.Locale;

/** The values of {@code replication.transport}: how a broker fetches from the leaders of its partitions. */
public enum ReplicationTransport {
    /** A direct connection to the leader's replication port. */
    SOCKET,
    /** The event bus, which also carries metadata and RPCs. */
    EVENTBUS,
    /** The socket, or the event bus while the leader's replication port cannot be reached. */
    AUTO;

    /** Returns the name that is used in the config and in metrics. */
    public String configName() {
        return name().toLowerCase(Locale.ROOT);
    }
}
