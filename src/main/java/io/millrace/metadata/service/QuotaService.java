package io.millrace.metadata.service;

import io.millrace.common.Outcome;
import io.millrace.metadata.ClusterView;
import io.millrace.metadata.controller.security.QuotaDecisions;
import io.millrace.metadata.runtime.MetadataCommands;
import io.millrace.security.quota.ClientQuotas;
import io.millrace.security.quota.QuotaChange;
import io.vertx.core.Future;
import java.util.List;

/** Manages client quotas. Stateless and thread-safe. */
public final class QuotaService {
    private final MetadataCommands metadata;
    private final ClusterView cluster;

    public QuotaService(MetadataCommands metadata, ClusterView cluster) {
        this.metadata = metadata;
        this.cluster = cluster;
    }

    public ClientQuotas quotas() {
        return cluster.image().security().quotas();
    }

    /** Sets and removes quotas. The changes must already be validated. */
    public Future<Outcome<Boolean>> alter(List<QuotaChange> changes) {
        return metadata.submit(state -> QuotaDecisions.alter(state, changes));
    }
}
