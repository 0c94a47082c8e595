package io.millrace.crowd;

import java.util.Map;

/** One kind of load. An instance runs once and remembers what the brokers acknowledged. */
public interface Crowd {
    /** Broker configs that this load needs. It must not raise a limit on memory. */
    default Map<String, String> settings() {
        return Map.of();
    }

    /**
     * Applies the load, and fails if a broker handles it incorrectly.
     *
     * @return one line for the report: what was accepted and what was rejected
     */
    String run(CrowdCluster cluster) throws Exception;

    /** Checks, after all brokers have restarted, that everything acknowledged is still there. */
    void verify(CrowdCluster cluster) throws Exception;
}
