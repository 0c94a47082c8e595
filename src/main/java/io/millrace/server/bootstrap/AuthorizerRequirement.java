package io.millrace.server.bootstrap;

import io.millrace.common.config.BrokerConfig;
import io.millrace.common.config.key.AccessKeys;
import io.millrace.metadata.ClusterState;
import java.io.IOException;

/** Keeps a broker from starting if it would ignore existing ACLs only because a config is missing. Stateless. */
final class AuthorizerRequirement {
    private AuthorizerRequirement() {}

    /**
     * Checks the metadata that the broker would serve.
     *
     * @throws IOException with a user-facing message
     */
    static void check(BrokerConfig config, ClusterState state) throws IOException {
        if (config.isAuthorizerUnset()
                && !state.image().security().acls().byPattern().isEmpty()) {
            throw new IOException("The cluster has ACLs, but broker " + config.nodeId()
                    + " has no authorizer, so it would give every user every permission. To enforce the ACLs, "
                    + (config.cluster().isStandalone() ? "start it with --listen ADDRESS, or " : "")
                    + "set super.users and authorizer.class.name=" + AccessKeys.STANDARD_AUTHORIZER
                    + ". To ignore them, set authorizer.class.name=" + AccessKeys.NO_AUTHORIZER + ".");
        }
    }
}
