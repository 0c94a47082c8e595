package io.millrace.feature.views;

import io.millrace.crowd.Crowd;
import io.millrace.crowd.CrowdLoads;
import java.util.Map;

/** Adds many views to the crowd test. */
public final class ViewsCrowdLoads implements CrowdLoads {
    @Override
    public Map<String, Crowd> crowds(boolean longForm) {
        return Map.of("views", new ManyViews(longForm ? 1_000 : 20));
    }
}
