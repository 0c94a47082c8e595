package io.millrace.cli.client;

import io.millrace.cli.terminal.DisplayFormat;
import java.util.Collection;
import java.util.List;
import org.apache.kafka.common.TopicPartition;

/** Describes outages in the same words for all commands, whichever port they use. Stateless. */
public final class OutageMessages {
    public static final String THROTTLED =
            "The broker throttles this client, so the command continues more slowly. For its quota, see 'millrace quota list'.";

    static final String SEE_STATUS = " See 'millrace cluster status'.";

    private OutageMessages() {}

    static String noQuorum(List<Integer> missing) {
        return "No quorum: writes are rejected. "
                + (missing.isEmpty()
                        ? "Check that all nodes are running and can reach each other."
                        : "Start or reconnect " + brokers(missing) + ".");
    }

    /** Silence does not show that the quorum is lost. Only a broker can report that. */
    static String unresponsive(List<Integer> missing) {
        return "No response from " + brokers(missing)
                + ", which may be busy, down, frozen or unreachable from this machine." + SEE_STATUS;
    }

    static String silent(String address) {
        return "The broker at " + address
                + " does not respond. It may be frozen, overloaded or unreachable. Check its process, or use another broker.";
    }

    public static String offline(Collection<TopicPartition> partitions) {
        return "Partitions without a leader: " + OfflinePartitions.names(partitions) + "." + SEE_STATUS;
    }

    private static String brokers(List<Integer> ids) {
        return (ids.size() == 1 ? "broker " : "brokers ")
                + DisplayFormat.names(ids.stream().map(String::valueOf).toList());
    }
}
