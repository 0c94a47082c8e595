package io.millrace.crowd;

import java.util.Map;

/** The crowds that a feature adds to the crowd test. See {@link io.millrace.testkit.FeatureScenarios}. */
public interface CrowdLoads {
    /** Returns the crowds by name, in their short or long form. */
    Map<String, Crowd> crowds(boolean longForm);
}
