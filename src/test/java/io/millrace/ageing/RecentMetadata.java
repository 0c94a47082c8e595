package io.millrace.ageing;

import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.AlterConfigOp.OpType;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.config.ConfigResource;

/**
 * The last 4 MB of metadata entries, which each broker of a cluster keeps for its peers. The load would take most of a
 * run to fill that buffer, which would look like a leak. Stateless.
 */
final class RecentMetadata {
    private static final int BUFFER_BYTES = 4 << 20;
    private static final int ENTRY_BYTES = 30_000;
    private static final ConfigResource TOPIC = new ConfigResource(ConfigResource.Type.TOPIC, HttpClients.TOPIC);

    /** Accepts a long value, and has no effect without a throttled rate. */
    private static final String CONFIG = "leader.replication.throttled.replicas";

    private RecentMetadata() {}

    /** Fills the buffer, and leaves the metadata unchanged. */
    static void fill(AgeingCluster cluster) {
        for (int entry = 0; entry <= BUFFER_BYTES / ENTRY_BYTES; entry++) {
            alter(cluster, OpType.SET, "0:1,".repeat(ENTRY_BYTES / 4) + "0:" + entry);
        }
        alter(cluster, OpType.DELETE, "");
    }

    private static void alter(AgeingCluster cluster, OpType type, String value) {
        var change = new AlterConfigOp(new ConfigEntry(CONFIG, value), type);
        Activity.retry(
                CONFIG + " is changed",
                () -> cluster.admin()
                        .incrementalAlterConfigs(Map.of(TOPIC, List.of(change)))
                        .all()
                        .get());
    }
}
