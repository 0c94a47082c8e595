package io.millrace.metadata.controller.security;

import io.millrace.metadata.ClusterState;
import io.millrace.metadata.MetadataChange;
import io.millrace.metadata.MetadataChange.QuotaChanged;
import io.millrace.metadata.controller.Decision;
import io.millrace.security.quota.ClientQuotas;
import io.millrace.security.quota.QuotaChange;
import io.millrace.security.quota.QuotaEntity;
import io.millrace.security.quota.QuotaKind;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Evaluates client quota changes. Pure. */
public final class QuotaDecisions {
    private QuotaDecisions() {}

    /** Sets and removes quotas. The changes must already be valid. */
    public static Decision<Boolean> alter(ClusterState state, List<QuotaChange> wanted) {
        ClientQuotas quotas = state.image().security().quotas();
        List<MetadataChange> changes = new ArrayList<>();
        for (QuotaChange change : wanted) {
            QuotaEntity entity = change.entity();
            Map<QuotaKind, Double> before = quotas.limits().getOrDefault(entity, Map.of());
            Map<QuotaKind, Double> after = change.applyTo(before);
            if (!after.equals(before)) {
                quotas = quotas.with(entity, after);
                changes.add(new QuotaChanged(entity, after));
            }
        }
        return new Decision<>(changes, true);
    }
}
