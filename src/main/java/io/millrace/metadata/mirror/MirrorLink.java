package io.millrace.metadata.mirror;

import java.util.Map;

/**
 * A link to a source cluster whose topics are mirrored here. Immutable.
 *
 * @param source the Kafka client configs for connecting to the source
 * @param topics the topics to mirror, including those created later
 * @param groups the groups whose committed offsets are synced
 * @param firstProducerId the start of this cluster's own producer ID range, far from the IDs in mirrored records
 */
public record MirrorLink(
        String name,
        Map<String, String> source,
        NameFilter topics,
        NameFilter groups,
        long firstProducerId,
        MirrorOptions options) {
    /** The size of this cluster's own producer ID range, which starts at {@link #firstProducerId}. */
    public static final long PRODUCER_ID_RANGE_SIZE = 1L << 40;

    /** The topic config that identifies a mirror topic to other clusters. Its value is the link name. */
    public static final String TOPIC_CONFIG_KEY = "mirror.link";

    private static final String SERVERS = "bootstrap.servers";

    public MirrorLink {
        source = Map.copyOf(source);
    }

    /** Creates a link with the default options. */
    public MirrorLink(
            String name, Map<String, String> source, NameFilter topics, NameFilter groups, long firstProducerId) {
        this(name, source, topics, groups, firstProducerId, MirrorOptions.DEFAULT);
    }

    public MirrorLink with(MirrorOptions changed) {
        return new MirrorLink(name, source, topics, groups, firstProducerId, changed);
    }

    /** Returns the source's address, for display. */
    public String address() {
        return source.getOrDefault(SERVERS, "");
    }

    /** Omits the config values, which may include passwords. */
    @Override
    public String toString() {
        return "MirrorLink[" + name + ", " + address() + ", " + topics + ", " + groups + "]";
    }
}
