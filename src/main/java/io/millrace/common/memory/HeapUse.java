package io.millrace.common.memory;

import java.util.Locale;

/**
 * The kinds of state that clients can create on the heap, each with its default limit. The limits add up to more than
 * the heap, because no deployment reaches all of them at once. {@link HeapBudget} also limits their sum.
 */
public enum HeapUse {
    PARTITIONS("topics and partitions", 50),
    PRODUCERS("idempotent producer state", 10),
    GROUPS("groups, members and committed offsets", 35),
    TRANSACTIONS("transactional IDs", 10),
    SHARES("share group state", 15),
    SCHEMAS("schemas", 15),
    CONNECTIONS("connections", 25),
    SESSIONS("fetch sessions", 12),
    HTTP("HTTP consumers and streams", 15),
    METADATA("ACLs, users, quotas and configs", 15);

    private final String description;
    private final int defaultPercent;

    HeapUse(String description, int defaultPercent) {
        this.description = description;
        this.defaultPercent = defaultPercent;
    }

    /** The value of the metric label. */
    public String label() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** The broker config that limits this use. */
    public String configKey() {
        return "heap." + label() + ".max.bytes";
    }

    /** A noun phrase for messages. */
    public String description() {
        return description;
    }

    /** The default limit, in percent of the maximum heap. */
    public int defaultPercent() {
        return defaultPercent;
    }
}
