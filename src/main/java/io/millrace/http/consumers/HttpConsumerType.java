package io.millrace.http.consumers;

import io.millrace.http.RouteTable;
import io.millrace.service.hosted.ConsumerType;

/** The extension through which a feature adds a type of consumer. Its clients use the same routes as any other. */
public interface HttpConsumerType extends ConsumerType {
    /** Adds the routes that only this type has. Called once, during broker startup. */
    default void addRoutes(RouteTable.Builder routes, ConsumerResource resource) {}
}
