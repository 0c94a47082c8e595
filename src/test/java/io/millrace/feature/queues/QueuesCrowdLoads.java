package io.millrace.feature.queues;

import io.millrace.crowd.Crowd;
import io.millrace.crowd.CrowdLoads;
import java.util.Map;

/** Adds many share groups to the crowd test. */
public final class QueuesCrowdLoads implements CrowdLoads {
    @Override
    public Map<String, Crowd> crowds(boolean longForm) {
        return Map.of("share-groups", longForm ? new ManyShareGroups(20_000, 200) : new ManyShareGroups(40, 40));
    }
}
