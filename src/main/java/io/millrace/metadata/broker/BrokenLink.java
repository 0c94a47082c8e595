package io.millrace.metadata.broker;

import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A port of another broker from which a broker gets no response. The cause can be in either direction. Immutable.
 *
 * @param from the broker that observes this
 */
public record BrokenLink(int from, int to, Port port) {
    /** The read-only broker config through which Kafka clients can see a broker's broken links. */
    public static final String CONFIG_KEY = "cluster.broken.links";

    public static final String REMEDY =
            "Check the network and the firewalls between these brokers, in both directions.";

    /** The three ports on which brokers connect to each other. */
    public enum Port {
        MEMBERSHIP("cluster.listen"),
        MESSAGES("cluster.messages.port"),
        REPLICATION("replication.port");

        private final String configKey;

        Port(String configKey) {
            this.configKey = configKey;
        }

        public String label() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** Returns the sentence for operators. */
    public String describe() {
        return "Broker %s gets no response from broker %s on the %s port (%s)."
                .formatted(from, to, port.label(), port.configKey);
    }

    /** Returns the value of {@link #CONFIG_KEY}, such as {@code 2:messages,3:replication}. */
    public static String format(List<BrokenLink> links) {
        return links.stream().map(link -> link.to + ":" + link.port.label()).collect(Collectors.joining(","));
    }

    /** Reads a broker's value of {@link #CONFIG_KEY}. */
    public static List<BrokenLink> parse(int from, String value) {
        return Stream.of(value.split(",", -1))
                .map(link -> link.split(":", 2))
                .map(parts -> new BrokenLink(
                        from, Integer.parseInt(parts[0]), Port.valueOf(parts[1].toUpperCase(Locale.ROOT))))
                .toList();
    }
}
