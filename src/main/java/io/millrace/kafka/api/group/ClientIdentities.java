package io.millrace.kafka.api.group;

import io.millrace.coordinator.group.event.ClientIdentity;
import io.millrace.kafka.api.RequestContext;

/** Derives the client identity that groups store for their members. */
public final class ClientIdentities {
    private ClientIdentities() {}

    /** Returns the client ID and the host, formatted as in Kafka. */
    public static ClientIdentity of(RequestContext context) {
        return new ClientIdentity(context.clientId(), "/" + context.clientHost());
    }
}
