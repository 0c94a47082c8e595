package io.millrace.kafka.api;

import io.millrace.metadata.BrokerRegistration;
import io.millrace.metadata.BrokerRegistration.Endpoint;

/**
 * The broker address advertised to a client: the endpoint registered for the listener that it connected to. If no host
 * is registered, the address on which the client reached this broker is used, so there is nothing to misconfigure.
 * Immutable.
 */
public record AdvertisedAddress(String host, int port) {
    public static AdvertisedAddress of(BrokerRegistration broker, RequestContext context) {
        return broker.endpoints().stream()
                .filter(endpoint -> endpoint.listener().equals(context.listener()))
                .findFirst()
                .filter(endpoint -> !endpoint.host().isEmpty())
                .map(AdvertisedAddress::of)
                .orElseGet(() -> new AdvertisedAddress(context.localHost(), context.localPort()));
    }

    private static AdvertisedAddress of(Endpoint endpoint) {
        return new AdvertisedAddress(endpoint.host(), endpoint.port());
    }
}
