package io.millrace.server;

import io.millrace.common.concurrent.TimedWait;
import io.millrace.common.config.AuditConfig;
import io.millrace.feature.BrokerContext;
import io.millrace.http.cluster.RoutedAppends;
import io.millrace.metadata.service.InternalTopicService;
import io.millrace.monitoring.audit.AuditDelivery;
import io.millrace.monitoring.audit.FileDelivery;
import io.millrace.monitoring.audit.TopicDelivery;
import io.millrace.security.access.Operation;
import io.millrace.security.access.ResourceKind;
import io.millrace.security.audit.Activity;
import io.millrace.security.audit.AuditAction;
import io.millrace.security.audit.AuditKind;
import io.millrace.security.audit.AuditLog;
import io.millrace.security.audit.AuditOutcome;
import io.millrace.security.audit.AuditedApi;
import io.millrace.security.audit.AuditedCaller;
import io.millrace.security.audit.EventFile;
import java.util.Optional;

/** Wires the audit log of a broker. Used only during broker startup. */
final class AuditLogWiring {
    private static final AuditedApi START = brokerEvent(Activity.NODE_STARTED, "start");
    private static final AuditedApi STOP = brokerEvent(Activity.NODE_STOPPED, "stop");

    private final BrokerContext broker;
    private final AuditLog auditLog;

    AuditLogWiring(BrokerContext broker, AuditLog auditLog) {
        this.broker = broker;
        this.auditLog = auditLog;
    }

    private static AuditedApi brokerEvent(Activity activity, String name) {
        return new AuditedApi(AuditKind.ADMIN, activity, name, Operation.ALL, ResourceKind.CLUSTER, "node");
    }

    /** Starts writing audit events. The last event records the broker's shutdown. */
    void start(RoutedAppends appends, InternalTopicService topics) {
        TimedWait.await(
                "the audit log writer to start",
                appends.serve()); // Other brokers may write their audit log to the topic even if this one does not.
        if (!auditLog.isEnabled()) {
            return;
        }
        AuditConfig config = broker.config().audit();
        Optional<TopicDelivery> toTopic = auditLog.topicQueue()
                .map(events -> new TopicDelivery(events, topics, appends::append, broker.nodeId(), broker.clock()));
        Optional<FileDelivery> toFile = auditLog.fileQueue()
                .map(events -> new FileDelivery(
                        events,
                        new EventFile(config.file().orElseThrow(), config.maxFileBytes(), config.maxFiles()),
                        broker.clock()));
        AuditDelivery notifier = new AuditDelivery(broker.vertx(), broker.scheduler(), auditLog, toTopic, toFile);
        notifier.start();
        broker.steps().done("the audit log", () -> {
            recordEvent(auditLog, STOP, broker.nodeId());
            TimedWait.await("audit notifications to stop", notifier.stop());
        });
    }

    static void recordStart(AuditLog auditLog, int nodeId) {
        recordEvent(auditLog, START, nodeId);
    }

    private static void recordEvent(AuditLog auditLog, AuditedApi what, int nodeId) {
        AuditedCaller broker = AuditedCaller.ofBroker(nodeId);
        auditLog.record(broker, new AuditAction(what, Integer.toString(nodeId), AuditOutcome.SUCCESS), "");
    }
}
