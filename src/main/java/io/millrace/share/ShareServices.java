package io.millrace.share;

import io.millrace.cluster.ClusterView;
import io.millrace.common.Clock;
import io.millrace.coordinator.CoordinatorHeap;
import io.millrace.deadletter.DeadLetterWriter;
import io.millrace.security.access.AclAuthorizer;
import io.millrace.service.data.FetchService;
import io.millrace.service.data.OffsetService;
import io.millrace.service.group.RaisedAlerts;
import io.vertx.core.Vertx;

/** The dependencies of each {@link HostedShareGroup}. Immutable. */
public record ShareServices(
        Vertx vertx,
        Clock clock,
        int nodeId,
        ClusterView cluster,
        AclAuthorizer access,
        FetchService fetches,
        OffsetService offsets,
        ShareStateStore states,
        ShareSettings settings,
        DeadLetterWriter letters,
        RaisedAlerts alerts,
        AcknowledgementMetrics acknowledgements,
        CoordinatorHeap heap) {}
