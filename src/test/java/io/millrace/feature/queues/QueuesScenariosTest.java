package io.millrace.feature.queues;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.crowd.CrowdLoads;
import io.millrace.fault.FaultLoads;
import io.millrace.testkit.FeatureScenarios;
import org.junit.jupiter.api.Test;

/** The shared suites find these classes by name, so a rename would remove them from the suites without a failure. */
class QueuesScenariosTest {
    @Test
    void theFaultSuiteAndTheCrowdTestIncludeQueues() {
        assertThat(FeatureScenarios.of(FaultLoads.class)).hasAtLeastOneElementOfType(QueuesFaultLoads.class);
        assertThat(FeatureScenarios.of(CrowdLoads.class)).hasAtLeastOneElementOfType(QueuesCrowdLoads.class);
    }
}
