package io.millrace.cluster.hazelcast;

import java.util.Collection;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Detects members with a different cluster ID, since two clusters with the same name can find each other. Confined to
 * the calling context.
 */
final class ForeignMemberFilter {
    private static final Logger LOG = LoggerFactory.getLogger(ForeignMemberFilter.class);

    private String cluster = "";
    private String why = "";
    private @Nullable UUID process;

    /**
     * Returns whether to accept a member's message, and logs the first message from each foreign cluster. Either ID is
     * empty if unknown.
     */
    boolean isSameCluster(int sender, @Nullable UUID incarnation, String theirs, String here) {
        if (theirs.isEmpty() || here.isEmpty() || theirs.equals(here)) {
            return true;
        }
        process = incarnation;
        why = ("broker %s has the data of cluster %s, but this broker has the data of cluster %s: start"
                        + " every broker with a data directory of this cluster, or give the clusters different names"
                        + " (cluster.name)")
                .formatted(sender, theirs, here);
        if (!cluster.equals(theirs)) {
            cluster = theirs;
            LOG.error("Inconsistent cluster ID: {}", why);
        }
        return false;
    }

    /**
     * Returns the reason for waiting, noting any voters that may be missing only because they belong to another
     * cluster.
     */
    String waitReason(String waitsFor, Collection<UUID> members) {
        return waitsFor.isEmpty() || process == null || !members.contains(process) ? waitsFor : why;
    }
}
