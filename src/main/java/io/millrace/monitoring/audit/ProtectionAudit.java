package io.millrace.monitoring.audit;

import io.millrace.common.config.BrokerConfig;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.MetadataChange;
import io.millrace.metadata.controller.protection.RemovedProtection;
import io.millrace.security.access.Operation;
import io.millrace.security.access.ResourceKind;
import io.millrace.security.audit.Activity;
import io.millrace.security.audit.AuditAction;
import io.millrace.security.audit.AuditKind;
import io.millrace.security.audit.AuditLog;
import io.millrace.security.audit.AuditOutcome;
import io.millrace.security.audit.AuditedApi;
import io.millrace.security.audit.AuditedCaller;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs and audits each protection that a commit of this broker removes, whether a request, a resource file or a mirror link
 * caused it. Thread-safe because it has no mutable state.
 */
public final class ProtectionAudit {
    private static final Logger log = LoggerFactory.getLogger(ProtectionAudit.class);
    private static final AuditedApi REMOVAL = new AuditedApi(
            AuditKind.MANAGEMENT, Activity.UPDATED, "RemoveProtection", Operation.ALL, ResourceKind.TOPIC);

    private final BrokerConfig startup;
    private final AuditLog auditLog;

    public ProtectionAudit(BrokerConfig startup, AuditLog auditLog) {
        this.startup = startup;
        this.auditLog = auditLog;
    }

    public void onCommit(ClusterImage before, List<MetadataChange> changes) {
        changes.forEach(change -> RemovedProtection.by(change, before, startup).forEach(this::report));
    }

    private void report(RemovedProtection removed) {
        log.warn(
                "A protection of topic {} was removed or weakened: {} changed from '{}' to '{}'",
                removed.topic(),
                removed.key(),
                oneLine(removed.before()),
                oneLine(removed.after()));
        auditLog.record(
                AuditedCaller.ofBroker(startup.nodeId()),
                new AuditAction(
                        REMOVAL,
                        removed.topic(),
                        removed.key() + "=" + removed.after(),
                        removed.key() + "=" + removed.before(),
                        AuditOutcome.SUCCESS),
                "");
    }

    private static String oneLine(String value) {
        return value.replaceAll("\\p{Cntrl}+", " ");
    }
}
