package io.millrace.share;

import io.millrace.cluster.ClusterView;
import io.millrace.common.Clock;
import io.millrace.coordinator.CoordinatorHeap;
import io.millrace.deadletter.DeadLetters;
import io.millrace.security.access.AccessControl;
import io.millrace.service.data.FetchService;
import io.millrace.service.data.OffsetService;
import io.millrace.service.group.RaisedAlerts;
import io.vertx.core.Vertx;

/** The dependencies of each {@link ShareHost}. Immutable. */
public record ShareServices(
        Vertx vertx,
        Clock clock,
        int nodeId,
        ClusterView cluster,
        AccessControl access,
        FetchService fetches,
        OffsetService offsets,
        ShareStateStore states,
        ShareSettings settings,
        DeadLetters letters,
        RaisedAlerts alerts,
        AcknowledgementMeters acknowledgements,
        CoordinatorHeap heap) {}
