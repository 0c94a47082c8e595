package io.millrace.fault;

import io.millrace.fault.history.Verdict;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;

/** The load that a feature adds to the fault suite. See {@link io.millrace.testkit.FeatureScenarios}. */
public interface FaultLoads {
    /** Starts clients that work throughout the faults. */
    Load start(FaultCluster cluster) throws Exception;

    /** Returns the feature's registers by name. The caller closes the admin client. */
    Map<String, Register> registers(Admin admin);

    /** Running clients that record what was acknowledged. */
    interface Load extends AutoCloseable {
        /** Stops the clients and checks their history. Called once all brokers are running. */
        Verdict stopAndJudge() throws InterruptedException;

        @Override
        void close();
    }
}
