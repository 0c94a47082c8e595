package io.millrace.feature.queues;

import io.millrace.fault.FaultCluster;
import io.millrace.fault.FaultLoads;
import io.millrace.fault.Register;
import io.millrace.feature.queues.fault.WatchedShares;
import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListShareGroupOffsetsSpec;
import org.apache.kafka.common.TopicPartition;

/** Adds share consumers and share group offsets to the fault suite. */
public final class QueuesFaultLoads implements FaultLoads {
    @Override
    public Load start(FaultCluster cluster) throws Exception {
        return new WatchedShares(cluster);
    }

    @Override
    public Map<String, Register> registers(Admin admin) {
        return Map.of("share group offsets", new StartOffsets(admin));
    }

    /** The start offsets of share groups without members. */
    private record StartOffsets(Admin admin) implements Register {
        private static final TopicPartition PARTITION = new TopicPartition(FaultCluster.TOPIC, 0);
        private static final String GROUP = "queue-kept-";

        @Override
        public void put(String key, String value) throws Exception {
            admin.alterShareGroupOffsets(GROUP + key, Map.of(PARTITION, Long.parseLong(value)))
                    .all()
                    .get();
        }

        @Override
        public Map<String, String> read() throws Exception {
            Map<String, String> found = new HashMap<>();
            for (var group : admin.listGroups().all().get()) {
                if (group.groupId().startsWith(GROUP)) {
                    var offset = admin.listShareGroupOffsets(Map.of(group.groupId(), new ListShareGroupOffsetsSpec()))
                            .partitionsToOffsetInfo(group.groupId())
                            .get()
                            .get(PARTITION);
                    if (offset != null) {
                        found.put(group.groupId().substring(GROUP.length()), Long.toString(offset.startOffset()));
                    }
                }
            }
            return found;
        }
    }
}
