package io.millrace.cluster;

import java.util.Map;

/**
 * A way to another cluster, whose topics are mirrored here. Immutable.
 *
 * @param source settings of a Kafka client that reaches it
 * @param topics which of its topics are mirrored, also those that are made later
 * @param groups of which of its groups the positions come along
 * @param firstProducerId this cluster's own producer ids go on here, far from those in mirrored records
 */
public record MirrorLink(
        String name,
        Map<String, String> source,
        NameFilter topics,
        NameFilter groups,
        long firstProducerId,
        MirrorOptions options) {
    /** How many producer ids from {@link #firstProducerId} on are this cluster's own. */
    public static final long OWN_PRODUCER_IDS = 1L << 40;

    /** Setting by which a topic that is a mirror says so to other clusters: the name of its link. */
    public static final String SETTING = "mirror.link";

    private static final String SERVERS = "bootstrap.servers";

    public MirrorLink {
        source = Map.copyOf(source);
    }

    /** A link with the default options. */
    public MirrorLink(
            String name, Map<String, String> source, NameFilter topics, NameFilter groups, long firstProducerId) {
        this(name, source, topics, groups, firstProducerId, MirrorOptions.DEFAULT);
    }

    public MirrorLink with(MirrorOptions changed) {
        return new MirrorLink(name, source, topics, groups, firstProducerId, changed);
    }

    /** Where the source is, for people. */
    public String address() {
        return source.getOrDefault(SERVERS, "");
    }

    /** Without the settings' values: there may be passwords among them. */
    @Override
    public String toString() {
        return "MirrorLink[" + name + ", " + address() + ", " + topics + ", " + groups + "]";
    }
}
