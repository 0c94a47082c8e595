package io.millrace.kafka.api.data;

import io.millrace.kafka.api.AdvertisedAddress;
import io.millrace.kafka.api.RequestContext;
import io.millrace.kafka.api.TopicIds;
import io.millrace.metadata.BrokerRegistration;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.PartitionRegistration;
import io.millrace.metadata.TopicRegistration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.Uuid;

/**
 * The current leaders and their endpoints, returned to a client that contacted the wrong broker (KIP-951). Confined to
 * one response.
 */
public final class CurrentLeaders {
    private final ClusterImage image;
    private final RequestContext context;
    private final Map<Integer, Endpoint> endpoints = new LinkedHashMap<>();

    /** A leader's address; {@code rack} is null on the wire where it is empty here. */
    public record Endpoint(int nodeId, String host, int port, Optional<String> rack) {}

    public CurrentLeaders(ClusterImage image, RequestContext context) {
        this.image = image;
        this.context = context;
    }

    /** Returns the partition's current registration and adds its leader to the endpoints. */
    public Optional<PartitionRegistration> of(Uuid topicId, String topic, int partition) {
        Optional<TopicRegistration> found =
                topicId.equals(Uuid.ZERO_UUID) ? image.topic(topic) : image.topic(TopicIds.storageId(image, topicId));
        Optional<PartitionRegistration> registration = found.flatMap(known -> known.partition(partition));
        registration
                .map(known -> image.brokers().get(known.leader()))
                .ifPresent(leader -> endpoints.computeIfAbsent(leader.nodeId(), nodeId -> endpoint(leader)));
        return registration;
    }

    public Iterable<Endpoint> endpoints() {
        return endpoints.values();
    }

    private Endpoint endpoint(BrokerRegistration broker) {
        AdvertisedAddress address = AdvertisedAddress.of(broker, context);
        return new Endpoint(broker.nodeId(), address.host(), address.port(), broker.rack());
    }
}
