package io.millrace.kafka.api.admin;

import io.millrace.common.OperationError.Reason;
import io.millrace.common.Outcome;

/** Broker IDs as resource names in config requests. */
final class BrokerNames {
    private BrokerNames() {}

    static Outcome<Integer> parse(String name) {
        try {
            int nodeId = Integer.parseInt(name);
            if (nodeId >= 0) {
                return Outcome.done(nodeId);
            }
        } catch (NumberFormatException notANumber) {
            return reject(name);
        }
        return reject(name);
    }

    private static Outcome<Integer> reject(String name) {
        return Outcome.refused(
                Reason.INVALID_REQUEST,
                "'" + name + "' is not a valid broker ID. Use an empty name for the cluster-wide default.");
    }
}
